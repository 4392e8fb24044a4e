package dev.confab.internal.client;

import static dev.confab.testing.TestCluster.PATIENCE;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Recovery;
import dev.confab.fixtures.FreePorts;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.local.EpochCounter;
import dev.confab.runtime.NewerBackups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A voter and a follower of {@link HistoriesModelTest}, each behind a fixed URL. The nodes of two sites never meet. */
final class HistorySite implements AutoCloseable {

    static final Duration LIVE_WITHIN = Duration.ofSeconds(2);

    final String name;
    HistoryReader voter;
    HistoryReader follower;

    /** Gets a restored or recovered voter as early as an application would, so mostly before its first commit. */
    Consumer<Confab> onLaunch = launched -> {};

    private final Path home;
    private final SingleVoter cluster;
    private final String followerApi = FreePorts.address();
    private String seed;
    private String followerAddress;
    private String followerSeed;
    private int followerCluster;
    private Path files;

    HistorySite(String name, Path home) throws IOException {
        this.name = name;
        this.home = Files.createDirectory(home.resolve(name));
        this.cluster = new SingleVoter(this.home);
        this.seed = cluster.seed;
    }

    List<String> urls() {
        return List.of("http://" + cluster.address, "http://" + followerApi);
    }

    ConfabOptions.Builder client(String clientName, List<String> urls) {
        return ConfabOptions.builder()
                .node(clientName)
                .liveWithin(LIVE_WITHIN)
                .client(ClientOptions.of(String.join(",", urls), "prod/orders").tokenFile(cluster.sentToken));
    }

    void beginEmpty() throws IOException {
        useNewFiles();
        startVoter();
    }

    /** Returns the head that the command has named. */
    Head restore(Path saved, Duration clockLead) throws IOException {
        long above = clockLead.isZero() ? 0 : EpochCounter.clockAt(Instant.now().plus(clockLead));
        Head named = prepareRestore(saved, above);
        startBesideFollower();
        return named;
    }

    /** Starts the restored voter at an address that the follower does not know. A restart ends that. */
    Head restoreUnheard(Path saved) throws IOException {
        Head named = prepareRestore(saved, 0);
        String elsewhere = FreePorts.address();
        voter = new HistoryReader(
                name + "-voter", cluster.start(voterOptions().listen(elsewhere).seeds(elsewhere)));
        return named;
    }

    private Head prepareRestore(Path saved, long above) throws IOException {
        useNewFiles();
        String file = saved.resolve("by-hand.backup").toString();
        return Confab.restore(voterOptions().build(), file, NewerBackups.REFUSE, above)
                .head();
    }

    /** Returns the head that the command has named. It is the follower's if that is newer than the saved directory. */
    Head recover(Path saved) throws IOException {
        useNewFiles();
        copy(saved.resolve("data"), files.resolve("data"));
        return recoverInPlace();
    }

    /** Stops the voter and recovers on its directory. */
    Head recoverInPlace() {
        stopVoter();
        Recovery forced = Recovery.look().survey(Duration.ofSeconds(2)).force();
        Head named = Confab.recover(besideFollower().build(), forced).kept();
        startBesideFollower();
        return named;
    }

    /** At a new address, since nothing is founded beside a node of an earlier cluster. */
    void found(Path saved) throws IOException {
        useNewFiles();
        copy(saved.resolve("backups"), files.resolve("backups"));
        seed = FreePorts.address();
        startVoter();
    }

    /** Restarts the voter, and returns a folder with a backup by hand, its data directory and its automatic backups. */
    Path save() throws IOException {
        Path saved = Files.createTempDirectory(home, "saved");
        voter.confab.backup(saved.resolve("by-hand.backup"));
        stopVoter();
        copy(files, saved);
        startVoter();
        return saved;
    }

    void startVoter() {
        voter = new HistoryReader(name + "-voter", cluster.start(voterOptions()));
        voter.confab.awaitLive(PATIENCE);
    }

    void startBesideFollower() {
        Confab launched = cluster.launch(besideFollower());
        onLaunch.accept(launched);
        voter = new HistoryReader(name + "-voter", launched.awaitReady(PATIENCE));
        voter.confab.awaitLive(PATIENCE);
    }

    void stopVoter() {
        if (voter != null) {
            voter.confab.close();
            voter = null;
        }
    }

    void replaceFollower() {
        if (follower != null) {
            follower.confab.close();
        }
        followerAddress = FreePorts.address();
        followerSeed = seed;
        String followerName = name + "-follower";
        follower = new HistoryReader(
                followerName,
                cluster.start(cluster.node(followerName, followerApi)
                        .listen(followerAddress)
                        .seeds(seed)
                        .liveWithin(LIVE_WITHIN)));
        followerCluster = follower.confab.token().cluster();
    }

    /** If not, it is a leftover of another cluster, or has no voter. */
    boolean canFollowerFollow() {
        return voter != null
                && seed.equals(followerSeed)
                && voter.confab.token().cluster() == followerCluster;
    }

    private void useNewFiles() throws IOException {
        stopVoter();
        files = Files.createTempDirectory(home, "voter");
        Files.createDirectory(files.resolve("backups"));
    }

    /** A follower among the seeds is heard before the first commit. */
    private ConfabOptions.Builder besideFollower() {
        return seed.equals(followerSeed) ? voterOptions().seeds(seed, followerAddress) : voterOptions();
    }

    private ConfabOptions.Builder voterOptions() {
        return cluster.voter("unused")
                .listen(seed)
                .seeds(seed)
                .liveWithin(LIVE_WITHIN)
                .dataDirectory(files.resolve("data"))
                .backups(files.resolve("backups"));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Path target = to.resolve(from.relativize(each).toString());
                if (Files.isDirectory(each)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(each, target);
                }
            }
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
