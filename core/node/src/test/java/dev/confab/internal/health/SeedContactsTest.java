package dev.confab.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.membership.NodeMetadata;
import dev.confab.internal.gossip.membership.ProbePayload;
import dev.confab.internal.gossip.membership.Seed;
import dev.confab.internal.gossip.transport.ConnectionState;
import dev.confab.internal.gossip.transport.OutboundConnectionEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A node with the seeds {@code b} and {@code c}. */
final class SeedContactsTest {

    private static final Address B = new Address("10.0.0.2", 7600);
    private static final Address C = new Address("10.0.0.3", 7600);

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5); // it overflows on the way
    private final SeedContacts contacts = new SeedContacts(
            List.of(Seed.parse("10.0.0.2:7600"), Seed.parse("c=10.0.0.3:7600")), List.of(), nanos::get);

    @Test
    void shouldNameASeedThatNeverAnsweredUntilItDoes() {
        contacts.onConnection(event(B, ConnectionState.CONNECTED, null, false));
        contacts.onConnection(event(C, ConnectionState.RECONNECTING, "unknown host", false));
        assertThat(contacts.problem(List.of())).isEmpty();

        pass(SeedContacts.PATIENCE);
        assertThat(contacts.problem(List.of()))
                .hasValueSatisfying(problem -> assertThat(problem)
                        .contains("c=10.0.0.3:7600 (unknown host)")
                        .contains("correct seeds(...)")
                        .doesNotContain("10.0.0.2"));

        contacts.onConnection(event(C, ConnectionState.CONNECTED, null, false));
        contacts.onConnection(event(C, ConnectionState.RECONNECTING, "lost", false));
        assertThat(contacts.problem(List.of())).isEmpty();
    }

    /** Proves that a seed which dials this node, or answers by datagrams only, is no problem, also where it has moved. */
    @Test
    void shouldNotNameASeedThatWasHeardInAnotherWay() {
        pass(SeedContacts.PATIENCE);

        assertThat(contacts.problem(List.of(heard("b", B), heard("c", new Address("10.0.0.9", 7600)))))
                .isEmpty();
        assertThat(contacts.problem(List.of(heard("b", B)))).isPresent();
        assertThat(contacts.problem(List.of(heard("b", B), toldOf("c", C, MemberState.DEAD))))
                .isPresent();
        assertThat(contacts.problem(List.of(heard("b", B), toldOf("c", C, MemberState.ALIVE))))
                .isEmpty();
    }

    @Test
    void shouldKnowThatNobodyIsThereWhenAllHaveRefusedForAWhile() {
        contacts.onConnection(event(B, ConnectionState.RECONNECTING, "refused", true));
        pass(Duration.ofSeconds(1));
        assertThat(contacts.isNobodyThere(Duration.ofSeconds(1))).isFalse();

        contacts.onConnection(event(C, ConnectionState.RECONNECTING, "refused", true));
        assertThat(contacts.isNobodyThere(Duration.ofSeconds(1))).isFalse();
        pass(Duration.ofSeconds(1));
        assertThat(contacts.isNobodyThere(Duration.ofSeconds(1))).isTrue();

        contacts.onConnection(event(B, ConnectionState.CONNECTED, null, false));
        assertThat(contacts.isNobodyThere(Duration.ofSeconds(1))).isFalse();
    }

    @Test
    void shouldNotCallAnOnlyNodeLonely() {
        assertThat(new SeedContacts(List.of(), List.of(), nanos::get).isNobodyThere(Duration.ZERO))
                .isFalse();
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private static OutboundConnectionEvent event(
            Address to, ConnectionState state, String reason, boolean isNobodyThere) {
        return new OutboundConnectionEvent(to, null, state, reason, isNobodyThere);
    }

    private static MemberView toldOf(String name, Address address, MemberState state) {
        return new MemberView(new Member(PeerId.of(name), address, 1, state, NodeMetadata.NONE), null, 0, 0);
    }

    private static MemberView heard(String name, Address address) {
        return new MemberView(new Member(PeerId.of(name), address, 1), new ProbePayload(Head.EMPTY, true), 1, 0);
    }
}
