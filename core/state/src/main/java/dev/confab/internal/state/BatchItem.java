package dev.confab.internal.state;

import dev.confab.model.RequestId;

/** What one place in a batch of the log holds. */
public sealed interface BatchItem {

    /** Whether the voters of that cluster can read it. */
    boolean isFor(ClusterSettings settings);

    /** A request that is small enough to travel whole. Immutable. */
    record Whole(Request request) implements BatchItem {

        @Override
        public boolean isFor(ClusterSettings settings) {
            return request.command().isFor(settings);
        }
    }

    /**
     * A piece of a request that is larger than an entry of the log; the pieces come in order. The chunk is not copied.
     *
     * @param index from 0
     * @param count how many there are
     * @param rules as {@link Command#rules}: older voters would store the pieces and not be able to put them together
     */
    record Part(RequestId id, int index, int count, byte[] chunk, int rules) implements BatchItem {

        /** How many parts a request may have: enough for the largest namespace. */
        public static final int COUNT_MAX = 16_384;

        public Part {
            if (count < 1 || count > COUNT_MAX || index < 0 || index >= count) {
                throw new IllegalArgumentException(
                        "a part must be 0.." + (count - 1) + " of 1.." + COUNT_MAX + ", was " + index + " of " + count);
            }
        }

        /** The first command of a cluster comes in parts. */
        @Override
        public boolean isFor(ClusterSettings settings) {
            return !settings.isFounded() || rules <= settings.version();
        }
    }
}
