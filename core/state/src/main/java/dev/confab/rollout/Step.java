package dev.confab.rollout;

import dev.confab.internal.gossip.membership.NodeMetadata;
import dev.confab.internal.state.NameRules;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How much of its {@link Audience} has the values of a rollout at one step, those of earlier steps included. Only the nodes that the
 * change can reach count. A number or a share below 100 percent never takes all of an application's several instances. Immutable.
 */
public final class Step {

    private static final int MILLION = 1_000_000;

    private final boolean isPercent;
    private final int size; // nodes, or millionths of the audience
    private final Map.@Nullable Entry<String, String> label;

    private Step(boolean isPercent, int size, Map.@Nullable Entry<String, String> label) {
        this.isPercent = isPercent;
        this.size = size;
        this.label = label;
    }

    /** So many nodes, at least one; not for an audience of requests. */
    public static Step nodes(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("a step must have at least 1 node, had " + count);
        }
        return new Step(false, count, null);
    }

    /** That percentage, 0.0001 to 100: {@code 10} is a tenth. A number of nodes is rounded up. */
    public static Step percent(double percent) {
        if (!(percent >= 0.0001 && percent <= 100)) {
            throw new IllegalArgumentException("a step must be 0.0001 to 100 percent, was " + percent);
        }
        return new Step(true, (int) Math.round(percent * MILLION / 100), null);
    }

    /**
     * All nodes of the audience that have that label, in addition to those of earlier steps. Only other such steps may follow it. It needs
     * rules 5, and is not for an audience of requests.
     *
     * @throws IllegalArgumentException if the name is blank or has a {@code =}, if either begins or ends with a blank, or if no node could have that label
     */
    public static Step label(String name, String value) {
        NameRules.requireName(name, "the name of a label");
        NameRules.requireText(value, "the value of a label");
        var unused = NodeMetadata.of(Map.of(name, value));
        if (name.contains("=") || !name.equals(name.strip()) || !value.equals(value.strip())) {
            throw new IllegalArgumentException(
                    "the label of a step must have no = in its name, and no blanks around name or value, was \"" + name
                            + "=" + value + "\"");
        }
        return new Step(false, Integer.MAX_VALUE, Map.entry(name, value));
    }

    /** The name and value of its label; empty for a number or a share. */
    public Optional<Map.Entry<String, String>> label() {
        return Optional.ofNullable(label);
    }

    /**
     * Reads what {@link #toString} writes: {@code 3} for three nodes, {@code 10%} for a share, {@code region=eu} for a label.
     *
     * @throws IllegalArgumentException if it is none of these
     */
    public static Step parse(String text) {
        String bare = text.strip();
        int equals = bare.indexOf('=');
        if (equals >= 0) {
            return label(
                    bare.substring(0, equals).strip(),
                    bare.substring(equals + 1).strip());
        }
        try {
            return bare.endsWith("%")
                    ? percent(Double.parseDouble(bare.substring(0, bare.length() - 1)))
                    : nodes(Integer.parseInt(bare));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "a step must be a number of nodes like 3 or a share like 10%, or a label like region=eu, was \""
                            + text + "\"",
                    e);
        }
    }

    /** Whether it is a share, and not a number of nodes or a label. */
    public boolean isPercent() {
        return isPercent;
    }

    /** How many of an audience of that size it is for. A label may be for all. */
    public long countOf(long audience) {
        return isPercent
                ? audience / MILLION * size + (audience % MILLION * size + MILLION - 1) / MILLION
                : Math.min(size, audience);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Step that
                && isPercent == that.isPercent
                && size == that.size
                && Objects.equals(label, that.label);
    }

    @Override
    public int hashCode() {
        return Objects.hash(isPercent, size, label);
    }

    /** For instance {@code 3}, {@code 10%} or {@code region=eu}. Rollouts are stored with this text, so it never changes. */
    @Override
    public String toString() {
        if (label != null) {
            return label.getKey() + "=" + label.getValue();
        }
        return isPercent
                ? BigDecimal.valueOf(size, 4).stripTrailingZeros().toPlainString() + "%"
                : Integer.toString(size);
    }
}
