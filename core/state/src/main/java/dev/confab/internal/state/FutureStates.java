package dev.confab.internal.state;

import dev.confab.internal.state.ScheduleIndex.Line;
import dev.confab.internal.state.ScheduledKeys.Schedule;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.internal.state.seal.Seal;
import dev.confab.model.VersionedValue;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The states that some namespaces go through if nobody writes again, found by the voters' own code. It runs on a state that has only those
 * namespaces, and those that their schedules and rollouts change too. So its cost does not depend on the rest of the store, and it knows
 * no quotas. Immutable.
 */
public final class FutureStates {

    /** How many scheduled changes and expiries are tried. */
    public static final int PENDING_MAX = 200;

    private final Set<String> namespaces = new HashSet<>();
    private final NavigableSet<Line> pending = new TreeSet<>(ScheduleIndex.FIRST_DUE);
    private final NavigableSet<String> rollouts = new TreeSet<>();
    private final State start;
    private final List<Step> steps;
    private final boolean isCutShort;

    /** What leads to a state. */
    public enum Event {
        EXPIRY,
        SCHEDULE,
        PROMOTION
    }

    /**
     * One event and its result.
     *
     * @param id of the scheduled change or the rollout; for an expiry, the first of the keys that end together
     * @param changes of the values of applications; none if it is refused
     * @param refusal why the voters drop the scheduled change, or refuse the promotion
     */
    public record Step(
            Event event,
            String id,
            Instant due,
            List<Change> changes,
            State after,
            @Nullable Decision refusal) {}

    /** Leaves out what changes a namespace that the caller may not read. */
    public FutureStates(State state, Collection<String> affected, Predicate<String> mayRead) {
        Deque<String> open = new ArrayDeque<>(affected);
        for (String name = open.poll(); name != null; name = open.poll()) {
            if (!SystemNamespaces.isReserved(name) && mayRead.test(name) && namespaces.add(name)) {
                addExpiries(state, name);
                addSchedules(state, name, mayRead, open);
                addRollout(state, name, mayRead, open);
            }
        }
        this.start = pending.isEmpty() && rollouts.isEmpty() ? State.EMPTY : reduced(state);
        Run run = new Run(start);
        this.steps = run.steps();
        this.isCutShort = !run.queue.isEmpty();
    }

    private void addExpiries(State state, String namespace) {
        String place = SystemNamespaces.expiry(namespace);
        state.namespace(place).forEach((key, entry) -> pending.add(line(place, key, entry)));
    }

    private void addSchedules(State state, String namespace, Predicate<String> mayRead, Deque<String> linked) {
        Namespace stored = state.namespace(SystemNamespaces.SCHEDULED);
        for (Schedule schedule : ScheduledKeys.schedulesIn(state, namespace)) {
            Line line = line(
                    SystemNamespaces.SCHEDULED,
                    schedule.id(),
                    stored.get(schedule.id()).orElseThrow());
            if (!pending.contains(line) && schedule.namespaces().stream().allMatch(mayRead)) {
                pending.add(line);
                linked.addAll(schedule.namespaces());
            }
        }
    }

    private void addRollout(State state, String namespace, Predicate<String> mayRead, Deque<String> linked) {
        RolloutRecord rollout = Rollouts.openIn(state, namespace).orElse(null);
        if (rollout != null && rollout.namespaces().stream().allMatch(mayRead) && rollouts.add(rollout.id())) {
            linked.addAll(rollout.namespaces());
        }
    }

    private static Line line(String place, String key, VersionedValue entry) {
        return new Line(place, key, entry, ScheduleIndex.dueOf(entry));
    }

    private State reduced(State state) {
        List<String> kept = new ArrayList<>(List.of(SystemNamespaces.ROLLOUTS, SystemNamespaces.ROLLOUT_LABELS));
        for (String name : namespaces) {
            kept.addAll(List.of(
                    name,
                    SystemNamespaces.schema(name),
                    SystemNamespaces.expiry(name),
                    SystemNamespaces.candidates(name)));
            Seal seal = state.seals().of(name);
            if (seal != null) {
                kept.add(SystemNamespaces.sealRecord(seal.prefix()));
            }
        }
        PersistentMap.Edit<Namespace> edit = PersistentMap.<Namespace>empty().edit();
        kept.stream().filter(state::hasHadKeys).forEach(name -> edit.put(name, state.namespace(name)));
        return new State(state.head(), state.time(), state.settings(), edit.build(), state.bytes());
    }

