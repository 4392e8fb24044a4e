package dev.confab.internal.rollout;

import java.util.ArrayList;
import java.util.List;

/**
 * What one kind of request, such as the failed ones, is compared with: its share in the whole time before a trial, and in each recent part with
 * an outage that goes on. A service that has just begun to fail needs its fix. Immutable.
 */
final class EarlierShares {

    private final List<Share> shares = new ArrayList<>();

    /** @param recent the shares of the last 1 to 60 s, the shortest first */
    EarlierShares(Share whole, List<Share> recent) {
        shares.add(whole);
        for (int i = 0; i < recent.size(); i++) {
            Share part = recent.get(i);
            boolean hasEased = recent.subList(0, i).stream()
                    .anyMatch(end -> part.minus(end).isClearlyAbove(end));
            if (part.isClearlyAbove(whole.minus(part)) && !hasEased) {
                shares.add(part);
            }
        }
    }

    Share whole() {
        return shares.get(0);
    }

    /** For a doubt. What looks like an outage that goes on may be one pause of the collector, which must not excuse a whole trial. */
    EarlierShares withoutOutages() {
        return new EarlierShares(whole(), List.of());
    }

    double highest() {
        double highest = 0;
        for (Share share : shares) {
            highest = Math.max(highest, share.value());
        }
        return highest;
    }

    /** Whether that share is higher than all of these, by more than that rise. */
    boolean isExceeded(Share since, double rise) {
        return since.value() - highest() > rise;
    }

    /** As {@link #isExceeded}, and chance does not explain it. Failures come in bursts, so a few prove nothing, however clean the time before was. */
    boolean isClearlyExceeded(Share since, double rise) {
        return since.hits() >= RequestJudge.REQUESTS_MIN
                && isExceeded(since, rise)
                && shares.stream().allMatch(since::isClearlyAbove);
    }
}
