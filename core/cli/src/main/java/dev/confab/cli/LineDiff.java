package dev.confab.cli;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.ChangeDelta;
import com.github.difflib.patch.Chunk;
import com.github.difflib.patch.Patch;
import java.util.ArrayList;
import java.util.List;

/** Compares two texts line by line, in bounded time. It neither masks nor escapes: see {@link TextChange}. */
final class LineDiff {

    /** The search for the shortest difference is quadratic. This is enough for about 3,000 added and removed lines. */
    private static final int STEPS_MAX = 10_000_000;

    private LineDiff() {}

    /**
     * Returns the lines of a unified diff, without the two file names and without line feeds; none if the texts are equal. The library's own
     * writer gives hunks without context wrong numbers.
     */
    static List<String> hunks(String before, String after, DiffContext context) {
        List<String> source = lines(before);
        List<AbstractDelta<String>> deltas = patch(source, lines(after)).getDeltas();
        List<String> hunks = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= deltas.size(); next++) {
            if (next == deltas.size() || start(deltas.get(next)) - end(deltas.get(next - 1)) > 2 * context.lines()) {
                hunks.addAll(hunk(source, deltas.subList(first, next), context.lines()));
                first = next;
            }
        }
        return hunks;
    }

    private static List<String> hunk(List<String> source, List<AbstractDelta<String>> deltas, int contextLines) {
        AbstractDelta<String> first = deltas.get(0);
        int from = Math.max(0, start(first) - contextLines);
        int to = Math.min(source.size(), end(deltas.get(deltas.size() - 1)) + contextLines);
        List<String> hunk = new ArrayList<>();
        int at = from;
        int growth = 0;
        for (AbstractDelta<String> delta : deltas) {
            add(hunk, ' ', source.subList(at, start(delta)));
            add(hunk, '-', delta.getSource().getLines());
            add(hunk, '+', delta.getTarget().getLines());
            at = end(delta);
            growth += delta.getTarget().size() - delta.getSource().size();
        }
        add(hunk, ' ', source.subList(at, to));
        int targetFrom = first.getTarget().getPosition() - (start(first) - from);
        hunk.add(0, "@@ -" + range(from, to - from) + " +" + range(targetFrom, to - from + growth) + " @@");
        return hunk;
    }

    private static void add(List<String> hunk, char sign, List<String> lines) {
        for (String line : lines) {
            if (line.endsWith("\n")) {
                hunk.add(sign + line.substring(0, line.length() - 1));
            } else {
                hunk.add(sign + line);
                hunk.add("\\ No newline at end of file");
            }
        }
    }

    /** Lines count from 1, and an empty range has the number of the line before it. */
    private static String range(int index, int size) {
        return (size == 0 ? index : index + 1) + "," + size;
    }

    private static int start(AbstractDelta<String> delta) {
        return delta.getSource().getPosition();
    }

    private static int end(AbstractDelta<String> delta) {
        return start(delta) + delta.getSource().size();
    }

    record Count(int added, int removed) {}

    /** Counts the lines that {@link #hunks} adds and removes. */
    static Count count(String before, String after) {
        int added = 0;
        int removed = 0;
        for (AbstractDelta<String> delta : patch(lines(before), lines(after)).getDeltas()) {
            added += delta.getTarget().size();
            removed += delta.getSource().size();
        }
        return new Count(added, removed);
    }

    /** Each line keeps its line break, so that a change of that alone is a difference. */
    private static List<String> lines(String text) {
        List<String> lines = new ArrayList<>();
        int start = 0;
        while (start < text.length()) {
            int feed = text.indexOf('\n', start);
            int end = feed < 0 ? text.length() : feed + 1;
            lines.add(text.substring(start, end));
            start = end;
        }
        return lines;
    }

    private static Patch<String> patch(List<String> source, List<String> target) {
        StepCounter steps = new StepCounter();
        try {
            return DiffUtils.diff(source, target, new MyersDiff<>(steps::areEqual), steps);
        } catch (TooManyStepsException e) {
            return oneBlock(source, target);
        }
    }

    /** Replaces everything from the first line that differs to the last. */
    private static Patch<String> oneBlock(List<String> source, List<String> target) {
        int start = 0;
        int sourceEnd = source.size();
        int targetEnd = target.size();
        while (start < Math.min(sourceEnd, targetEnd) && source.get(start).equals(target.get(start))) {
            start++;
        }
        while (start < Math.min(sourceEnd, targetEnd)
                && source.get(sourceEnd - 1).equals(target.get(targetEnd - 1))) {
            sourceEnd--;
            targetEnd--;
        }
        Patch<String> patch = new Patch<>();
        patch.addDelta(new ChangeDelta<>(
                new Chunk<>(start, source.subList(start, sourceEnd)),
                new Chunk<>(start, target.subList(start, targetEnd))));
        return patch;
    }

    /** Counts the paths tried and the lines compared. It throws at the limit, since the library has no other way to stop. */
    private static final class StepCounter implements DiffAlgorithmListener {
        private int steps;

        boolean areEqual(String one, String other) {
            add(1);
            return one.hashCode() == other.hashCode() && one.equals(other); // hashes are cached, and lines may be long
        }

        @Override
        public void diffStep(int paths, int max) {
            add(paths);
        }

        @Override
        public void diffStart() {}

        @Override
        public void diffEnd() {}

        private void add(int count) {
            steps += count;
            if (steps > STEPS_MAX) {
                throw new TooManyStepsException();
            }
        }
    }

    private static final class TooManyStepsException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
