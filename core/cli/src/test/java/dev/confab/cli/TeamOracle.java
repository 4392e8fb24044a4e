package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ModelRollback.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * What the manual promises for one namespace: {@code guide/git.md}, and "Emergency steps" in {@code reference/files.md}. It is told each move
 * and the state after it, and fails if the manual does not allow that state. Change it only with those pages, and never from the guard's code.
 */
final class TeamOracle {

    /** Stands for a missing key or rule, since "a missing key counts as a value". */
    static final String NONE = "none";

    /** A key. If its value is temporary, {@code beneath} returns at the expiry. */
    record KeyState(String value, Optional<String> beneath, String rule) {

        static final KeyState MISSING = new KeyState(NONE, Optional.empty(), NONE);

        String permanent() {
            return beneath.orElse(value);
        }

        KeyState withValue(String text) {
            return new KeyState(text, Optional.empty(), rule);
        }

        KeyState withRule(String text) {
            return new KeyState(value, beneath, text);
        }

        boolean hasValuesOf(KeyState other) {
            return value.equals(other.value) && beneath.equals(other.beneath);
        }

        @Override
        public String toString() {
            return value + beneath.map(text -> " over " + text).orElse("") + (rule.equals(NONE) ? "" : " " + rule);
        }
    }

    /** The namespace at a revision, with an entry for each key of the model. */
    record State(long revision, Map<String, KeyState> keys) {

        KeyState get(String key) {
            return keys.getOrDefault(key, KeyState.MISSING);
        }
    }

    /** Who writes. The history records only the author, and whether there is a reason. */
    record Writer(String author, boolean hasReason, boolean isFile) {

        static final Writer PIPELINE = new Writer(FileWay.AUTHOR, true, true);

        boolean looksLike(Writer other) {
            return author.equals(other.author) && hasReason == other.hasReason;
        }
    }

    /** A move. Its commit, if it has one, is later than the revision of {@code before}, and no later than that of {@code after}. */
    record Move(State before, State after, Writer writer, Set<String> written) {

        boolean mayBeLost(long lostUpTo) {
            return before.revision() < lostUpTo;
        }
    }

    /** What a merge writes. Only a plan has rules. */
    record Files(Map<String, String> values, Optional<Map<String, String>> rules, boolean isForced) {

        String value(String key) {
            return values.getOrDefault(key, NONE);
        }
    }

    private final List<Move> moves = new ArrayList<>();
    private final List<ModelRollback> rollbacks = new ArrayList<>();
    private final Map<String, Answer> switchedOff = new HashMap<>();
    private final Map<String, Move> flagOffs = new HashMap<>();
    private State now;

    TeamOracle(State start) {
        this.now = start;
    }

    State now() {
        return now;
    }

    /** The states that moves have left, oldest first. */
    List<State> past() {
        return moves.stream().map(Move::after).toList();
    }

    static boolean isOff(String flag) {
        return flag.startsWith("false");
    }

    /** "A plain {@code true} becomes a plain {@code false}", and rules go behind {@code false;}. */
    static String off(String flag) {
        if (isOff(flag)) {
            return flag;
        }
        return flag.equals("true") ? "false" : "false; " + flag;
    }

    /** A put, a removal or {@code flag on}. */
    void wroteByHand(String key, String value, Writer writer, State after) {
        expectOnly(key, now.get(key).withValue(value), after);
        release(key, value);
        record(writer, Set.of(key), after);
    }

    void switchedOff(String flag, Writer writer, State after) {
        wroteByHand(flag, off(now.get(flag).value()), writer, after);
        switchedOff.put(flag, Answer.YES);
        flagOffs.put(flag, moves.get(moves.size() - 1));
    }

    /** A temporary value releases nothing. The caller cannot always see it before it expires, so this checks nothing. */
    void wroteTemporarily(String key, String value, Writer writer, long revision) {
        KeyState old = now.get(key);
        Map<String, KeyState> keys = new TreeMap<>(now.keys());
        keys.put(key, new KeyState(value, Optional.of(old.permanent()), old.rule()));
        record(writer, Set.of(key), new State(revision, keys));
    }

