package dev.confab.internal.rollout;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.layers.NamespaceLabel;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.rollout.Admission;
import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.internal.state.rollout.RolloutProgress;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.text.NameList;
import dev.confab.internal.usage.Clients;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a {@link Forecast} by running the leader's {@link StepPlanner} over all steps. Not thread-safe. */
final class Forecaster {

    private final RolloutPlan plan;
    private final boolean isPaused;
    private final RolloutKeys keys;
    private final RolloutAccess access;
    private final ClientReaders clients;
    private final List<List<Participant>> participants;
    private final Set<PeerId> clientsAbove;
    private final RolloutRecord rollout;
    private final List<String> steps = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private String leftOutForKey = "";

    Forecaster(Command.StartRollout start, RolloutKeys keys, RolloutAccess access, Clients found) {
        this.clients = ClientReaders.withoutParticipants(keys, found, access);
        this.participants = Participant.byAlias(found, keys.byNamespace().keySet(), access).values().stream()
                .map(runs -> runs.stream()
                        .filter(one -> one.isOffered() && one.isRunning())
                        .toList())
                .filter(runs -> !runs.isEmpty())
                .toList();
        this.clientsAbove = participants.stream()
                .map(runs -> runs.get(0))
                .filter(one ->
                        !keys.byNamespace().containsKey(one.client().layers().get(0)))
                .map(Participant::alias)
                .collect(Collectors.toSet());
        this.plan = start.plan();
        this.isPaused = start.isPaused();
        this.keys = keys;
        this.access = access;
        this.rollout = new RolloutRecord(
                NodeReport.PREVIEW,
                0,
                Instant.EPOCH,
                new Cause("preview", "preview", ""),
                plan,
                List.copyOf(keys.byNamespace().keySet()),
                new RolloutProgress(RolloutPhase.RUNNING, 0, 1, Admission.NOBODY, ""));
    }

    Forecast forecast(List<Member> nodes, Reports answers, VoterRisk voters) {
        List<Participant> newest =
                participants.stream().map(runs -> runs.get(0)).toList();
        List<Member> all = Stream.concat(nodes.stream(), newest.stream().map(client -> client.member(0)))
                .toList();
        String end = end(all, answers.with(newest, client -> client.preview(keys)), voters);
        if (participants.stream().anyMatch(runs -> runs.size() > 1)) {
            warnings.add(
                    "some clients share a name and a token, and get the candidates together; give each its own confab.node");
        }
        clients.warning().ifPresent(warnings::add);
        clients.notice().ifPresent(steps::add);
        return new Forecast(steps, warnings, end);
    }

    private String end(List<Member> nodes, Reports answers, VoterRisk voters) {
        Map<PeerId, String> certificates = new HashMap<>(answers.certificates());
        certificates
                .keySet()
                .retainAll(nodes.stream()
                        .filter(node -> NodeAudience.matches(plan.audience(), node))
                        .map(Member::id)
                        .collect(Collectors.toSet()));
        if (!certificates.isEmpty() && certificates.values().stream().noneMatch(access::permits)) {
            return stallAtStart(access.nobodyHasRead(plan.audience(), certificates.values()));
        }
        warnOfMissingGrants(certificates, answers);
        Reports reports = answers.permittedBy(access);
        Reports withKeys = reports.withKeysFor(access);
        long withoutKey = certificates.keySet().stream()
                .filter(node -> reports.hasAnswered(node) && !withKeys.hasAnswered(node))
                .count();
        if (withoutKey > 0) {
            if (certificates.keySet().stream().noneMatch(withKeys::hasAnswered)) {
                return stallAtStart(access.nobodyHasKey(plan.audience(), withoutKey));
            }
            leftOutForKey = "; " + access.leftOutForKey(withoutKey);
        }
        Readers readers = new Readers(rollout, keys);
        readers.learn(nodes, withKeys);
        readers.learnOfLeftOut(answers, access);
        return rollout.isForRequests() ? forRequests(withKeys, readers) : forNodes(nodes, reports, readers, voters);
    }

