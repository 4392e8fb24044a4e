package dev.confab.internal.usage;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.Query;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.Timeline;
import dev.confab.rollout.Adoption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/** Finds out who has applied a revision: asks all nodes, then again those that have not, and each time about clients. Confined to the node loop. */
public final class AdoptionSurvey {

    private static final String SUBJECT = "revision.applied";

    /** The first question may overtake the commit or its listeners. The pauses triple, so that a fleet is not asked often. */
    private static final Duration PAUSE_MIN = Duration.ofMillis(5);

    private static final Duration PAUSE_MAX = Duration.ofSeconds(1);

    private final NodeContext context;
    private final ReadPath reads;
    private final MarkedSurvey survey;
    private final Applications applications;
    private final ReportedLayers reported;

    /** Also answers other nodes. The predicate says, on the loop, whether settings and listeners have all up to a revision. */
    public AdoptionSurvey(
            NodeContext context,
            ReadPath reads,
            Applications applications,
            ReportedLayers reported,
            LongPredicate hasTold) {
        this.reported = reported;
        this.context = context;
        this.reads = reads;
        this.survey = applications.nodes();
        this.applications = applications;
        survey.answer(SUBJECT, question -> {
            long counter = question.readVarLong();
            long revision = question.readVarLong();
            Epoch epoch = new Epoch(counter, question.readLong());
            return CompletableFuture.supplyAsync(
                            () -> shows(epoch, revision) && reads.beans().isStarted() && hasTold.test(revision),
                            context.threads().loop())
                    .thenApplyAsync(
                            isTold -> WireWriter.create()
                                    .writeBoolean(isTold)
                                    .writeString(isTold ? rejection(revision) : "")
                                    .toBytes(),
                            context.threads().checks());
        });
    }

    private boolean shows(Epoch epoch, long revision) {
        return new Timeline(reads.stableState()).locate(epoch, revision).isReached();
    }

    private String rejection(long revision) {
        return RejectedRevision.find(reads, revision, changesOf(context.replica(), revision))
                .map(RejectedRevision::reason)
                .orElse("");
    }

    /** Empty if the replica does not have the commit. */
    static List<Change> changesOf(Replica replica, long revision) {
        return replica.commit(revision).map(recent -> recent.commit().changes()).orElse(List.of());
    }

    /** Whether that revision changed a layer or its order. Without the commit, any later change counts too. Thread-safe. */
    static Predicate<String> touchedBy(Replica replica, long revision) {
        State state = replica.state();
        Set<String> changed = new HashSet<>();
        changesOf(replica, revision).forEach(change -> changed.add(change.namespace()));
        Predicate<String> isChanged = changed.isEmpty()
                ? name -> state.revision() < revision || state.namespace(name).revision() >= revision
                : changed::contains;
        return isChanged.or(layer -> isChanged.test(SystemNamespaces.order(layer)));
    }

    /** As {@link #touchedBy}, or its candidates: a node that misses the end of a rollout keeps them. */
    public static Predicate<String> touchedOrTriedBy(Replica replica, long revision) {
        Predicate<String> isTouched = touchedBy(replica, revision);
        return isTouched.or(layer -> isTouched.test(SystemNamespaces.candidates(layer)));
    }

    /** See {@code Confab.awaitApplied}. Leaves out the clients that are not wanted. */
    public CompletableFuture<Adoption> await(
            long revision, double share, Duration atMost, Predicate<KnownClient> isWanted) {
        Wait wait = new Wait(revision, share, isWanted);
        SerialExecutor.Timer timeout = context.threads().later(atMost, wait::finish);
        wait.ask(PAUSE_MIN);
        return wait.done.whenComplete((adoption, failure) -> timeout.cancel());
    }

    private final class Wait {

        private final long revision;
        private final double share;
        private final Predicate<KnownClient> isWanted;
        private final Set<PeerId> awaited = new HashSet<>();
        private final Set<PeerId> pending = new HashSet<>();
        private final List<String> applied = new ArrayList<>();
        private final SortedMap<String, String> rejecting = new TreeMap<>();
        private final CompletableFuture<Adoption> done = new CompletableFuture<>();
        private final long beginNanos = applications.nanoTime();
        private Head seen = context.replica().state().head();
        private ClientAdoption ofClients;

        Wait(long revision, double share, Predicate<KnownClient> isWanted) {
            this.revision = revision;
            this.share = share;
            this.isWanted = isWanted;
            this.ofClients = new ClientAdoption(context.replica(), revision, Clients.NONE);
            context.gossip()
                    .applications()
                    .forEach(node -> awaited.add(node.member().id()));
        }

