package dev.confab.cli;

import dev.confab.cli.TeamOracle.Move;
import dev.confab.cli.TeamOracle.State;
import dev.confab.cli.TeamOracle.Writer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** For the {@link TeamOracle}: "A rollback holds every value that a key which it changed had since its target, except the one that it restored." */
final class ModelRollback {

    /** {@code MAYBE} if the history cannot tell, or the manual allows both. */
    enum Answer {
        NO,
        MAYBE,
        YES;

        static Answer any(Stream<Answer> answers) {
            return answers.max(Comparator.naturalOrder()).orElse(NO);
        }

        Answer doubted() {
            return this == YES ? MAYBE : this;
        }

        /** Settles a {@code MAYBE} if what happened fits only one answer. */
        Answer given(boolean fitsYes, boolean fitsNo) {
            if (this != MAYBE || fitsYes == fitsNo) {
                return this;
            }
            return fitsYes ? YES : NO;
        }
    }

    /** A value that a key had since the target. */
    private static final class Value {

        private final String text;
        private final Move move;
        private Answer isHeld = Answer.YES;

        Value(String key, Move move) {
            this.text = move.after().get(key).value();
            this.move = move;
        }
    }

    private final Move rollback;

    /** Of each key whose step has not ended, oldest first. */
    private final Map<String, List<Value>> values = new TreeMap<>();

    private final Set<String> shared = new HashSet<>();
    private long lostUpTo;

    ModelRollback(Move rollback, List<Move> sinceTarget) {
        this.rollback = rollback;
        for (String key : rollback.written()) {
            values.put(
                    key,
                    sinceTarget.stream()
                            .filter(move -> move.written().contains(key))
                            .map(move -> new Value(key, move))
                            .toList());
            release(key, rollback.after().get(key).value());
        }
    }

    /** A later rollback has changed those keys too. They need not count in a mixture of this one. */
    void share(Set<String> keys) {
        shared.addAll(keys);
    }

    Answer holds(String key, String text) {
        return Answer.any(of(key, text::equals).map(value -> value.isHeld));
    }

    void release(String key, String text) {
        of(key, text::equals).forEach(value -> value.isHeld = Answer.NO);
    }

    void doubt(String key, Predicate<String> texts) {
        of(key, texts).forEach(value -> value.isHeld = value.isHeld.doubted());
    }

    void end(String key) {
        values.remove(key);
    }

    /** A value is certain only while the namespace's history has the commit that replaced it. It may be held for longer. */
    void historyLostUpTo(long revision) {
        lostUpTo = revision;
        for (List<Value> ofKey : values.values()) {
            for (int i = 0; i < ofKey.size(); i++) {
                if (isLost(i + 1 < ofKey.size() ? ofKey.get(i + 1).move : rollback)) {
                    ofKey.get(i).isHeld = ofKey.get(i).isHeld.doubted();
                }
            }
        }
    }

    /**
     * {@code YES} if the file keeps a value that a file wrote, and has reverted another. {@code MAYBE} if it only looks so in the history.
     *
     * @param inFile the texts that count as the file's value of a key
     * @param isHeld whether any rollback holds that value
     */
    Answer isMixture(State now, Function<String, List<String>> inFile, Function<String, Answer> isHeld) {
        List<Answer> answers = new ArrayList<>();
        for (String key : values.keySet()) {
            for (Value kept : of(key, inFile.apply(key)::contains).toList()) {
                for (String other : values.keySet()) {
                    if (kept.isHeld != Answer.NO
                            && !other.equals(key)
                            && inFile.apply(other).stream().noneMatch(text -> holds(other, text) == Answer.YES)) {
                        Answer isReverted = isRevertedBeside(kept, other, inFile.apply(other));
                        boolean isClear = isHeld.apply(other) == Answer.NO
                                && !kept.text.equals(now.get(key).value())
                                && isLastOfItsWriterHeld(key, kept)
                                && !shared.contains(key)
                                && !shared.contains(other);
                        answers.add(isClear ? isReverted : isReverted.doubted());
                    }
                }
            }
        }
        return Answer.any(answers.stream());
    }

    /** A file that still has what its writer wrote last has reverted nothing, whatever was put since. */
    private Answer isRevertedBeside(Value kept, String key, List<String> inFile) {
        List<Value> alike = of(key, any -> true)
                .filter(value -> isLost(kept.move)
                        || isLost(value.move)
                        || value.move.writer().looksLike(kept.move.writer()))
                .toList();
        if (alike.stream().allMatch(value -> value.isHeld == Answer.NO)) {
            return Answer.NO;
        }
        Value last = alike.get(alike.size() - 1);
        if ((last.isHeld == Answer.NO || inFile.contains(last.text)) && !isLost(last.move) && !isLost(kept.move)) {
            return Answer.NO;
        }
        return isCertainlyFromAFile(kept) && isCertainlyFromAFile(last) ? Answer.YES : Answer.MAYBE;
    }

    /** "A key makes none if the last value that those files wrote for it is not held." */
    private boolean isLastOfItsWriterHeld(String key, Value kept) {
        return of(key, any -> true)
                        .filter(value -> value.move.writer().looksLike(kept.move.writer()))
                        .reduce(kept, (earlier, later) -> later)
                        .isHeld
                == Answer.YES;
    }

    private boolean isCertainlyFromAFile(Value value) {
        return value.isHeld == Answer.YES && value.move.writer().equals(Writer.PIPELINE) && !isLost(value.move);
    }

    private boolean isLost(Move move) {
        return move.mayBeLost(lostUpTo);
    }

    private Stream<Value> of(String key, Predicate<String> texts) {
        return values.getOrDefault(key, List.of()).stream().filter(value -> texts.test(value.text));
    }
}
