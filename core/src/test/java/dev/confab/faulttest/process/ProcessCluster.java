package dev.confab.faulttest.process;

import dev.confab.faulttest.client.Workload;
import dev.confab.faulttest.environment.Environment;
import dev.confab.faulttest.environment.MountedDisks;
import dev.confab.faulttest.environment.NetworkNamespaces;
import dev.confab.faulttest.environment.Preload;
import dev.confab.faulttest.history.HistoryRecorder;
import dev.confab.faulttest.history.NodeRun;
import dev.confab.faulttest.history.PreviousRounds;
import dev.confab.fixtures.FreePorts;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Nodes in JVMs of their own, the first of which vote, and what faults do to them. Confined to the round's thread. */
public final class ProcessCluster implements AutoCloseable {

    /** How long a JVM may take until it serves. */
    static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("startSeconds", 90));

    private final Path home;
    private final List<String> addresses;
    private final ClusterLayout layout;
    private final Operator operator;
    private final Environment environment;
    private final List<String> security;
    private final List<NodeProcess> running = new ArrayList<>();
    private final Map<String, Integer> lives = new HashMap<>();
    private HistoryRecorder recorder = new HistoryRecorder();
    private @Nullable String work;
    private final List<Integer> unplugged = new ArrayList<>();
    private int idBlocks;
    private PreviousRounds previousRounds = PreviousRounds.FOUNDED;
    private final List<String> unswept = new ArrayList<>();
    private int victim = -1;

    private ProcessCluster(Path home, List<String> addresses, ClusterLayout layout, Environment environment) {
        this.home = home;
        this.addresses = addresses;
        this.layout = layout;
        this.environment = environment;
        this.operator = new Operator(this, layout.voters());
        this.security = Security.IS_ON ? Security.create(home) : List.of();
        addresses.forEach(any -> running.add(null));
    }

    /** Starts that many, which all vote, on fresh directories and waits until all are ready. */
    public static ProcessCluster start(Path home, int voters, Environment environment) {
        return start(home, ClusterLayout.of(voters, voters), environment);
    }

    /** As {@link #start(Path, int, Environment)}, where only the first ones vote. */
    public static ProcessCluster start(Path home, ClusterLayout layout, Environment environment) {
        ProcessCluster cluster = prepare(home, layout, environment);
        for (int i = 0; i < layout.nodes(); i++) {
            cluster.launch(i);
        }
        for (int i = 0; i < layout.nodes(); i++) {
            cluster.require("node " + i + " must get ready", cluster.awaitReady(i));
        }
        if (Security.IS_ON) {
            String revision = cluster.require(
                    "grants must be enforced", cluster.process(0).ask("enforce", PATIENCE));
            cluster.previousRounds = new PreviousRounds(Long.parseLong(revision), List.of(), Map.of());
        }
        return cluster;
    }

    /** Returns what follows the answer's {@code ok}; closes the cluster and throws if it has none. */
    private String require(String expectation, String answer) {
        if (!answer.startsWith("ok")) {
            close();
            throw new IllegalStateException(expectation + ", said: " + answer);
        }
        return answer.substring(2).strip();
    }

    /** Starts none yet. */
    public static ProcessCluster prepare(Path home, ClusterLayout layout, Environment environment) {
        environment.renew();
        List<String> addresses = environment
                .network()
                .map(network -> network.addresses(7600))
                .orElseGet(() -> FreePorts.addresses(layout.nodes()));
        try {
            Files.createDirectories(home);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ProcessCluster(home, addresses, layout, environment);
    }

    public int size() {
        return addresses.size();
    }

    /** Who looks after the seats. */
    public Operator operator() {
        return operator;
    }

    public NetworkNamespaces network() {
        return environment.network().orElseThrow();
    }

    public Preload preload() {
        return environment.preload().orElseThrow();
    }

    public MountedDisks disks() {
        return environment.disks().orElseThrow();
    }

    /** The disks of those take no more writes until they are mounted anew. */
    public void failing(List<Integer> numbers) {
        unplugged.addAll(numbers);
    }

    /** Kills those whose disks failed, and mounts the disks anew. */
    public void replug() {
        kill(unplugged.stream().filter(this::isRunning).toList());
        unplugged.forEach(disks()::repair);
        unplugged.clear();
    }

    /** What that node holds of what can leak; empty where it does not say. */
    public Optional<ResourceCounts> counts(int number) {
        return Optional.of(process(number).ask("counts", Duration.ofSeconds(5)))
                .filter(answer -> answer.startsWith("ok\t"))
                .map(answer -> ResourceCounts.parse(answer.substring(3)));
    }

    /** Returns the number below a million that nobody else counts through: writes of one cluster all have their own. */
    public long newIds() {
        return 1_000_000L * ++idBlocks;
    }

    /** What the rounds so far leave to the next. */
    public PreviousRounds previousRounds() {
        return previousRounds;
    }

    /** A round is over; its keys are to be swept by one that follows. */
    public void leave(PreviousRounds newPreviousRounds, String prefix) {
        previousRounds = newPreviousRounds;
        unswept.add(prefix);
    }

    /** The prefixes of rounds whose keys are still there. */
    public List<String> unswept() {
        return List.copyOf(unswept);
    }

    public void swept(String prefix) {
        unswept.remove(prefix);
    }

    /** From now on what children tell goes there, and those that start are told to work like that. */
    public void begin(HistoryRecorder newRecorder, @Nullable String newWork) {
        recorder = newRecorder;
        work = newWork;
    }

    /**
     * The one node of this cluster whose disk may be damaged: more than a minority of damaged disks is beyond any promise,
     * also when they are damaged one after the other and nobody replaces the voters that are gone.
     */
    public int victim(Random random) {
        if (victim < 0) {
            victim = random.nextInt(size());
        }
        return victim;
    }

    public boolean isVictim(int number) {
        return number == victim;
    }

    /** Deletes all that a node that is down has on disk. */
    public void wipe(int number) {
        try {
            TestCluster.delete(directory(number));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path directory(int number) {
        return environment.disks().map(disks -> disks.at(number)).orElse(home).resolve("node-" + number);
    }

    public Path home() {
        return home;
    }

    /** Starts the node, for the first time or again, and waits until it has a word to say; returns it. */
    public String start(int number) {
        launch(number);
        return awaitReady(number);
    }

    /** Starts the node without waiting. */
    public void launch(int number) {
        running.set(number, process(number, addresses.get(number)));
    }

    /** Waits until a launched node serves and works; returns its last word. */
    public String awaitReady(int number) {
        NodeProcess process = running.get(number);
        String first = process.next(PATIENCE);
        if (!first.startsWith("started")) {
            process.kill();
            process.awaitDeath();
            running.set(number, null);
            return first;
        }
        String ready = process.ask("ready " + PATIENCE.toSeconds(), PATIENCE.plusSeconds(5));
        if (ready.startsWith("ok") && work != null) {
            return work(number);
        }
        return ready;
    }

    /** Tells the node to work as the round wants it. */
    public String work(int number) {
        NodeProcess process = running.get(number);
        String[] words = java.util.Objects.requireNonNull(work, "no work").split(" ");
        long seed = Long.parseLong(words[1]) * 31 + number;
        long firstId = newIds();
        StringBuilder line = new StringBuilder("work %s %d %s %d".formatted(words[0], seed, words[2], firstId));
        for (String namespace : Workload.namespaces(words[0])) {
            long told = recorder.toldTo(process.life().node(), namespace);
            line.append(" ").append(namespace).append("=").append(told);
        }
        return process.ask(line.toString(), PATIENCE);
    }

    private NodeProcess process(int number, String listen) {
        Path directory = directory(number);
        String name = "node-" + number;
        int life = lives.merge(name, 1, Integer::sum);
        List<String> command = new ArrayList<>();
        Map<String, String> variables = new HashMap<>();
        environment.network().ifPresent(network -> command.addAll(network.inside(number)));
        environment.preload().ifPresent(preload -> variables.putAll(preload.environment(number, directory)));
        command.addAll(
                layout.launchers().get(number % layout.launchers().size()).command(security));
        command.addAll(List.of(
                name,
                listen,
                String.join(",", addresses.subList(0, layout.voters())),
                directory.toString(),
                Long.toString(layout.patience().toMillis())));
        if (environment.hasLinks()) {
            command.add("links");
        }
        return NodeProcess.start(
                new NodeRun(name, life),
                command,
                variables,
                home.resolve(name + ".log"),
                (who, line) -> recorder.accept(who, line));
    }

    /** Starts a second process on the directory of a node that runs, and returns its first word. */
    public String startTwin(int number) {
        String elsewhere = addresses.get(number).replaceAll(":\\d+$", ":0"); // else the port refuses, not the directory
        NodeProcess twin = process(number, elsewhere);
        String word = twin.next(PATIENCE);
        twin.kill();
        twin.awaitDeath();
        return word;
    }

    public NodeProcess process(int number) {
        return java.util.Objects.requireNonNull(running.get(number), "node " + number + " is not there");
    }

    public boolean isRunning(int number) {
        NodeProcess process = running.get(number);
        return process != null && process.isAlive();
    }

    public List<Integer> alive() {
        return Stream.iterate(0, i -> i + 1)
                .limit(size())
                .filter(this::isRunning)
                .toList();
    }

    /** Sends SIGCONT to all that are stopped. */
    public void wake() {
        alive().stream().map(this::process).filter(NodeProcess::isStopped).forEach(NodeProcess::proceed);
    }

    /** All hear all again, where the cluster has a network of its own. */
    public void healNetwork() {
        environment.network().ifPresent(NetworkNamespaces::heal);
    }

    /** Kills them all at once, then waits for the deaths. */
    public void kill(List<Integer> numbers) {
        numbers.forEach(number -> process(number).kill());
        for (int number : numbers) {
            process(number).awaitDeath();
            running.set(number, null);
        }
    }

    /** Closes the node as an application would. */
    public String close(int number) {
        String answer = process(number).ask("close", Duration.ofSeconds(10));
        process(number).awaitDeath();
        running.set(number, null);
        return answer;
    }

    /** Who leads by the word of one that is alive and not stopped; any node where nobody knows. */
    public int leaderOr(Random random) {
        return alive().stream()
                .filter(number -> !process(number).isStopped())
                .flatMap(number -> leaderSeenBy(number).stream())
                .findFirst()
                .orElse(random.nextInt(size()));
    }

    /** Who leads by that node's word. */
    public Optional<Integer> leaderSeenBy(int number) {
        return Optional.of(process(number).ask("status", Duration.ofSeconds(2)))
                .filter(answer -> answer.startsWith("ok\tnode-"))
                .map(answer -> Integer.parseInt(answer.split("[\t ]")[1].substring("node-".length())));
    }

    /** The head of each that is alive. */
    public List<String> heads() {
        return alive().stream()
                .map(number -> process(number).ask("head", Duration.ofSeconds(5)))
                .toList();
    }

    /** Asks those in turn until one says ok; each is asked for something of its own, for what writes needs other ids. */
    public Optional<String> askAny(Supplier<String> command, Duration atMost) {
        return alive().stream()
                .map(number -> process(number).ask(command.get(), atMost))
                .filter(answer -> answer.startsWith("ok"))
                .findFirst();
    }

    @Override
    public void close() {
        for (int number = 0; number < size(); number++) {
            if (running.get(number) != null) {
                running.get(number).kill();
                running.get(number).awaitDeath();
                running.set(number, null);
            }
        }
    }
}