    /** Once grants are enforced it is normal that other tenants are left out, so then only nodes that read the keys are named. */
    private void warnOfMissingGrants(Map<PeerId, String> certificates, Reports answers) {
        Map<PeerId, String> leftOut = new TreeMap<>(certificates);
        leftOut.values().removeIf(certificate -> !access.lacksRead(certificate));
        leftOut.keySet()
                .removeIf(node -> access.isEnforced()
                        && answers.keyUse(node, rollout.id()).read().isEmpty());
        if (!leftOut.isEmpty()) {
            warnings.add((access.isEnforced()
                            ? "nodes that read the keys are left out for lack of READ: "
                            : "once grants are enforced, nodes without READ are left out: ")
                    + NameList.of(leftOut.keySet().stream().map(PeerId::name).toList()) + "; "
                    + access.advice(leftOut.values()));
        }
    }

    private String forRequests(Reports reports, Readers readers) {
        steps.add("to " + plan.audience() + leftOutForKey);
        plan.steps().forEach(step -> addStep(step + " of them"));
        boolean mayBeRead = reports.byNode().keySet().stream()
                .anyMatch(node -> !reports.keyUse(node, rollout.id()).read().isEmpty());
        if (mayBeRead) {
            addGaps(
                    reports,
                    reports.byNode().keySet().stream()
                            .filter(node ->
                                    !reports.keyUse(node, rollout.id()).read().isEmpty()));
        }
        return mayBeRead
                ? stallForLeftOut(readers).orElseGet(() -> promotion(", if requests read it at each step"))
                : stall(
                        "at step 1",
                        "no node"
                                + (access.needsKey()
                                        ? " with " + access.key()
                                        : access.isEnforced() ? " with READ" : "")
                                + " has a setting on " + keys.describe(keys.all()) + ", so no request gets it");
    }

    private String forNodes(List<Member> nodes, Reports reports, Readers readers, VoterRisk voters) {
        Fleet fleet = new Fleet(rollout);
        Map<PeerId, Member> byId = nodes.stream().collect(Collectors.toMap(Member::id, node -> node));
        fleet.onRound(rollout, new Round(0, byId, Set.of(), 0), access);
        fleet.onReports(reports, readers);
        long audience =
                fleet.living().filter(run -> reports.hasAnswered(run.id())).count();
        if (audience == 0) {
            String detail =
                    clients.untried(readers.unread()).map(why -> "; " + why).orElse("");
            return stall(
                    "before the first step", "there are no " + plan.audience() + " now" + otherValues(nodes) + detail);
        }

        StepPlanner everybody = new StepPlanner(rollout, fleet, readers, reports, voters);
        everybody.fill(Step.percent(100));
        steps.add("to " + plan.audience() + ": " + audience + " now, of which " + everybody.holders()
                + " can have it before the promotion" + leftOutForKey);
        if (everybody.holders() == 0) {
            return stall(
                    "before the first step",
                    "no node can try it, since the leader and a majority of the voters never do; add a node, or promote it by hand");
        }
        Optional<String> stall = stallForLeftOut(readers);
        if (stall.isPresent()) {
            return stall.get();
        }
        readers.warning().ifPresent(warnings::add);
        long readerCount = fleet.living().filter(run -> !run.reads.isEmpty()).count();
        Optional<String> stallAtStep = runSteps(new StepPlanner(rollout, fleet, readers, reports, voters));
        addGaps(
                reports,
                fleet.living()
                        .filter(run -> readerCount == 0 || !run.reads.isEmpty())
                        .map(NodeRun::id));
        return stallAtStep.orElseGet(() -> promotion(""));
    }

    /** Names those of the likely holders that could not notice failing requests. The requests during a step are not known yet. */
    private void addGaps(Reports reports, Stream<PeerId> nodes) {
        Map<Boolean, List<PeerId>> byCounting = nodes.filter(reports::hasAnswered)
                .filter(node -> coverage(reports, node) != RequestCoverage.TOO_FEW)
                .collect(Collectors.partitioningBy(node -> coverage(reports, node) != RequestCoverage.NOT_COUNTED));
        byCounting.forEach((isCounting, some) -> reports.gaps(rollout.id(), some.stream())
                .forEach(gap -> steps.add(gap
                        + (isCounting
                                ? ", so failing requests there would not abort the rollout; it pauses if most fail"
                                : ", so failing requests would go unnoticed there"))));
    }

