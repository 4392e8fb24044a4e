package dev.confab.internal.emergency;

import dev.confab.history.PastCommit;
import dev.confab.history.PastCommit.KeyStep;
import dev.confab.internal.checks.OffFlags;
import dev.confab.internal.emergency.OpenSteps.Step;
import dev.confab.internal.emergency.OpenSteps.Taken;
import dev.confab.internal.emergency.OpenSteps.Writer;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.State;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.model.Pending;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Walks back through the commits of a namespace, and notes what each emergency step took away. It compares {@link KeyGroups}, so a list is one
 * value, and so is the absence of a key. Used once.
 */
final class StepWalk implements Consumer<PastCommit> {

    private final State state;
    private final String namespace;
    private final LastingFlags lasting;
    private final Map<String, PastValue> byGroup = new HashMap<>();
    private final List<Step> steps = new ArrayList<>();

    /** The first keys of the lists that there have been since the oldest commit that was read. */
    private final Set<String> listStarts = new HashSet<>();

    private KeyGroups groups = KeyGroups.of(List.of());

    StepWalk(State state, String namespace) {
        this.state = state;
        this.namespace = namespace;
        this.lasting = new LastingFlags(state, namespace);
        learnLists(state.namespace(namespace).keys().stream());
        state.namespace(namespace).forEach((key, value) -> valueOf(key).texts.put(key, value.value()));
    }

    /** Takes the commits newest first. */
    @Override
    public void accept(PastCommit commit) {
        lasting.read(commit);
        learnLists(commit.changes().stream().map(KeyStep::key));
        Map<PastValue, String> changed = new LinkedHashMap<>();
        commit.changes().forEach(change -> changed.putIfAbsent(valueOf(change.key()), change.key()));
        commit.expiries().forEach(expiry -> changed.putIfAbsent(valueOf(expiry.key()), expiry.key()));
        Set<PastValue> temporary = commit.expiries().stream()
                .filter(expiry -> expiry.after().isPresent())
                .map(expiry -> valueOf(expiry.key()))
                .collect(Collectors.toSet());
        Optional<String> switchedOff = FlagSteps.switchedOffBy(commit);
        Optional<Writer> writer = Optional.of(writerOf(commit, switchedOff.isPresent() || !temporary.isEmpty()));

        changed.keySet().forEach(value -> value.offer(writer));
        commit.rollbackTo().ifPresent(target -> addRollback(commit, target, changed));
        changed.keySet().stream().filter(value -> !temporary.contains(value)).forEach(PastValue::markWritten);
        commit.changes()
                .forEach(change -> valueOf(change.key())
                        .undo(change.key(), change.oldValue().orElse(null)));
        switchedOff.filter(key -> isOpen(commit, key)).ifPresent(key -> addFlagOff(commit, key));
        for (KeyStep change : commit.changes()) {
            PastValue value = valueOf(change.key());
            value.isSwitchedOn |= !temporary.contains(value) && FlagSteps.switchesOn(change);
            value.isSealedAnew |= !temporary.contains(value) && FlagSteps.mayHaveChangedUnseen(change);
        }
    }

    /** Returns the open steps, newest first. The history may end before the target of a rollback. */
    List<Step> finish() {
        byGroup.values().forEach(value -> value.offer(Optional.empty()));
        return Stream.concat(steps.stream().filter(step -> step.all().findAny().isPresent()), lasting.steps().stream())
                .toList();
    }

    private void learnLists(Stream<String> keys) {
        if (listStarts.addAll(
                keys.filter(key -> ListKeys.listStartedBy(key) != null).toList())) {
            groups = KeyGroups.of(List.of(listStarts));
        }
    }

    private static Writer writerOf(PastCommit commit, boolean isMitigation) {
        boolean isExpiry = commit.expiries().stream()
                .flatMap(expiry -> expiry.before().stream())
                .anyMatch(due -> !due.isAfter(commit.time()));
        boolean isNoFile = isMitigation || isExpiry || commit.rollbackTo().isPresent();
        return new Writer(commit.revision(), commit.author(), !commit.reason().isEmpty(), !isNoFile);
    }

    private boolean isOpen(PastCommit step, String key) {
        return !EndedSteps.has(state, namespace, EndedSteps.markOf(step.revision()))
                && !EndedSteps.has(state, namespace, EndedSteps.markOf(step.revision(), key));
    }

    private void addRollback(PastCommit commit, long target, Map<PastValue, String> changed) {
        Step step =
                new Step(false, commit.revision(), Optional.of(commit.author()), new ArrayList<>(), new ArrayList<>());
        steps.add(step);
        changed.forEach((value, key) -> {
            if (isOpen(commit, key)) {
                value.hold(step, target, key);
            }
        });
    }

    /** A flag off that only made a temporary {@code false} permanent stays open even if that value is written again. */
    private void addFlagOff(PastCommit commit, String key) {
        PastValue flag = valueOf(key);
        boolean isOverruled =
                flag.isWrittenAgain() && flag.texts.values().stream().noneMatch(OffFlags::isOff);
        if (!flag.isSwitchedOn && !isOverruled) {
            Taken taken = new Taken(key, Map.copyOf(flag.texts), offText(flag), Optional.empty(), Optional.empty());
            steps.add(new Step(true, commit.revision(), Optional.of(commit.author()), List.of(taken), List.of()));
        }
    }

    /** The flag may be on for a while, or have got another spelling. */
    private Optional<String> offText(PastValue flag) {
        return state.namespace(namespace).keys().stream()
                .filter(each -> flag.equals(byGroup.get(groups.of(each))))
                .flatMap(each -> Stream.concat(
                        ScheduleIndex.expiry(state, namespace, each).flatMap(Pending.Expiry::beneath).stream(),
                        Stream.ofNullable(state.namespace(namespace).value(each))))
                .filter(text -> SealedText.isSealed(text) ? !flag.isSealedAnew : OffFlags.isOff(text))
                .findFirst();
    }

    private PastValue valueOf(String key) {
        return byGroup.computeIfAbsent(groups.of(key), any -> new PastValue());
    }
}
