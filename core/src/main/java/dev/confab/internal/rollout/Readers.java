package dev.confab.internal.rollout;

import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.state.rollout.RolloutRecord;
import java.util.BitSet;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which keys of a rollout have readers. A node reads a key if a setting, a bean or a listener on the key or its prefix has it. If no node
 * does, each node of the audience with a check counts as its reader: a plain {@code get} cannot be seen. Readers are remembered, so a
 * key is not taken for unread while its application restarts. Not thread-safe.
 */
final class Readers {

    private final RolloutKeys keys;
    private final BitSet read = new BitSet();
    private boolean isAnyChecked;

    Readers(RolloutKeys keys) {
        this.keys = keys;
    }

    void learn(RolloutRecord rollout, Collection<Member> nodes, Reports reports) {
        for (Member node : nodes) {
            read.or(reports.keyUse(node.id(), rollout.id()).read());
            isAnyChecked |= reports.hasCheck(node.id())
                    && NodeAudience.matches(rollout.plan().audience(), node);
        }
    }

    /** Returns the keys for which a node counts as a reader, in a new set. */
    BitSet readBy(KeyUse use, boolean hasCheck) {
        BitSet numbers = hasCheck ? unread() : new BitSet();
        numbers.or(use.read());
        return numbers;
    }

    /** Returns the keys that have readers, but none among those. */
    BitSet untriedBy(Stream<BitSet> holders) {
        BitSet untried = isAnyChecked ? keys.all() : (BitSet) read.clone();
        holders.forEach(untried::andNot);
        return untried;
    }

    /** Names the keys for which no step can have evidence, or only that of checks. */
    Optional<String> warning() {
        BitSet unread = unread();
        return unread.isEmpty()
                ? Optional.empty()
                : Optional.of("no node is known to read " + keys.describe(unread)
                        + (isAnyChecked ? ", so only checks can notice a bad value" : ""));
    }

    private BitSet unread() {
        BitSet unread = keys.all();
        unread.andNot(read);
        return unread;
    }
}
