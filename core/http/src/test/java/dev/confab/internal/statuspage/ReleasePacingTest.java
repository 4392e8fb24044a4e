package dev.confab.internal.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReleasePacingTest {

    private static final String NEW = "checkout-9c6554448";

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "started together,      checkout-85b4bc89b5, 3,  0, 0 20 40",
        "started in turn,       checkout-85b4bc89b5, 3, 15, 0 5 10",
        "started slowly,        checkout-85b4bc89b5, 3, 30, 0 0 0",
        "two old pods,          checkout-85b4bc89b5, 2,  0, 0 20 20",
        "at the limit,          checkout-85b4bc89b5, 4,  0, 0 20 40",
        "a large deployment,    checkout-85b4bc89b5, 5,  0, 0 0 0",
        "scaling up,            checkout-9c6554448,  3,  0, 0 0 0",
        "another application,   billing-85b4bc89b5,  3,  0, 0 0 0",
        "the first start,       checkout-85b4bc89b5, 0,  0, 0 0 0"
    })
    void shouldSpaceOnlyPodsThatReplaceASmallDeployment(
            String situation, String running, int count, int apartSeconds, String delays) {
        List<Member> started = IntStream.range(0, 3)
                .mapToObj(i -> pod(NEW + "-d9vw" + (4 + i), 1_000 + i * apartSeconds))
                .toList();
        List<Member> all = Stream.concat(
                        IntStream.range(0, count).mapToObj(i -> pod(running + "-khj6" + (4 + i), 0)), started.stream())
                .toList();

        assertThat(started.stream().map(pod -> secondsUntilReady(pod, all)).collect(Collectors.joining(" ")))
                .as(situation)
                .isEqualTo(delays);
    }

    private static String secondsUntilReady(Member pod, List<Member> all) {
        ReleasePacing pacing = new ReleasePacing();
        return Integer.toString(IntStream.range(0, 100)
                .filter(second -> pacing.isOwnTurn(pod, all::stream, TimeUnit.SECONDS.toNanos(second)))
                .findFirst()
                .orElseThrow());
    }

    private static Member pod(String name, int startSeconds) {
        return new Member(PeerId.of(name), new Address(name, 7600), startSeconds * 1_000L);
    }
}
