package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.internal.api.message.NodeMessages.AdoptionView;
import dev.confab.internal.api.message.NodeMessages.ClientAdoptionView;
import dev.confab.internal.api.message.NodeMessages.HiddenKeysView;
import dev.confab.internal.local.BeanContainer.PendingRestart;
import dev.confab.internal.usage.AdoptionSurvey;
import dev.confab.internal.usage.Answers;
import dev.confab.internal.usage.Application;
import dev.confab.internal.usage.KnownClient;
import dev.confab.internal.usage.RestartSurvey;
import dev.confab.rollout.Adoption;
import dev.confab.rollout.PendingRestarts;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks all nodes whether they have applied some revisions. */
final class AdoptionOperation {
    /** Enough for one round: a node that hangs takes a second of the question to the nodes, and another of that about clients. */
    private static final Duration OLDER_WAIT_MIN = Duration.ofMillis(2_500);

    private AdoptionOperation() {}

    static AdoptionView adoption(Call call) {
        Duration time =
                call.query().duration("wait", ApiLimits.ADOPTION_WAIT_MAX).orElse(Duration.ofSeconds(1));
        // Before the wait too: a node that returns during it is not asked.
        Set<String> vanished = new TreeSet<>(call.confab().vanishedNodes());
        List<Adoption> answers = ask(call, time);
        call.refreshWithoutTokenCheck(); // this node may have got the revisions only during the wait
        Answers<List<PendingRestart>> running =
                call.node().surveys().restarts(call::maySee).join();
        List<PendingRestarts.Key> pending = RestartSurvey.listed(running).keys().stream()
                .filter(key -> call.mayRead(key.namespace()))
                .toList();
        Map<Long, List<String>> rejected = rejectedNamespaces(call, answers);
        ApplicationTexts texts = ApplicationTexts.of(
                call,
                Stream.concat(
                                answers.stream().flatMap(AdoptionOperation::rejecting),
                                pending.stream().map(PendingRestarts.Key::node))
                        .toList(),
                Stream.concat(
                                rejected.values().stream().flatMap(List::stream),
                                pending.stream().map(PendingRestarts.Key::namespace))
                        .collect(Collectors.toSet()),
                running.clients()::all);
        Adoption nodes = worst(answers.stream()
                .map(one -> withVisibleReasons(texts, rejected, one, ""))
                .toList());
        Adoption clients = worst(answers.stream()
                .map(one -> withVisibleReasons(texts, rejected, one.clients(), KnownClient.SUFFIX))
                .toList());
        vanished.addAll(call.confab().vanishedNodes());
        names(nodes).forEach(vanished::remove);
        call.node().surveys().nonReaders(vanished, touched(call)).join().forEach(vanished::remove);
        Map<String, Set<String>> changed = HiddenKeyViews.changedKeys(call, Set.copyOf(revisions(call)));
        HiddenKeysView hidden = HiddenKeyViews.of(call, changed);
        List<PendingRestarts.Key> restarts = pending.stream().map(texts::shown).toList();
        return new AdoptionView(
                nodes.applied(),
                nodes.rejecting(),
                nodes.pending(),
                nodes.silent(),
                Optional.of(List.copyOf(vanished)),
                restarts.stream()
                        .filter(key -> !Application.isClient(key.node()))
                        .toList(),
                Optional.of(hidden.hiddenKeys()),
                hidden.hiddenKeysUnknown(),
                hidden.hiddenKeysUnreported(),
                hidden.overSealed(),
                Optional.of(ClientOperations.refused(call, running.clients(), changed.keySet()))
                        .filter(all -> !all.isEmpty()),
                Optional.of(ClientOperations.omittingRestarts(running.clients(), changed.keySet()))
                        .filter(all -> !all.isEmpty()),
                view(clients, restarts));
    }

    /** Whether one of the revisions changed a layer. A full list may have been cut off, so then all layers count. */
    static Predicate<String> touched(Call call) {
        List<Long> revisions = revisions(call);
        return revisions.stream()
                .map(revision -> AdoptionSurvey.touchedOrTriedBy(call.node().replica(), revision))
                .reduce(layer -> revisions.size() == Write.REVISIONS_MAX, Predicate::or);
    }

    /** The names of the nodes and clients that reject it. */
    private static Stream<String> rejecting(Adoption adoption) {
        return Stream.concat(
                adoption.rejecting().keySet().stream(),
                adoption.clients().rejecting().keySet().stream().map(name -> name + KnownClient.SUFFIX));
    }

    /** By revision, the namespaces of the commits that somebody rejects. */
    private static Map<Long, List<String>> rejectedNamespaces(Call call, List<Adoption> answers) {
        Map<Long, List<String>> namespaces = new HashMap<>();
        answers.stream()
                .filter(one -> rejecting(one).findAny().isPresent())
                .forEach(one -> namespaces.put(one.revision(), ApplicationTexts.namespacesOf(call, one.revision())));
        return namespaces;
    }

