package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.Ports;
import dev.confab.benchmarks.comparison.MemberProcess;
import dev.confab.benchmarks.comparison.Workspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;

/** The processes of one contender's cluster. Confined to the main thread. */
final class Cluster implements AutoCloseable {

    static final int VOTERS = 3;

    /** The interval of 100 puts a second. */
    static final int PACE_MILLIS = 10;

    private static final int KEYS = 1_000;
    private static final int LEADER_TRIES_MAX = 100;

    private final Workspace workspace;
    private final List<Path> classPath;
    private final Contender contender;
    private final List<String> addresses;
    private final List<String> moreArguments;
    private final List<MemberProcess> voters = new ArrayList<>();
    private final List<MemberProcess> followers = new ArrayList<>();
    private int keys;
    private int writerIndex;

    /** Above the numbers of the values that the members choose themselves. */
    private int nextValue = 1_000_000;

    /** The further arguments are empty, or the directory of the certificates. */
    Cluster(Bench bench, Contender contender, int voters, List<String> moreArguments) {
        this.workspace = bench.workspace();
        this.classPath = Objects.requireNonNull(bench.classPaths().get(contender));
        this.contender = contender;
        this.addresses = Ports.freeAddresses(voters);
        this.moreArguments = moreArguments;
    }

    Contender contender() {
        return contender;
    }

    List<Path> classPath() {
        return classPath;
    }

    /** Starts the voters, and waits until all are ready. Writes nothing. */
    void start() throws IOException, InterruptedException {
        for (String address : addresses) {
            voters.add(launch(address));
            if (contender.startsInTurn() && voters.size() == 1) {
                voters.get(0).ask("leader");
            }
        }
        askVoters("ready 0");
    }

    /** Starts the voters and writes 1,000 keys, which a member must have from now on to count as ready. */
    void startFilled() throws IOException, InterruptedException {
        start();
        leader().ask("fill");
        keys = KEYS;
    }

    /** Starts a follower, with the disk that an earlier one at that address has left. Returns its seconds from main to ready. */
    double join(String address, String... jvmOptions) throws IOException, InterruptedException {
        followers.add(launch(address, jvmOptions));
        return awaitReady(follower());
    }

    /** Replaces a voter by a new process with its disk. Returns its seconds from main to ready. */
    double restart(MemberProcess voter) throws IOException, InterruptedException {
        int index = voters.indexOf(voter);
        voter.kill();
        voters.set(index, launch(addresses.get(index)));
        return awaitReady(voters.get(index));
    }

    private double awaitReady(MemberProcess member) throws InterruptedException {
        return member.ask("ready " + keys)[0] / 1e9;
    }

    private MemberProcess launch(String address, String... jvmOptions) throws IOException {
        String directory = workspace.directory(address.replace(':', '-')).toString();
        List<String> arguments = new ArrayList<>(List.of(jvmOptions));
        arguments.addAll(List.of(contender.mainClass(), address, seeds(), directory));
        arguments.addAll(moreArguments);
        return workspace.start(classPath, arguments);
    }

    /** The addresses of the voters, with commas. */
    String seeds() {
        return String.join(",", addresses);
    }

    List<MemberProcess> voters() {
        return List.copyOf(voters);
    }

    List<MemberProcess> votersExcept(MemberProcess voter) {
        return voters.stream().filter(other -> !other.equals(voter)).toList();
    }

    /** The follower that joined last. */
    MemberProcess follower() {
        return followers.get(followers.size() - 1);
    }

    MemberProcess leader() throws InterruptedException {
        for (int tries = 0; tries < LEADER_TRIES_MAX; tries++) {
            for (MemberProcess voter : voters) {
                if (voter.ask("leader")[0] == 1) {
                    return voter;
                }
            }
            Thread.sleep(100);
        }
        throw new IllegalStateException("no leader");
    }

    /** Asks all voters at once, and returns the sum of the numbers in their answers. */
    long askVoters(String command) throws InterruptedException {
        voters.forEach(voter -> voter.send(command));
        long sum = 0;
        for (MemberProcess voter : voters) {
            sum += LongStream.of(voter.answer()).sum();
        }
        return sum;
    }

    /** Lets the two voters listen that {@link #propagate} does not write on. The leader is one of them. */
    void listen() throws InterruptedException {
        writerIndex = voters.indexOf(votersExcept(leader()).get(0));
        for (MemberProcess listener : votersExcept(voters.get(writerIndex))) {
            listener.ask("listen");
        }
    }

    /** Puts at a fixed interval. Returns for each put the nanoseconds from its call until the last other voter's listener had it. */
    long[] propagate(int count, int intervalMillis) throws InterruptedException {
        MemberProcess writer = voters.get(writerIndex);
        String values = nextValue + " " + count;
        nextValue += count;
        long[] called = writer.ask("paced " + values + " " + intervalMillis);
        long[] nanos = new long[count];
        for (MemberProcess listener : votersExcept(writer)) {
            long[] heard = listener.ask("heard " + values);
            Arrays.setAll(nanos, i -> Math.max(nanos[i], heard[i] - called[i]));
        }
        return nanos;
    }

    /** Waits until the follower's listener has had the last so many puts of {@link #propagate}. */
    void awaitFollower(int count) throws InterruptedException {
        follower().ask("heard " + (nextValue - count) + " " + count);
    }

    @Override
    public void close() {
        followers.forEach(MemberProcess::kill);
        voters.forEach(MemberProcess::kill);
    }
}