    /** The commit of an expiry has the original author, and a reason. */
    void expired(String key, Writer writer, State after) {
        expectOnly(key, now.get(key).withValue(now.get(key).permanent()), after);
        record(new Writer(writer.author(), true, false), Set.of(key), after);
    }

    /** The manual does not say if a value that is made permanent counts as written by hand. */
    void cancelledExpiry(String key, Writer writer, State after) {
        String value = now.get(key).value();
        expectOnly(key, now.get(key).withValue(value), after);
        rollbacks.forEach(rollback -> rollback.doubt(key, value::equals));
        record(writer, Set.of(), after);
    }

    void expectUnchanged(State after) {
        expect("nothing else changes", after, (key, old) -> old);
    }

    void rolledBack(State target, Set<String> keys, boolean withRules, Writer writer, State after) {
        List<Move> since = moves.subList(past().lastIndexOf(target) + 1, moves.size());
        expect("a rollback restores its target, and keeps only an expiry that ran there", after, (key, old) -> {
            boolean isRestored = keys.contains(key)
                    && since.stream().anyMatch(move -> move.written().contains(key));
            KeyState restored = isRestored ? old.withValue(target.get(key).value()) : old;
            return withRules ? restored.withRule(target.get(key).rule()) : restored;
        });
        Move move = new Move(now, after, writer, changedIn(after));
        move.written().forEach(key -> release(key, after.get(key).value()));
        rollbacks.forEach(earlier -> earlier.share(move.written()));
        rollbacks.add(new ModelRollback(move, since));
        record(writer, move.written(), after);
    }

    /** A step of a rollback ends "when the history no longer has the rollback". One of {@code flag off} outlasts the history. */
    void historyLostUpTo(long revision) {
        rollbacks.forEach(rollback -> rollback.historyLostUpTo(revision));
        now.keys().forEach((flag, key) -> {
            if (key.value().equals("false") && isUnmarkedAndLost(flag, revision)) {
                switchedOff.computeIfPresent(flag, (any, old) -> old.doubted());
            } else if (key.value().startsWith("false; ") && wentOff(flag).mayBeLost(revision)) {
                switchedOff.merge(flag, Answer.MAYBE, (old, maybe) -> old == Answer.YES ? old : maybe);
            }
        });
    }

    /** "The mark counts until the key is written again. After that, a plain {@code false} is held only while the history has the step." */
    private boolean isUnmarkedAndLost(String flag, long lostUpTo) {
        Move step = flagOffs.get(flag);
        return step != null
                && step.mayBeLost(lostUpTo)
                && moves.stream()
                        .skip(moves.indexOf(step) + 1)
                        .anyMatch(move -> move.written().contains(flag));
    }

