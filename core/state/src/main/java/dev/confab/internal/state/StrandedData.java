package dev.confab.internal.state;

import dev.confab.internal.state.quota.Capacity;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.internal.text.NameList;
import dev.confab.model.Limit;
import dev.confab.model.Pending;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what is stored or pending, and exceeds one limit. It goes through the whole store. Immutable. */
public final class StrandedData {

    private static final Comparator<String> APPLICATIONS_FIRST =
            Comparator.comparing(SystemNamespaces::isReserved).thenComparing(Comparator.naturalOrder());

    private final State state;
    private final Limit limit;
    private final long max;

    public StrandedData(State state, Limit limit) {
        this.state = state;
        this.limit = limit;
        this.max = state.settings().limits().max(limit);
    }

    /** Returns the warnings for whoever has set the limit. A node writes under its own name, unless it is given an author. */
    public List<String> warnings(Collection<String> nodes) {
        return Stream.of(
                        stored(nodes),
                        sentence("these scheduled changes will be dropped when they are due", schedules()),
                        sentence("these rollouts cannot be promoted", rollouts()))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> stored(Collection<String> nodes) {
        return switch (limit) {
            case KEY_BYTES ->
                sentence("these keys can be neither changed nor removed", keys((key, value) -> isTooLong(key)));
            case VALUE_BYTES ->
                sentence(
                        "the values of these keys cannot be written again, not even by a rollback",
                        keys((key, value) -> isTooLong(value)));
            case NAMESPACE_NAME_BYTES ->
                sentence(
                        "the keys of these namespaces can be neither changed nor removed", namespaces(this::isTooLong));
            case NAMESPACE_KEYS ->
                sentence(
                        "these namespaces can get no new key",
                        namespaces(name -> state.namespace(name).size() >= max));
            case NAMESPACE_BYTES ->
                sentence(
                        "these namespaces cannot grow",
                        namespaces(name -> state.namespace(name).bytes() >= max));
            case NAMESPACES -> ifFull("no namespace can be added", Capacity.namespaces(state));
            case STORE_BYTES -> ifFull("the store cannot grow", Capacity.bytes(state));
            case AUTHOR_BYTES ->
                sentence(
                        "these nodes cannot write under their own names",
                        nodes.stream().filter(this::isTooLong).toList());
            default -> Optional.empty();
        };
    }

    private boolean isTooLong(String text) {
        return NameRules.utf8Bytes(text) > max;
    }

    private List<String> namespaces(Predicate<String> exceeds) {
        return state.namespaceNames().stream()
                .filter(name -> !SystemNamespaces.isReserved(name)
                        && state.namespace(name).size() > 0)
                .filter(exceeds)
                .toList();
    }

    private List<String> keys(BiPredicate<String, String> exceeds) {
        List<String> found = new ArrayList<>();
        state.forEachNamespace((name, namespace) -> {
            boolean isOfUsers = !SystemNamespaces.isReserved(name) || SystemNamespaces.ruledBy(name) != null;
            namespace.forEach((key, value) -> {
                if (isOfUsers && exceeds.test(key, value.value())) {
                    found.add(name + ":" + NameRules.abbreviated(key));
                }
            });
        });
        return found;
    }

    private List<String> schedules() {
        Namespace stored = state.namespace(SystemNamespaces.SCHEDULED);
        LimitChecks checks = new LimitChecks(state);
        return ScheduleIndex.pending(state).stream()
                .filter(Pending.Scheduled.class::isInstance)
                .map(Pending::id)
                .filter(id -> isOfThisLimit(checks.operationsTooLarge(
                        PendingText.operations(stored.get(id).orElseThrow().value()))))
                .toList();
    }

    private List<String> rollouts() {
        return Rollouts.open(state).stream()
                .filter(rollout -> rollout.namespaces().stream().anyMatch(this::hasRefusedCandidate))
                .map(RolloutRecord::id)
                .toList();
    }

    private boolean hasRefusedCandidate(String namespace) {
        LimitChecks checks = new LimitChecks(state);
        return Rollouts.candidates(state, namespace).entrySet().stream()
                .anyMatch(candidate -> isOfThisLimit(
                        checks.changeTooLarge(state.change(namespace, candidate.getKey(), candidate.getValue()))));
    }

    private boolean isOfThisLimit(@Nullable Decision refusal) {
        return refusal instanceof Decision.Refused refused && refused.limit() == limit;
    }

    private Optional<String> ifFull(String consequence, long used) {
        return used < max ? Optional.empty() : Optional.of(sentence(consequence + ", since " + used + " are used"));
    }

    private Optional<String> sentence(String consequence, List<String> names) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(sentence(consequence + " ("
                        + NameList.of(names.stream().sorted(APPLICATIONS_FIRST).toList()) + ")"));
    }

    private String sentence(String consequence) {
        return "with " + limit + " at " + max + ", " + consequence + "; to raise it again, run confab limits set "
                + limit + " NUMBER";
    }
}
