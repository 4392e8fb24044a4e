package dev.confab.internal.state.rollout;

import java.util.List;

/**
 * Who of an audience has the candidates. With this each node and each request decides alone, and all alike. Immutable.
 *
 * @param threshold those whose {@linkplain AudienceHash position} is below it
 * @param admittedVoters voters that have them, whatever their position
 * @param excludedVoters voters that do not, whatever their position
 * @param nodes how many nodes that made when the leader chose it; 0 for requests
 */
public record Admission(long threshold, List<String> admittedVoters, List<String> excludedVoters, int nodes) {

    public static final Admission NOBODY = ofShare(0);

    public Admission {
        if (threshold < 0 || threshold > AudienceHash.POSITIONS) {
            throw new IllegalArgumentException(
                    "a threshold must be 0 to " + AudienceHash.POSITIONS + ", was " + threshold);
        }
        admittedVoters = admittedVoters.stream().distinct().sorted().toList();
        excludedVoters = excludedVoters.stream().distinct().sorted().toList();
    }

    static Admission ofShare(long threshold) {
        return new Admission(threshold, List.of(), List.of(), 0);
    }

    public boolean includes(String node, long position) {
        return admittedVoters.contains(node) || (position < threshold && !excludedVoters.contains(node));
    }
}
