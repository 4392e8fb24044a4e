package dev.confab.guarantees;

import dev.confab.Confab;
import dev.confab.Rollout;
import dev.confab.Transaction;
import java.util.Collection;
import java.util.List;

/**
 * A transaction or rollout that stores its number for some ways. Immutable.
 *
 * <p>Some events name keys or flags, but neither values nor a revision. So each change also adds a <i>mark</i>, a flag with the number in
 * its name, and removes the mark before it.
 */
record Change(long number, List<Way> ways, List<Edit> edits) {

    private static final String MARK = "mark-";

    static String markKey(long number) {
        return "flags." + MARK + number;
    }

    /** Returns the number of the newest mark among those keys or flags, or 0. */
    static long newestMark(Collection<String> names) {
        return names.stream()
                .filter(name -> name.contains(MARK))
                .mapToLong(name -> Long.parseLong(name.substring(name.indexOf(MARK) + MARK.length())))
                .max()
                .orElse(0);
    }

    Transaction transaction(Confab node) {
        Transaction transaction = node.transaction();
        for (Edit edit : edits) {
            transaction = edit.addTo(transaction);
        }
        return transaction;
    }

    Rollout rollout(Confab node) {
        Rollout rollout = node.rollout();
        for (Edit edit : edits) {
            rollout = edit.addTo(rollout);
        }
        return rollout;
    }
}
