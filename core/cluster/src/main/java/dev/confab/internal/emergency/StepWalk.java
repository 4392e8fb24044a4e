package dev.confab.internal.emergency;

import dev.confab.history.PastCommit;
import dev.confab.history.PastCommit.KeyStep;
import dev.confab.internal.checks.OffFlags;
import dev.confab.internal.emergency.OpenSteps.Step;
import dev.confab.internal.emergency.OpenSteps.Taken;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.State;
import dev.confab.internal.state.codec.Sha256;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.model.Pending;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Walks back through the commits of a namespace, and notes what each emergency step took away. It compares {@link KeyGroups}, so a list is one
 * value, and so is the absence of a key. Used once.
 */
final class StepWalk {

    private final State state;
    private final String namespace;
    private final KeyGroups groups;
    private final CoveredValues covered;

    /** The values before the oldest commit that was read, by group. */
    private final Map<String, SortedMap<String, String>> past = new HashMap<>();

    /** Digests of the groups as later commits wrote them for good. Whoever writes a value again has overruled the steps that took it away. */
    private final Set<ByteBuffer> written = new HashSet<>();

    /** The flags that later commits have switched on, by group. */
    private final Set<String> switchedOn = new HashSet<>();

    /** The groups that later commits have given another sealed text, other than by sealing them again. Such a flag may be on. */
    private final Set<String> sealedAnew = new HashSet<>();

    private final List<Step> steps = new ArrayList<>();

    StepWalk(State state, String namespace, KeyGroups groups, CoveredValues covered) {
        this.state = state;
        this.namespace = namespace;
        this.groups = groups;
        this.covered = covered;
        state.namespace(namespace)
                .forEach((key, value) -> valuesOf(groups.of(key)).put(key, value.value()));
    }

    /** Takes the commits newest first. */
    void read(PastCommit commit) {
        Set<String> permanent = permanentGroups(commit);
        List<ByteBuffer> digests =
                permanent.stream().map(group -> digest(group, valuesOf(group))).toList();
        Map<String, SortedMap<String, String>> restored = restoredBy(commit);
        commit.changes().forEach(change -> set(valuesOf(groups.of(change.key())), change.key(), change.oldValue()));
        if (!EndedSteps.has(state, namespace, EndedSteps.markOf(commit.revision()))) {
            FlagSteps.switchedOffBy(commit).ifPresent(key -> add(commit, true, takenByFlagOff(key)));
            commit.rollbackTo().ifPresent(any -> add(commit, false, takenByRollback(commit, restored)));
        }
        written.addAll(digests);
        for (KeyStep change : commit.changes()) {
            String group = groups.of(change.key());
            if (permanent.contains(group) && FlagSteps.switchesOn(change)) {
                switchedOn.add(group);
            } else if (permanent.contains(group) && FlagSteps.mayHaveChangedUnseen(change)) {
                sealedAnew.add(group);
            }
        }
    }

    /** Newest first. */
    List<Step> steps() {
        return steps;
    }

    private Set<String> permanentGroups(PastCommit commit) {
        Set<String> changed = new HashSet<>();
        commit.changes().forEach(change -> changed.add(groups.of(change.key())));
        commit.expiries().forEach(expiry -> changed.add(groups.of(expiry.key())));
        commit.expiries().stream()
                .filter(expiry -> expiry.after().isPresent())
                .forEach(expiry -> changed.remove(groups.of(expiry.key())));
        return changed;
    }

    private static void set(Map<String, String> values, String key, Optional<String> value) {
        value.ifPresentOrElse(text -> values.put(key, text), () -> values.remove(key));
    }

    /** The groups as a rollback left them. */
    private Map<String, SortedMap<String, String>> restoredBy(PastCommit commit) {
        Map<String, SortedMap<String, String>> restored = new HashMap<>();
        if (commit.rollbackTo().isPresent()) {
            rolledBackKeys(commit)
                    .forEach(key -> restored.computeIfAbsent(groups.of(key), group -> new TreeMap<>(valuesOf(group))));
        }
        return restored;
    }

    private Stream<String> rolledBackKeys(PastCommit rollback) {
        return Stream.concat(
                rollback.changes().stream()
                        .filter(change -> !change.oldValue().equals(change.newValue()))
                        .map(KeyStep::key),
                covered.takenBy(rollback.revision()).keySet().stream().sorted());
    }

    private void add(PastCommit commit, boolean isFlagOff, Stream<Taken> taken) {
        List<Taken> open = taken.filter(
                        each -> !EndedSteps.has(state, namespace, EndedSteps.markOf(commit.revision(), each.key())))
                .toList();
        if (!open.isEmpty()) {
            steps.add(new Step(isFlagOff, commit.revision(), Optional.of(commit.author()), open));
        }
    }

    private Stream<Taken> takenByRollback(PastCommit commit, Map<String, SortedMap<String, String>> restored) {
        Map<String, String> keyByGroup = new TreeMap<>();
        rolledBackKeys(commit).forEach(key -> keyByGroup.putIfAbsent(groups.of(key), key));
        Map<String, SortedMap<String, String>> taken = new TreeMap<>();
        keyByGroup.keySet().forEach(group -> taken.put(group, new TreeMap<>(valuesOf(group))));
        covered.takenBy(commit.revision())
                .forEach((key, value) -> set(Objects.requireNonNull(taken.get(groups.of(key))), key, value));
        return taken.entrySet().stream()
                .filter(group -> !group.getValue().equals(restored.get(group.getKey())))
                .filter(group -> !written.contains(digest(group.getKey(), group.getValue())))
                .map(group -> new Taken(
                        Objects.requireNonNull(keyByGroup.get(group.getKey())),
                        Map.copyOf(group.getValue()),
                        Optional.empty()));
    }

    /** A flag off that only made a temporary {@code false} permanent stays open even if that value is written again. */
    private Stream<Taken> takenByFlagOff(String key) {
        String group = groups.of(key);
        Map<String, String> values = Map.copyOf(valuesOf(group));
        boolean isWrittenAgain = written.contains(digest(group, valuesOf(group)))
                && values.values().stream().noneMatch(OffFlags::isOff);
        return switchedOn.contains(group) || isWrittenAgain
                ? Stream.empty()
                : Stream.of(new Taken(key, values, offText(key)));
    }

    /** The flag may be on for a while, or have got another spelling. */
    private Optional<String> offText(String key) {
        return state.namespace(namespace).keys().stream()
                .filter(each -> groups.of(each).equals(groups.of(key)))
                .flatMap(each -> Stream.concat(
                        ScheduleIndex.expiry(state, namespace, each).flatMap(Pending.Expiry::beneath).stream(),
                        Stream.ofNullable(state.namespace(namespace).value(each))))
                .filter(text -> SealedText.isSealed(text) ? !sealedAnew.contains(groups.of(key)) : OffFlags.isOff(text))
                .findFirst();
    }

    private SortedMap<String, String> valuesOf(String group) {
        return past.computeIfAbsent(group, any -> new TreeMap<>());
    }

    private static ByteBuffer digest(String group, SortedMap<String, String> values) {
        MessageDigest digest = Sha256.digest();
        update(digest, group);
        values.forEach((key, value) -> {
            update(digest, key);
            update(digest, value);
        });
        return ByteBuffer.wrap(digest.digest());
    }

    private static void update(MessageDigest digest, String text) {
        digest.update((text.length() + ":" + text).getBytes(StandardCharsets.UTF_8));
    }
}
