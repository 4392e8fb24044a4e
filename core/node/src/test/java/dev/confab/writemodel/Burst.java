package dev.confab.writemodel;

import static dev.confab.testing.TestCluster.PATIENCE;

import dev.confab.Confab;
import dev.confab.rollout.RolloutPhase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One node's calls, hardly any of them joined, with a fault among them. Another node writes before them, and a little during them. Used once.
 */
final class Burst {

    private static final int CALLS = 25;
    private static final int EARLIER_CALLS = 10;
    private static final int CONCURRENT_CALLS_MAX = 4;

    /** Twice a write's deadline, so that a future fails by itself first. */
    private static final Duration WAIT = PATIENCE.multipliedBy(2);

    private final Nodes nodes;
    private final Model model;
    private final Random random;
    private final Plan plan;
    private final int leader;
    private final int writer;
    private final Confab other;
    private final List<Call> calls = new ArrayList<>();
    private final List<Call> concurrent = new ArrayList<>();
    private final List<Object> report = new ArrayList<>();

    /** Most calls go here, so that they meet. */
    private final Space focus;

    /** @param lags whether the writer is the follower, and hears nothing from before the other node's writes until late in the burst */
    record Plan(int number, Fault fault, boolean lags) {}

    Burst(Nodes nodes, Model model, Random random, Plan plan) {
        this.nodes = nodes;
        this.model = model;
        this.random = random;
        this.plan = plan;
        this.focus = pick(List.of(Space.PLAIN, Space.SEALED));
        this.leader = nodes.leader();
        this.writer = plan.lags() ? Nodes.FOLLOWER : pick(List.of(leader, (leader + 1) % Nodes.VOTERS, Nodes.FOLLOWER));
        this.other = nodes.get((leader + 2) % Nodes.VOTERS);
    }

    void run() throws IOException, InterruptedException {
        prepare();
        callAll();
        long deadlineNanos = System.nanoTime() + WAIT.toNanos();
        for (Call call : Stream.concat(calls.stream(), concurrent.stream()).toList()) {
            call.await(deadlineNanos);
        }
        nodes.restartClosed();
        nodes.syncAll();
        new Replay(model, other, plan.fault().mayInterrupt()).check(calls, concurrent);
        FinalState.check(other, model);
        FinalState.check(nodes.get(writer), model);
        pauseRollouts();
    }

    /** A writer that has not heard of a new schema may be overtaken. So it hears of it first, unless its first call replaces the schema. */
    private void prepare() throws InterruptedException {
        writeOnOther(pick(Ways.OF_SCHEMAS), focus);
        nodes.syncAll();
        if (plan.lags()) {
            nodes.relays.hold(writer);
            report.add("node-" + writer + " is held back");
        }
        for (int i = 0; i < EARLIER_CALLS; i++) {
            Way way = pick(Ways.OF_CONTENT);
            writeOnOther(way, spaceFor(way));
        }
        if (random.nextInt(3) == 0) {
            writeOnOther(pick(Ways.OF_SCHEMAS), focus);
            calls.add(call(nodes.get(writer), Ways.REPLACE_SCHEMA, focus));
        }
    }

    private void callAll() throws IOException, InterruptedException {
        int faultAt = random.nextInt(CALLS);
        int releaseAt = plan.lags() ? CALLS / 2 + random.nextInt(CALLS / 2) : -1;
        for (int i = 0; i < CALLS; i++) {
            Way way = pick(Ways.ALL);
            calls.add(call(nodes.get(writer), way, spaceFor(way)));
            if (random.nextInt(8) == 0 && concurrent.size() < CONCURRENT_CALLS_MAX) {
                concurrent.add(call(other, Ways.PUT_BUSY_KEY, focus));
            }
            if (i == faultAt) {
                report.add("fault: " + plan.fault());
                plan.fault().strike(nodes, writer, leader);
            }
            if (i == releaseAt) {
                report.add("node-" + writer + " is released");
                nodes.relays.release();
            } else if (i > releaseAt && random.nextInt(8) == 0) {
                pick(calls).await(System.nanoTime() + WAIT.toNanos());
            }
        }
    }

    /** The leader would pause a rollout that has run for 30 s without a node to take it, at a time that the model cannot know. */
    private void pauseRollouts() throws InterruptedException {
        for (Space space : Ways.PAUSE.spaces()) {
            if (model.newest(space)
                    .openRollout()
                    .filter(open -> open.phase() == RolloutPhase.RUNNING)
                    .isPresent()) {
                writeOnOther(Ways.PAUSE, space);
            }
        }
    }

    private void writeOnOther(Way way, Space space) throws InterruptedException {
        Call call = call(other, way, space);
        call.await(System.nanoTime() + WAIT.toNanos());
        other.sync().join();
        new Replay(model, other, false).check(List.of(call), List.of());
    }

    private Call call(Confab node, Way way, Space space) {
        Draw draw = new Draw(new Random(random.nextLong()), model, other, space);
        Call call = new Call("call-" + plan.number() + "." + report.size(), node, way, draw);
        report.add(call);
        return call;
    }

    private Space spaceFor(Way way) {
        return way.spaces().contains(focus) && random.nextInt(4) > 0 ? focus : pick(way.spaces());
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Each call with its arguments, the revision that its node had, and its result. */
    @Override
    public String toString() {
        return report.stream()
                .map(Object::toString)
                .collect(Collectors.joining(
                        "\n  ", plan + ", writer node-" + writer + ", leader node-" + leader + "\n  ", ""));
    }
}
