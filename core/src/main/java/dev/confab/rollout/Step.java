package dev.confab.rollout;

import java.math.BigDecimal;
import java.util.Objects;

/** How much of its {@link Audience} has the values of a rollout at one step, those of earlier steps included. Immutable. */
public final class Step {

    private static final int MILLION = 1_000_000;

    private final boolean isPercent;
    private final int size; // nodes, or millionths of the audience

    private Step(boolean isPercent, int size) {
        this.isPercent = isPercent;
        this.size = size;
    }

    /** So many nodes, at least one; not for an audience of requests. */
    public static Step nodes(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("a step must have at least 1 node, had " + count);
        }
        return new Step(false, count);
    }

    /** That percentage, 0.0001 to 100: {@code 10} is a tenth. A number of nodes is rounded up. */
    public static Step percent(double percent) {
        if (!(percent >= 0.0001 && percent <= 100)) {
            throw new IllegalArgumentException("a step must be 0.0001 to 100 percent, was " + percent);
        }
        return new Step(true, (int) Math.round(percent * MILLION / 100));
    }

    /**
     * Reads what {@link #toString} writes: {@code 3} for three nodes, {@code 10%} for a share.
     *
     * @throws IllegalArgumentException if it is neither
     */
    public static Step parse(String text) {
        String bare = text.strip();
        try {
            return bare.endsWith("%")
                    ? percent(Double.parseDouble(bare.substring(0, bare.length() - 1)))
                    : nodes(Integer.parseInt(bare));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "a step must be a number of nodes like 3 or a share like 10%, was \"" + text + "\"", e);
        }
    }

    /** Whether it is a share, and not a number of nodes. */
    public boolean isPercent() {
        return isPercent;
    }

    /** How many of an audience of that size it is for. */
    public long countOf(long audience) {
        return isPercent
                ? audience / MILLION * size + (audience % MILLION * size + MILLION - 1) / MILLION
                : Math.min(size, audience);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Step that && isPercent == that.isPercent && size == that.size;
    }

    @Override
    public int hashCode() {
        return Objects.hash(isPercent, size);
    }

    /** For instance {@code 3} or {@code 10%}. Rollouts are stored with this text, so it never changes. */
    @Override
    public String toString() {
        return isPercent
                ? BigDecimal.valueOf(size, 4).stripTrailingZeros().toPlainString() + "%"
                : Integer.toString(size);
    }
}
