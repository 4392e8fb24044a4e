package dev.confab.cli;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import com.github.difflib.patch.ChangeDelta;
import com.github.difflib.patch.Chunk;
import com.github.difflib.patch.Patch;
import java.util.ArrayList;
import java.util.List;

/** Compares two texts line by line, in bounded time. It neither masks nor escapes: see {@link TextChange}. */
final class LineDiff {

    private static final int CONTEXT_LINES = 3;

    /** The search for the shortest difference is quadratic. This is enough for about 3,000 added and removed lines. */
    private static final int STEPS_MAX = 10_000_000;

    private LineDiff() {}

    /** Returns the lines of a unified diff, without the two file names and without line feeds; none if the texts are equal. */
    static List<String> hunks(String before, String after) {
        if (before.equals(after)) {
            return List.of();
        }
        List<String> source = lines(before);
        List<String> unified =
                UnifiedDiffUtils.generateUnifiedDiff("", "", source, patch(source, lines(after)), CONTEXT_LINES);
        List<String> hunks = new ArrayList<>();
        for (String line : unified.subList(2, unified.size())) {
            if (line.startsWith("@@")) {
                hunks.add(line.replace("-1,0 ", "-0,0 ").replace("+1,0 ", "+0,0 ")); // as diff numbers an empty text
            } else if (line.endsWith("\n")) {
                hunks.add(line.substring(0, line.length() - 1));
            } else {
                hunks.add(line);
                hunks.add("\\ No newline at end of file");
            }
        }
        return hunks;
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
