package dev.confab.internal.state;

import dev.confab.internal.text.ShellLine;
import dev.confab.model.Pending;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A list that applications cannot read, or not as its writer thinks. Immutable.
 *
 * @param defect completes a sentence that begins with the list
 * @param advice what mends it
 * @param pending what will break it; null if it is broken now, or by a rollout
 */
public record BrokenList(
        String namespace,
        String name,
        String defect,
        String advice,
        @Nullable Pending pending) {

    static BrokenList withGap(String namespace, String name, int missing) {
        return new BrokenList(
                namespace,
                name,
                "has a gap at " + ListKeys.item(name, missing),
                "unless it is a map, close the gap: " + ShellLine.of("confab list renumber", namespace, name),
                null);
    }

    static BrokenList withBoth(String namespace, String name, String key, String item) {
        return new BrokenList(
                namespace,
                name,
                "has both " + key + " and " + item,
                "to keep the latter: " + ShellLine.of("confab remove", namespace, key),
                null);
    }

    static BrokenList hiding(String namespace, String name, String lower) {
        return new BrokenList(
                namespace,
                name,
                "hides all items of the list in " + lower + ", since layers do not merge lists",
                "write all its items with confab list put, or uncover the other: "
                        + ShellLine.of("confab list remove", namespace, name),
                null);
    }

    /** @param isDropped whether the voters will drop the change for that reason */
    BrokenList when(Pending due, boolean isDropped) {
        String event = due instanceof Pending.Expiry
                ? "the temporary value " + due.id() + " ends"
                : "the scheduled change " + due.id() + " is due" + (isDropped ? ", which will then be dropped" : "");
        return new BrokenList(
                namespace,
                name,
                defect + " at " + due.due() + ", when " + event,
                "to prevent that: " + ShellLine.of("confab pending cancel", due.id()),
                due);
    }

    BrokenList whenPromoted(String rollout) {
        return new BrokenList(
                namespace,
                name,
                defect + " with the candidates of rollout " + rollout,
                "to end that: confab rollout abort " + rollout,
                null);
    }

    /** As {@link #toString}, but without the details of a scheduled change unless all its namespaces may be read. */
    public String describeFor(Predicate<String> mayRead) {
        return pending == null || pending.namespaces().stream().allMatch(mayRead)
                ? toString()
                : "the list " + name + " in " + namespace + " conflicts at " + pending.due()
                        + " with a scheduled change that you may not read; an administrator can cancel it";
    }

    /** One sentence for people, without values. */
    @Override
    public String toString() {
        return "the list " + name + " in " + namespace + " " + defect + "; " + advice;
    }
}