        @SuppressWarnings("FutureReturnValueIgnored") // a survey does not fail
        void ask(Duration pause) {
            if (hasHistoryEnded()) {
                finish();
                return;
            }
            seen = context.replica().state().head();
            Epoch epoch = seen.epoch();
            Query query = new Query(
                    SUBJECT,
                    writer -> writer.writeVarLong(epoch.counter())
                            .writeVarLong(revision)
                            .writeLong(epoch.id()));
            // A load balancer may have sent the missing report to a node that had none when it answered.
            boolean asksAll = ofClients.expectsReports() && pause.equals(PAUSE_MAX);
            List<MemberView> nodes = context.gossip().applications().stream()
                    .filter(node -> asksAll || awaited.contains(node.member().id()))
                    .toList();
            survey.ask(nodes, query, (node, answer) -> awaited.contains(node) && onAnswer(node, answer))
                    .thenCompose(replies -> dropGone(replies.byNode().keySet()))
                    .thenCompose(dropped -> {
                        boolean areNodesSettled = isReached() || awaited.isEmpty();
                        return askClients(pause.equals(PAUSE_MIN))
                                .thenApply(areSettled -> areSettled && areNodesSettled);
                    })
                    .thenAccept(isSettled -> {
                        if (done.isDone() || isSettled) {
                            finish();
                        } else {
                            context.threads()
                                    .later(
                                            pause,
                                            () -> ask(Collections.min(List.of(pause.multipliedBy(3), PAUSE_MAX))));
                        }
                    });
        }

        /** Completes with whether the wait for the clients can end. */
        private CompletableFuture<Boolean> askClients(boolean isFirst) {
            if (isFirst) { // for a timeout before the answers come
                ofClients = new ClientAdoption(context.replica(), revision, applications.unanswered());
            }
            return applications
                    .clients(Question.ALL_NAMESPACES, Question.Detail.SUMMARY)
                    .thenApplyAsync(
                            found -> found.only(isWanted), context.threads().checks())
                    .thenApplyAsync(
                            found -> {
                                ofClients = new ClientAdoption(context.replica(), revision, found);
                                return ofClients.isSettled(
                                        share, Duration.ofNanos(applications.nanoTime() - beginNanos));
                            },
                            context.threads().loop());
        }

        /** Returns whether that node has the revision. */
        private boolean onAnswer(PeerId node, byte[] answer) {
            WireReader reader = WireReader.of(answer);
            if (!reader.readBoolean()) {
                pending.add(node);
                return false;
            }
            String rejection = reader.readString(answer.length);
            awaited.remove(node);
            if (rejection.isEmpty()) {
                applied.add(node.name());
            } else {
                rejecting.put(node.name(), rejection);
            }
            return true;
        }

        /** After a restore or a recovery, the revision may stand for another commit. */
        private boolean hasHistoryEnded() {
            return !new Timeline(context.replica().state()).locate(seen).isInHistory();
        }

        private MemberState stateOf(PeerId node) {
            MemberView view = context.gossip().members().get(node);
            return view == null ? MemberState.DEAD : view.member().state();
        }

        /** Drops nodes that left, and failed ones that read no changed layer. A slow one stays, since it may be about to open one. */
        private CompletableFuture<Void> dropGone(Set<PeerId> answered) {
            pending.retainAll(answered);
            awaited.removeIf(node -> stateOf(node) == MemberState.LEFT);
            List<String> failed = new ArrayList<>(awaited(false));
            failed.removeIf(node -> stateOf(PeerId.of(node)) == MemberState.ALIVE);
            return reported.nonReaders(failed, touchedOrTriedBy(context.replica(), revision))
                    .thenAccept(names -> awaited.removeIf(node -> names.contains(node.name())));
        }

        private boolean isReached() {
            return (double) applied.size() / (applied.size() + rejecting.size() + awaited.size()) >= share;
        }

        void finish() {
            Adoption byClients = ofClients.result(share);
            boolean isReached = isReached() && byClients.isReached() && !hasHistoryEnded();
            done.complete(new Adoption(
                    revision, isReached, applied, rejecting, awaited(true), awaited(false), Optional.of(byClients)));
        }

        private List<String> awaited(boolean hasAnswered) {
            return awaited.stream()
                    .filter(node -> pending.contains(node) == hasAnswered)
                    .map(PeerId::name)
                    .toList();
        }
    }
}
