package dev.confab.internal.statuspage;

import dev.confab.internal.gossip.membership.Member;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets the new pods of a release become ready one after the other. With the {@code maxSurge} that a founding needs, Kubernetes would stop
 * all voters at once, and the cluster would end if they cannot hand over, as when terminating pods lose their network. Thread-safe.
 */
final class ReleasePacing {

    /** Enough to replace a voter that stopped without a word. */
    static final Duration SPACING = Duration.ofSeconds(20);

    /** Kubernetes replaces more old pods than this several at a time by default, and pacing them would take long. */
    static final int OLD_PODS_MAX = 4;

    /** The Deployment, the hash of its template and a random suffix, in the alphabet that Kubernetes uses for these. */
    private static final Pattern POD_NAME = Pattern.compile("((.+)-[b-df4-9]{5,10})-[b-df-hj-np-tv-xz24-9]{5}");

    private @Nullable Long turnNanos;

    /** An incarnation is the time of the start in milliseconds. Clocks that differ only change the spacing. */
    private record Pod(String deployment, String replicaSet, Member member) {

        static final Comparator<Pod> BY_START =
                Comparator.comparingLong((Pod pod) -> pod.member.incarnation()).thenComparing(pod -> pod.member.id());

        static Optional<Pod> of(Member member) {
            return Optional.of(POD_NAME.matcher(member.id().name()))
                    .filter(Matcher::matches)
                    .map(name -> new Pod(name.group(2), name.group(1), member));
        }
    }

    /** The first call, when the pod is otherwise ready, decides how long it waits. */
    synchronized boolean isOwnTurn(Member self, Supplier<Stream<Member>> peers, long nowNanos) {
        if (turnNanos == null) {
            turnNanos = nowNanos
                    + TimeUnit.MILLISECONDS.toNanos(Pod.of(self)
                            .map(own -> delayMillis(own, peers.get()))
                            .orElse(0L));
        }
        return nowNanos - turnNanos >= 0;
    }

    private static long delayMillis(Pod own, Stream<Member> peers) {
        List<Pod> ofDeployment = peers.filter(peer -> !peer.state().isGone())
                .flatMap(peer -> Pod.of(peer).stream())
                .filter(pod -> pod.deployment().equals(own.deployment()) && Pod.BY_START.compare(pod, own) < 0)
                .sorted(Pod.BY_START.reversed())
                .toList();
        List<Pod> ahead = ofDeployment.stream()
                .filter(pod -> pod.replicaSet().equals(own.replicaSet()))
                .toList();
        int old = ofDeployment.size() - ahead.size();
        if (old > OLD_PODS_MAX) {
            return 0;
        }
        long delay = 0;
        for (int places = 1; places < old && places <= ahead.size(); places++) {
            long headStart =
                    own.member().incarnation() - ahead.get(places - 1).member().incarnation();
            delay = Math.max(delay, places * SPACING.toMillis() - headStart);
        }
        return delay;
    }
}
