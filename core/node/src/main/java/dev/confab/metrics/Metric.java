package dev.confab.metrics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/**
 * A metric of one node. Its values are read when they are asked for.
 *
 * @param name as Prometheus shows it, with the unit at its end
 * @param samples one for each combination of labels; of a {@link Type#SUMMARY} the count and the sum
 */
record Metric(String name, Type type, String help, List<Sample> samples) {

    /** What the values of a metric are. */
    enum Type {
        GAUGE,
        /** Grows from 0 since the start of the node. */
        COUNTER,
        /** How many times something was done, and how many seconds it took together. */
        SUMMARY
    }

    /** A value that can be read at any time, also of a closed node. */
    record Sample(Map<String, String> labels, DoubleSupplier reader) {

        double value() {
            return reader.getAsDouble();
        }
    }

    /** What the values are counted in; absent for numbers of things that the name says. */
    Optional<String> unit() {
        return Stream.of("seconds", "bytes", "revisions")
                .filter(unit -> name.endsWith("_" + unit))
                .findFirst();
    }
}