    /** Without this commit, the history cannot tell who put the rules behind {@code false;}. */
    private Move wentOff(String flag) {
        return moves.stream()
                .filter(move -> !isOff(move.before().get(flag).value()))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    /** Whether the file has "some of the values that files wrote, but has reverted others". */
    Answer isMixture(Files files) {
        return files.isForced()
                ? Answer.NO
                : Answer.any(rollbacks.stream()
                        .map(rollback ->
                                rollback.isMixture(now, key -> spellings(files, key), key -> isHeld(files, key))));
    }

    /** Returns the keys that a step kept from getting the file's value. */
    Set<String> merged(Files files, State after) {
        if (files.isForced()) {
            rollbacks.clear();
            switchedOff.clear();
        }
        Set<String> left = new HashSet<>();
        for (String key : after.keys().keySet()) {
            Answer isHeld = isHeld(files, key);
            Set<KeyState> written = written(files, key);
            Set<KeyState> allowed = new HashSet<>(isHeld == Answer.YES ? Set.of() : written);
            if (isHeld != Answer.NO) {
                allowed.add(now.get(key));
            }
            assertThat(after.get(key))
                    .as("%s, which was %s; held: %s, switched off: %s", key, now.get(key), isHeld, isSwitchedOff(key))
                    .isIn(allowed);
            boolean looksHeld = after.get(key).equals(now.get(key));
            endSteps(files, key, isHeld.given(looksHeld, written.contains(after.get(key))));
            if (!isOff(after.get(key).value())) {
                switchedOff.remove(key);
            }
            if (!List.of(after.get(key).value(), after.get(key).permanent()).contains(files.value(key))) {
                left.add(key);
            }
        }
        record(Writer.PIPELINE, changedIn(after), after);
        return left;
    }

    /** What the key becomes unless a rollback holds it. A temporary value stays "if the file has the value that returns at the expiry". */
    private Set<KeyState> written(Files files, String key) {
        KeyState old = now.get(key);
        KeyState ruled = old.withRule(
                files.rules().map(rules -> rules.getOrDefault(key, NONE)).orElse(old.rule()));
        String value = files.value(key);
        Set<KeyState> written = new HashSet<>();
        if (isSwitchedOff(key) != Answer.YES) {
            written.add(value.equals(old.permanent()) || value.equals(old.value()) ? ruled : ruled.withValue(value));
        }
        if (isSwitchedOff(key) != Answer.NO) {
            boolean changesNothing = value.equals(NONE) || value.equals("true");
            written.add(changesNothing ? ruled : ruled.withValue(off(value)));
            if (old.value().equals("false") && value.equals(switchedOffRules(key))) {
                written.add(ruled); // a put has dropped the rules, and the file has not edited them
            }
        }
        return written;
    }

    /** The step of a rollback ends "once a file without a value that this rollback holds is written", and that of a flag with a file that has it off. */
    private void endSteps(Files files, String key, Answer wasHeld) {
        for (ModelRollback rollback : rollbacks) {
            Answer holds = Answer.any(spellings(files, key).stream().map(text -> rollback.holds(key, text)));
            if (wasHeld == Answer.NO || holds == Answer.NO) {
                rollback.end(key);
            } else if (holds == Answer.MAYBE) {
                rollback.doubt(key, any -> true);
            }
        }
        if (isOff(files.value(key))) {
            switchedOff.computeIfPresent(key, (any, old) -> wasHeld == Answer.NO ? Answer.NO : old.doubted());
        }
    }

    private Answer isHeld(Files files, String key) {
        List<String> texts = spellings(files, key);
        Answer behindFalse = isHeld(key, texts.get(texts.size() - 1));
        return Answer.any(Stream.of(
                isHeld(key, texts.get(0)), isSwitchedOff(key) == Answer.YES ? behindFalse : behindFalse.doubted()));
    }

    private Answer isHeld(String key, String value) {
        return Answer.any(rollbacks.stream().map(rollback -> rollback.holds(key, value)));
    }

    /** The file's value, and for a flag that is switched off also the text that would be stored for it. */
    private List<String> spellings(Files files, String key) {
        String value = files.value(key);
        return isSwitchedOff(key) == Answer.NO || value.equals(NONE) || value.equals("true")
                ? List.of(value)
                : List.of(value, off(value));
    }

    private String switchedOffRules(String flag) {
        return wentOff(flag).before().get(flag).value();
    }

    private Answer isSwitchedOff(String key) {
        return switchedOff.getOrDefault(key, Answer.NO);
    }

    /** "Whoever writes a held value by hand, and not as a temporary one, releases it." A flag that is on again, or gone, has no step. */
    private void release(String key, String value) {
        rollbacks.forEach(rollback -> rollback.release(key, value));
        if (!isOff(value)) {
            switchedOff.remove(key);
        }
    }

    private Set<String> changedIn(State after) {
        Set<String> changed = new HashSet<>(after.keys().keySet());
        changed.removeIf(key -> after.get(key).hasValuesOf(now.get(key)));
        return changed;
    }

    private void expectOnly(String changed, KeyState expected, State after) {
        expect("only " + changed + " changes", after, (key, old) -> key.equals(changed) ? expected : old);
    }

    private void expect(String promise, State after, BiFunction<String, KeyState, KeyState> change) {
        Map<String, KeyState> expected = new TreeMap<>(now.keys());
        expected.replaceAll(change);
        assertThat(after.keys()).as(promise).isEqualTo(expected);
    }

    private void record(Writer writer, Set<String> written, State after) {
        moves.add(new Move(now, after, writer, written));
        now = after;
    }
}
