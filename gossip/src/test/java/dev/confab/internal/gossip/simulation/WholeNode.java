package dev.confab.internal.gossip.simulation;

import dev.confab.gossip.PeerChange;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.GossipListener;
import dev.confab.internal.gossip.NodeLoop;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.gossip.Stepper;
import dev.confab.internal.gossip.membership.FormationOutcome;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.PeerIdentity;
import dev.confab.internal.gossip.wire.SupportedRules;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** One node of a {@link WholeFleet}: all of gossip as it runs in production, over a log that is simulated. */
final class WholeNode implements GossipListener, NodeLoop {

    final int number;
    final SimulatedLog log = new SimulatedLog();
    final SimulatedTransport transport;
    final Gossip gossip;
    final Processor processor;
    private final WholeFleet fleet;
    boolean isDown;
    long runsSince;
    long clockOffset;
    long clockPpm;
    long wallStepNanos;
    private long sleptNanos;
    private long sleepBegin;
    private long sleepNanos;
    Stepper stepper;
    long steps;

    WholeNode(
            WholeFleet fleet,
            int number,
            Function<Hello, SimulatedTransport> transports,
            Function<WholeNode, Gossip> together) {
        this.fleet = fleet;
        this.number = number;
        this.processor = new Processor(fleet.network());
        this.runsSince = fleet.network().now();
        this.transport = transports.apply(
                new Hello("simulated", nameOf(number), addressOf(number), 1, PeerIdentity.NONE, SupportedRules.FIRST));
        this.gossip = together.apply(this);
    }

    /** Its clock is set by now. */
    void open() {
        stepper = new Stepper(
                List.of(gossip, new Count()), () -> clock(fleet.network().now()), error -> {
                    throw error;
                });
        gossip.open();
    }

    @Override
    public void execute(Runnable task) {
        task.run();
        stepper.turn(true);
    }

    @Override
    public void executeFor(Steppable part, Runnable task) {
        task.run();
        stepper.reschedule(part);
    }

    /** How often the node is stepped. */
    private final class Count implements Steppable {

        @Override
        public void onTick() {
            steps++;
            processor.spend(Processor.STEP_NANOS);
        }

        @Override
        public long nanosUntilDue() {
            return NEVER;
        }
    }

    /** What its clock shows. */
    long clock(long now) {
        return uninterrupted(now) - sleptNanos - Math.max(0, Math.min(now - sleepBegin, sleepNanos));
    }

    long wallMillis(long now) {
        return Math.floorDiv(uninterrupted(now) + wallStepNanos, Network.MILLI);
    }

    /** Stops the monotonic clock for that time. The last sleep must be over. */
    void sleep(long now, long nanos) {
        sleptNanos += sleepNanos;
        sleepBegin = now;
        sleepNanos = nanos;
    }

    private long uninterrupted(long now) {
        return clockOffset + now + Math.floorDiv(now, 1_000_000L) * clockPpm;
    }

    static PeerId nameOf(int number) {
        return PeerId.of("node-" + number);
    }

    static Address addressOf(int number) {
        return new Address("node-" + number, 7600);
    }

    static int numberOf(Address address) {
        return Integer.parseInt(address.host().substring("node-".length()));
    }

    @Override
    public void onFormation(FormationOutcome outcome) {}

    @Override
    public Optional<PeerId> leader() {
        return Optional.of(nameOf(0));
    }

    @Override
    public boolean isVoter() {
        return number < WholeFleet.SEEDS;
    }

    @Override
    public void onPeer(PeerChange change, Member peer) {
        if (change == PeerChange.FAILED) {
            fleet.heldForDead(numberOf(peer.address()));
        }
    }

    @Override
    public void onHeard(Hello from, Head head) {}

    @Override
    public void onClash(PeerId peer, Head theirs, Head ours) {
        throw new AssertionError(number + ": nobody contradicts here, but " + peer + ": " + theirs + " and " + ours);
    }

    @Override
    public void onTwin(Hello earlier) {
        throw new AssertionError("no two nodes have one name here, but " + earlier);
    }

    @Override
    public void onRefused(Address by, String reason) {
        throw new AssertionError(number + ": nobody is refused here, but by " + by + ": " + reason);
    }
}
