package dev.confab.internal.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Address;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When a failed connection is a problem, in virtual time. */
final class ConnectionFailuresTest {

    private static final Address PEER = new Address("10.0.0.2", 7600);

    private long now = -5;
    private final ConnectionFailures failures = new ConnectionFailures(new Address("10.0.0.1", 7600), () -> now);

    @Test
    void shouldReportAPeerOnlyWhileItKeepsFailing() {
        repeat(Duration.ofSeconds(10), () -> failures.onInboundRefused("10.0.0.2", "expired"));
        assertThat(failures.ofPeers()).isEmpty();

        repeat(Duration.ofSeconds(5), () -> failures.onInboundRefused("10.0.0.2", "expired"));
        assertThat(failures.ofPeers()).containsExactly("connections from 10.0.0.2 keep failing: expired");

        now += ConnectionFailures.REPEAT_MAX.toNanos();
        assertThat(failures.ofPeers()).isEmpty();
    }

    @Test
    void shouldReportFailedHandshakesUntilThePeerIsReachedOrDown() {
        failures.onHandshakeFailed(PEER, "expired");
        assertThat(failures.ofThisNode()).isEmpty();

        repeat(Duration.ofSeconds(1), () -> failures.onHandshakeFailed(PEER, "expired"));
        assertThat(failures.ofThisNode()).containsExactly("expired");
        failures.onUnreachable(PEER, "nobody listens there");
        assertThat(failures.ofThisNode()).isEmpty();

        repeat(Duration.ofSeconds(1), () -> failures.onHandshakeFailed(PEER, "expired"));
        failures.onDialled(PEER);
        assertThat(failures.ofThisNode()).isEmpty();
    }

    @Test
    void shouldSayThatNobodyConnectsBack() {
        failures.onDialled(PEER);
        now += ConnectionFailures.CONNECT_BACK_MAX.toNanos();
        assertThat(failures.ofThisNode())
                .singleElement()
                .asString()
                .contains("connect back to it at 10.0.0.1:7600", "--url", "confab.client.url");

        failures.onInboundOpened(PEER);
        assertThat(failures.ofThisNode()).isEmpty();
    }

    @Test
    void shouldReportAnUnreachablePeerOrAWrongSecretOnlyWhileThatPeerIsConnected() {
        Runnable fail = () -> {
            failures.onUnreachable(PEER, "timed out");
            failures.onUnsealedDatagram(PEER);
        };
        repeat(ConnectionFailures.PEER_PATIENCE, fail);
        assertThat(failures.ofPeers()).isEmpty();

        failures.onInboundOpened(PEER);
        repeat(ConnectionFailures.PEER_PATIENCE, fail);
        assertThat(failures.ofPeers())
                .hasSize(2)
                .first()
                .asString()
                .contains("cannot connect back (timed out)", "firewall", "proxy or sidecar");

        failures.onInboundClosed(PEER);
        assertThat(failures.ofPeers()).isEmpty();
    }

    @Test
    void shouldRememberAndNameALimitedNumberOfPeers() {
        for (int i = 0; i < ConnectionFailures.REMEMBERED_MAX; i++) {
            failures.onHandshakeFailed(new Address("10.0.1." + i, 7600), "once");
        }
        repeat(Duration.ofSeconds(1), () -> failures.onHandshakeFailed(PEER, "one too many"));
        assertThat(failures.ofThisNode()).isEmpty();

        for (int i = 0; i < ConnectionFailures.REMEMBERED_MAX; i++) {
            failures.onHandshakeFailed(new Address("10.0.1." + i, 7600), "twice");
        }
        assertThat(failures.ofThisNode()).hasSize(ConnectionFailures.NAMED_MAX);
    }

    @Test
    void shouldCountAPeerAsUnreachedOnlyWhileDialsKeepFailing() {
        Runnable fail = () -> failures.onUnreachable(PEER, "timed out");
        repeat(ConnectionFailures.LINK_PATIENCE.minusSeconds(1), fail);
        assertThat(failures.unreached()).isEmpty();

        fail.run();
        assertThat(failures.unreached()).containsExactly(PEER);
        failures.onDialled(PEER);
        assertThat(failures.unreached()).isEmpty();

        repeat(ConnectionFailures.LINK_PATIENCE, fail);
        now += ConnectionFailures.REPEAT_MAX.toNanos();
        assertThat(failures.unreached()).isEmpty();
    }

    @Test
    void shouldHandOutARejectingAddressOnceAndNoneThatIsMerelyDown() {
        failures.onUnreachable(new Address("10.0.0.3", 7600), "nobody listens there");
        failures.onHandshakeFailed(PEER, "another authority");
        assertThat(failures.takeRejecting()).containsExactly(PEER);
        assertThat(failures.takeRejecting()).isEmpty();

        for (int i = 0; i <= ConnectionFailures.REMEMBERED_MAX; i++) {
            failures.onRejected(new Address("10.0.1." + i, 7600));
        }
        assertThat(failures.takeRejecting()).hasSize(ConnectionFailures.REMEMBERED_MAX);
    }

    private void repeat(Duration duration, Runnable failure) {
        for (int second = 0; second <= duration.toSeconds(); second++) {
            failure.run();
            now += Duration.ofSeconds(1).toNanos();
        }
    }
}
