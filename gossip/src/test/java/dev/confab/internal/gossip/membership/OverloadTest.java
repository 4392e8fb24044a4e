package dev.confab.internal.gossip.membership;

import static dev.confab.internal.gossip.membership.MembershipHarness.member;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.MembershipMessage.Probe;
import dev.confab.internal.gossip.membership.MembershipMessage.Sketch;
import dev.confab.internal.gossip.membership.MembershipMessage.Updates;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a node that is stepped late does less, and what it does as before. */
final class OverloadTest {

    private final MembershipHarness node = MembershipHarness.knowing("b", "c", "d", "e");
    private long incarnation = 1;

    @Test
    void shouldNotTakeOnePauseOrACpuLimitForAShortage() {
        node.live(5);

        node.sleep(10);
        IntStream.range(0, 100).forEach(step -> node.sleep(0.14));

        assertThat(node.membership.isOverloaded()).isFalse();
    }

    @Test
    void shouldNoticeATransportThatStaysBehind() {
        node.transportDelayNanos = 10_000_000_000L;
        node.sleep(10);
        node.live(0.1);
        assertThat(node.membership.isOverloaded())
                .as("one pause of both threads")
                .isFalse();

        node.live(0.5);

        assertThat(node.membership.isOverloaded()).isTrue();
    }

    @Test
    void shouldEndAShortageHalfAMinuteAfterTheLastLateStep() {
        starve();

        node.live(25);
        assertThat(node.membership.isOverloaded()).isTrue();
        node.live(6);
        assertThat(node.membership.isOverloaded()).isFalse();
    }

    @Test
    void shouldProbeNoMoreOftenAfterManyPauses() {
        starve();
        node.sleep(2);
        node.sent.clear();

        node.live(5);

        assertThat(node.sent(Probe.class, any -> true)).hasSizeBetween(1, 6);
    }

    @Test
    void shouldExpectLongRoundTripsOnlyDuringAShortage() {
        starve();
        assertThat(node.membership.roundTripNanos()).isGreaterThan(1_000_000_000L);

        node.live(60);
        assertThat(node.membership.roundTripNanos()).isZero();
    }

    @Test
    void shouldPassOnNewsLessOften() {
        starve();

        for (int i = 0; i < 16; i++) {
            node.tell("b", Update.of(member("c", ++incarnation)));
            node.live(0.2);
        }

        assertThat(node.sent(Updates.class, any -> true)).hasSizeBetween(1, 2 * MembershipOptions.NEWS_FANOUT);
    }

    @Test
    void shouldBatchASteadyTrickleOfNewsButNoSuspicion() {
        for (int i = 0; i < 100; i++) {
            if (i == 50) {
                node.sent.clear();
            }
            node.tell("b", Update.of(member("c", ++incarnation)));
            node.live(0.2);
        }
        assertThat(node.sent(Updates.class, any -> true)).hasSizeBetween(10, 10 * MembershipOptions.NEWS_FANOUT);
        node.sent.clear();

        suspectFor(0.2);

        assertThat(node.sent(Updates.class, any -> true)).isNotEmpty();
    }

    @Test
    void shouldCompareTablesRarelyButWithEachNewcomer() {
        starve();

        IntStream.range(0, 5).forEach(i -> probeWithTableOf(4));
        assertThat(node.sent(Sketch.class, any -> true)).hasSize(1);
        IntStream.range(0, 5).forEach(i -> probeWithTableOf(1));
        assertThat(node.sent(Sketch.class, any -> true)).hasSize(6);
    }

    @Test
    void shouldCompareTablesRarelyWhileAFewNewsAreOnTheirWay() {
        for (int second = 0; second < 60; second++) {
            node.tell("b", Update.of(member("c", ++incarnation)));
            probeWithTableOf(4);
            node.live(1);
        }

        assertThat(node.sent(Sketch.class, any -> true)).hasSize(2);
    }

    @Test
    void shouldWaitLongerForASuspectWhileAccusationsTurnOutWrong() {
        starve();
        hearWrongAccusationsFor(45);

        suspectFor(10);

        assertThat(node.state("e")).isEqualTo(MemberState.SUSPECT);
    }

    @Test
    void shouldNoticeACrashAsQuicklyAsEverIfOnlyOthersAreSlow() {
        hearWrongAccusationsFor(45);

        suspectFor(6.1);

        assertThat(node.state("e")).isEqualTo(MemberState.DEAD);
    }

    @Test
    void shouldNotBecomePatientAfterOnePauseAmongSlowNodes() {
        node.live(10);
        node.sleep(0.5);

        hearWrongAccusationsFor(20);

        assertThat(node.membership.roundTripNanos()).isZero();
    }

    @Test
    void shouldNotTakeRestartsForWrongAccusations() {
        starve();
        for (int second = 0; second < 45; second++) {
            node.tell("b", Update.suspicion(member("c", incarnation), PeerId.of("b")));
            incarnation += 1000;
            node.tell("b", Update.of(member("c", incarnation)));
            node.live(1);
        }

        suspectFor(6.1);

        assertThat(node.state("e")).isEqualTo(MemberState.DEAD);
    }

    private void starve() {
        node.live(10);
        IntStream.range(0, 40).forEach(step -> node.sleep(0.5));
        node.sent.clear();
    }

    private void hearWrongAccusationsFor(int seconds) {
        for (int i = 0; i < seconds; i++) {
            node.tell("b", Update.suspicion(member("c", incarnation), PeerId.of("b")));
            node.tell("b", Update.of(member("c", ++incarnation)));
            node.live(1);
        }
    }

    private void suspectFor(double seconds) {
        node.tell("b", Update.suspicion(member("e", 1), PeerId.of("b")));
        node.live(seconds, "e");
    }

    private void probeWithTableOf(int members) {
        node.receive("b", new Probe(1, ProbePayload.NONE, new TableDigest(members, 1), List.of()));
    }
}