    private RequestCoverage coverage(Reports reports, PeerId node) {
        return reports.of(node).about(rollout.id()).coverage();
    }

    private Optional<String> stallForLeftOut(Readers readers) {
        return readers.leftOut(access)
                .or(() -> clients.untried(readers.unread()))
                .map(why -> stall("at step 1", why));
    }

    /** Returns where it would stall. */
    private Optional<String> runSteps(StepPlanner planner) {
        for (Step step : plan.steps()) {
            StepCount count = planner.fill(step);
            String where = "at step " + steps.size();
            if (!StepPlanner.isStorable(planner.admission(step))) {
                return Optional.of(stall(where, StepPlanner.TOO_MANY_NAMES));
            }
            if (!planner.hasHolderFor(step)) {
                return Optional.of(stall(where, Wording.nobodyFor(step)));
            }
            addStep((step.label().isPresent() ? step + ", with earlier steps " : "")
                    + describe(count, planner.chosen()));
            BitSet untried = planner.untried();
            if (!untried.isEmpty()) {
                return Optional.of(stall(
                        where,
                        "the nodes that read " + keys.describe(untried) + " cannot try it: they are outside the "
                                + (step.label().isPresent() ? "step" : "audience")
                                + ", needed as voters, or the last of their application on the stable values"));
            }
        }
        return Optional.empty();
    }

    /** For instance {@code 1 of 4 instances of orders}. */
    private String describe(StepCount count, Set<NodeRun> holders) {
        long others = holders.size() - count.among(holders);
        return NameList.of(count.byApplication().stream()
                        .map(runs -> runs.stream().filter(holders::contains).count() + " of " + describe(runs))
                        .toList())
                + (others == 0 ? "" : ", and " + Wording.nodes(others) + " not known to read the keys")
                + (count.among(holders) > count.wanted() ? ", so that each key has a reader" : "");
    }

    /** Whoever may read a shared layer may not know the clients above it. */
    private String describe(List<NodeRun> instances) {
        String application = instances.get(0).application;
        if (application.isEmpty()) {
            return Wording.nodes(instances.size());
        }
        boolean isKnown = plan.audience().labels().containsValue(application)
                || !instances.stream().map(NodeRun::id).allMatch(clientsAbove::contains);
        return instances.size()
                + (instances.size() == 1 ? " instance of " : " instances of ")
                + (isKnown ? application : "another application");
    }

    /** Helps to find a mistyped label. Those of clients, and namespaces, are not for every reader. */
    private String otherValues(List<Member> nodes) {
        List<String> labels = nodes.stream()
                .filter(node -> !ClientAlias.isAlias(node.id().name()))
                .filter(node -> !node.state().isGone() && node.nodeMetadata().isApplication())
                .flatMap(node -> node.nodeMetadata().labels().entrySet().stream())
                .filter(label -> !label.getKey().equals(NamespaceLabel.NAME))
                .map(label -> label.getKey() + "=" + label.getValue())
                .distinct()
                .sorted()
                .toList();
        return labels.isEmpty() ? "; no node has a label" : "; nodes have the labels " + NameList.of(labels);
    }

    private void addStep(String size) {
        String until = isPaused ? "until it is advanced" : "observed for " + Wording.duration(plan.observation());
        steps.add("step " + steps.size() + ": " + size + ", " + until);
    }

    private String promotion(String condition) {
        return isPaused
                ? "it stays at step 1 until it is advanced, resumed or promoted"
                : "then it is promoted for everybody" + condition;
    }

    private String stallAtStart(String why) {
        return stall(rollout.isForRequests() ? "at step 1" : "before the first step", why);
    }

    private String stall(String where, String why) {
        warnings.add(why);
        return "it would pause " + where + ", and not be promoted";
    }
}
