package dev.confab.internal.state.rollout;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Who of an audience has the candidates. With this each node and each request decides alone, and all alike. Immutable.
 *
 * @param threshold those whose {@linkplain AudienceHash position} is below it
 * @param admitted nodes that have them, whatever their position
 * @param excluded nodes that do not, whatever their position
 * @param nodes how many nodes that made when the leader chose it; 0 for requests
 */
public record Admission(long threshold, List<String> admitted, List<String> excluded, int nodes) {

    public static final Admission NOBODY = ofShare(0);

    public Admission {
        if (threshold < 0 || threshold > AudienceHash.POSITIONS) {
            throw new IllegalArgumentException(
                    "a threshold must be 0 to " + AudienceHash.POSITIONS + ", was " + threshold);
        }
        admitted = admitted.stream().distinct().sorted().toList();
        excluded = excluded.stream().distinct().sorted().toList();
    }

    static Admission ofShare(long threshold) {
        return new Admission(threshold, List.of(), List.of(), 0);
    }

    public boolean includes(String node, long position) {
        return isListed(node, admitted) || (position < threshold && !isListed(node, excluded));
    }

    /** Returns it without that node, which it includes. */
    public Admission without(String node) {
        return new Admission(
                threshold,
                admitted.stream().filter(name -> !name.equals(node)).toList(),
                Stream.concat(excluded.stream(), Stream.of(node)).toList(),
                Math.max(0, nodes - 1));
    }

    private static boolean isListed(String node, List<String> sorted) {
        return Collections.binarySearch(sorted, node) >= 0;
    }
}
