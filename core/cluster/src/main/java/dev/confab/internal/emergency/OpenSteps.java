package dev.confab.internal.emergency;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The emergency steps of one namespace that no file has ended and nobody has overruled. The API sends them as they are. Immutable.
 *
 * @param steps newest first
 * @param doubt why there may be more
 */
public record OpenSteps(List<Step> steps, Optional<String> doubt) {

    public static final OpenSteps NONE = new OpenSteps(List.of(), Optional.empty());

    /**
     * A rollback, an undo or a {@code flag off}.
     *
     * @param author empty if its commit has left the history
     * @param taken for each key, the last value that may come from a file
     * @param earlier the other values that a rollback holds; a command of 1.1.0 expects only one of each key
     */
    public record Step(
            boolean flagOff, long revision, Optional<String> author, List<Taken> taken, List<Taken> earlier) {

        public Stream<Taken> all() {
            return Stream.concat(taken.stream(), earlier.stream());
        }

        String name() {
            return (flagOff ? "the flag off" : "the rollback")
                    + author.map(name -> " by " + name).orElse("") + " in revision " + revision;
        }
    }

    /**
     * One value that a step took away: a key in all its spellings, or a list.
     *
     * @param key one of its keys that the step changed
     * @param values as they were stored; none if the step added it
     * @param offText if a {@code flag off} is still in effect, the flag's text
     * @param writer empty if it is unknown
     * @param digest stands for the values of an earlier one, unless they are sealed. A long list may have been edited often
     */
    public record Taken(
            String key,
            Map<String, String> values,
            Optional<String> offText,
            Optional<Writer> writer,
            Optional<String> digest) {}

    /**
     * The commit that wrote a value. No commit says whether it came from a file, but those of one pipeline look alike.
     *
     * @param mayMix false if it is certain that no file wrote it, or if the last value from the same files is not held
     */
    public record Writer(long revision, String author, boolean withReason, boolean mayMix) {

        /** Equal for commits that may come from the same files. */
        String origin() {
            return mayMix + " " + withReason + " " + author;
        }

        Writer withoutMixture() {
            return new Writer(revision, author, withReason, false);
        }
    }

    public boolean isEmpty() {
        return steps.isEmpty() && doubt.isEmpty();
    }
}
