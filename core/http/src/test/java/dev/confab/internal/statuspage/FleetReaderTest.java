package dev.confab.internal.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MemberView;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FleetReaderTest {

    @Test
    void shouldNameTheTwentyNodesThatFellSilentLast() {
        List<MemberView> silent =
                IntStream.range(100, 200).mapToObj(FleetReaderTest::deadSince).toList();

        assertThat(FleetReader.latest(silent, 200)).isEqualTo(silent.subList(80, 100));
    }

    private static MemberView deadSince(int nanos) {
        Member member = new Member(PeerId.of("job-" + nanos), new Address("host", nanos), 1);
        return new MemberView(member.as(MemberState.DEAD), null, 0, nanos);
    }
}