    /** @param suffix {@link KnownClient#SUFFIX} if the adoption lists clients, else empty */
    private static Adoption withVisibleReasons(
            ApplicationTexts texts, Map<Long, List<String>> rejected, Adoption adoption, String suffix) {
        if (adoption.rejecting().isEmpty()) {
            return adoption;
        }
        List<String> changed = rejected.getOrDefault(adoption.revision(), List.of(Grant.EVERYTHING));
        NavigableMap<String, String> rejecting = new TreeMap<>(adoption.rejecting());
        rejecting.replaceAll((name, reason) -> texts.shown(name + suffix, changed, reason));
        return new Adoption(
                adoption.revision(),
                adoption.isReached(),
                adoption.applied(),
                rejecting,
                adoption.pending(),
                adoption.silent(),
                Optional.empty());
    }

    /** Combines the answers about several revisions; for each name the worst one counts. */
    private static Adoption worst(List<Adoption> answers) {
        Set<String> applied = new TreeSet<>();
        NavigableMap<String, String> rejecting = new TreeMap<>();
        Set<String> pending = new TreeSet<>();
        Set<String> silent = new TreeSet<>();
        for (Adoption adoption : answers) {
            applied.addAll(adoption.applied());
            adoption.rejecting().forEach(rejecting::putIfAbsent);
            pending.addAll(adoption.pending());
            silent.addAll(adoption.silent());
        }
        pending.removeAll(rejecting.keySet());
        silent.removeIf(node -> rejecting.containsKey(node) || pending.contains(node));
        applied.removeIf(node -> rejecting.containsKey(node) || pending.contains(node) || silent.contains(node));
        return new Adoption(
                answers.get(0).revision(),
                answers.stream().allMatch(Adoption::isReached),
                List.copyOf(applied),
                rejecting,
                List.copyOf(pending),
                List.copyOf(silent),
                Optional.empty());
    }

    private static Stream<String> names(Adoption adoption) {
        return Stream.of(adoption.applied(), adoption.rejecting().keySet(), adoption.pending(), adoption.silent())
                .flatMap(Collection::stream);
    }

    /** Empty if there is no client that the caller may see. */
    private static Optional<ClientAdoptionView> view(Adoption clients, List<PendingRestarts.Key> restarts) {
        return Optional.of(new ClientAdoptionView(
                        clients.applied(),
                        clients.rejecting(),
                        clients.pending(),
                        clients.silent(),
                        restarts.stream()
                                .filter(key -> Application.isClient(key.node()))
                                .toList()))
                .filter(view -> view.count() > 0);
    }

    private static CompletableFuture<Adoption> await(Call call, long revision, Duration time) {
        return call.node().surveys().awaitApplied(revision, 1, time, call::maySee);
    }

    /** The newest revision comes first: it may end the rejection of an older one, and then only one survey waits for long. */
    private static List<Adoption> ask(Call call, Duration time) {
        long beginNanos = System.nanoTime();
        List<Long> revisions = revisions(call);
        long last = Collections.max(revisions);
        Adoption newest = await(call, last, time).join();
        return call.askAll(revisions, revision -> {
            Duration rest = Collections.max(List.of(OLDER_WAIT_MIN, time.minusNanos(System.nanoTime() - beginNanos)));
            return revision == last || isPendingEverywhere(newest)
                    ? CompletableFuture.completedFuture(newest)
                    : await(call, revision, rest).thenApply(older -> withoutOutdatedRejections(older, newest));
        });
    }

    /** Whether nobody has applied or rejected it yet. */
    private static boolean isPendingEverywhere(Adoption newest) {
        return Stream.of(newest, newest.clients())
                .allMatch(all -> all.applied().isEmpty() && all.rejecting().isEmpty());
    }

    /** Drops the rejections of nodes and clients that do not have the newest revision yet. */
    private static Adoption withoutOutdatedRejections(Adoption older, Adoption newest) {
        NavigableMap<String, String> rejecting = new TreeMap<>(older.rejecting());
        newest.pending().forEach(rejecting::remove);
        return new Adoption(
                older.revision(),
                older.isReached(),
                older.applied(),
                rejecting,
                older.pending(),
                older.silent(),
                older.ofClients().map(clients -> withoutOutdatedRejections(clients, newest.clients())));
    }

    private static List<Long> revisions(Call call) {
        List<String> texts = call.query().all("revision");
        if (texts.isEmpty() || texts.size() > Write.REVISIONS_MAX) {
            throw new IllegalArgumentException(
                    "the parameter revision must be given 1 to " + Write.REVISIONS_MAX + " times, was " + texts.size());
        }
        List<Long> revisions =
                texts.stream().map(text -> Query.number("revision", text)).toList();
        if (Collections.min(revisions) < 1) {
            throw new IllegalArgumentException("a revision must be >= 1, was " + Collections.min(revisions));
        }
        return revisions;
    }
}