    /** The ids of the open rollouts, sorted. */
    public List<String> rollouts() {
        return List.copyOf(rollouts);
    }

    /** Returns the steps if no rollout is promoted. */
    public List<Step> steps() {
        return steps;
    }

    /** Whether more is pending than {@link #steps} has. */
    public boolean isCutShort() {
        return isCutShort;
    }

    /** Returns the steps if that rollout is promoted now, beginning with its promotion. */
    public List<Step> stepsIfPromoted(String rollout) {
        DryRunEvaluation promotion =
                DryRunEvaluation.of(start, Cause.TRIAL, Command.ControlRollout.byHand(rollout, RolloutAction.PROMOTE));
        if (!(promotion.decision() instanceof Decision.Decided)) {
            return List.of(new Step(Event.PROMOTION, rollout, start.time(), List.of(), start, promotion.decision()));
        }
        List<Step> all = new ArrayList<>();
        all.add(new Step(
                Event.PROMOTION, rollout, start.time(), ofApplications(promotion.changes()), promotion.result(), null));
        all.addAll(new Run(promotion.result()).steps());
        return all;
    }

    private static List<Change> ofApplications(List<Change> changes) {
        return changes.stream()
                .filter(change -> !SystemNamespaces.isReserved(change.namespace()))
                .toList();
    }

    /** One way through what is pending. It has its own queue, since a tick would search all entries at each step. Used once. */
    private final class Run {

        private final NavigableSet<Line> queue = new TreeSet<>(pending);
        private State state;

        Run(State first) {
            this.state = first;
        }

        List<Step> steps() {
            List<Step> taken = new ArrayList<>();
            while (!queue.isEmpty() && taken.size() < PENDING_MAX) {
                List<Line> due = queue.first().isScheduled() ? takeSchedule() : takeExpiries();
                if (!due.isEmpty()) {
                    taken.add(carryOut(due));
                }
            }
            return taken;
        }

        /** The state gets only this schedule, because the check of a list would try all others again at each step. */
        private List<Line> takeSchedule() {
            Line first = queue.first();
            queue.remove(first);
            Namespace alone = Namespace.of(Map.of(first.key(), first.value()));
            state = state.showing(state, Map.of(SystemNamespaces.SCHEDULED, alone));
            return List.of(first);
        }

        /** Those that one commit wrote and that end together, unless an earlier step has overwritten them. */
        private List<Line> takeExpiries() {
            Line first = queue.first();
            List<Line> together = queue.stream()
                    .takeWhile(line -> !line.isScheduled()
                            && line.due() == first.due()
                            && line.value().revision() == first.value().revision())
                    .toList();
            together.forEach(queue::remove);
            return together.stream().filter(this::isStored).toList();
        }

        private boolean isStored(Line line) {
            return line.value().equals(state.namespace(line.namespace()).lookup(line.key()));
        }

        private Step carryOut(List<Line> due) {
            Line first = due.get(0);
            Instant time =
                    Instant.ofEpochMilli(Math.max(first.due(), state.time().toEpochMilli()));
            Evaluation tick = Evaluation.ofDue(state, due, Cause.TRIAL, time);
            List<Change> changes = tick.applied().changes();
            state = tick.after();
            for (Change change : changes) {
                if (SystemNamespaces.isExpiry(change.namespace())) {
                    state.namespace(change.namespace())
                            .get(change.key())
                            .ifPresent(entry -> queue.add(line(change.namespace(), change.key(), entry)));
                }
            }
            return new Step(
                    first.isScheduled() ? Event.SCHEDULE : Event.EXPIRY,
                    first.key(),
                    Instant.ofEpochMilli(first.due()),
                    ofApplications(changes),
                    state,
                    tick.reasonToDrop());
        }
    }
}
