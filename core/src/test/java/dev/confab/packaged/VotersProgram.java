package dev.confab.packaged;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three voters: a snapshot, its transfer to a voter that was away, a failover, and a restart of all from their disks. Takes a directory
 * and three addresses, and prints the last value of each.
 */
final class VotersProgram {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String SNAPSHOT = ".snapshot";
    private static final String FIRST_SEGMENT = "0000000000000000001.log";

    private final long startNanos = System.nanoTime();
    private final Path home;
    private final List<String> addresses;

    private VotersProgram(Path home, List<String> addresses) {
        this.home = home;
        this.addresses = addresses;
    }

    public static void main(String[] arguments) throws InterruptedException {
        new VotersProgram(Path.of(arguments[0]), List.of(arguments).subList(1, 4)).run();
    }

    private void run() throws InterruptedException {
        List<Confab> voters = startAll();
        voters.get(2).close();
        for (int i = 0; !has(0, SNAPSHOT) || !has(1, SNAPSHOT); i++) {
            voters.get(0).map("prod").put("large", i + "x".repeat(200_000)).join();
            pause();
        }
        while (has(0, FIRST_SEGMENT) || has(1, FIRST_SEGMENT)) { // or the third voter would catch up from the log
            pause();
        }
        voters.set(2, start(2).awaitReady(PATIENCE));
        while (!has(2, SNAPSHOT)) {
            pause();
        }
        int leader = Integer.parseInt(voters.get(0).leader().orElseThrow().substring(1));
        voters.get(leader).close();
        voters.get((leader + 1) % 3).map("prod").put("last", "failed over").join();
        voters.forEach(Confab::close);

        voters = startAll();
        voters.get(0).map("prod").put("last", "restarted").join();
        for (Confab voter : voters) {
            voter.sync().join();
            System.out.println(voter.map("prod").get("last", ""));
        }
        voters.forEach(Confab::close);
    }

    private List<Confab> startAll() {
        List<Confab> voters =
                new ArrayList<>(IntStream.range(0, 3).mapToObj(this::start).toList());
        voters.forEach(voter -> voter.awaitReady(PATIENCE));
        return voters;
    }

    private Confab start(int voter) {
        return Confab.start(ConfabOptions.builder()
                .node("n" + voter)
                .listen(addresses.get(voter))
                .seeds(addresses)
                .writeDeadline(PATIENCE)
                .dataDirectory(home.resolve("n" + voter))
                .build());
    }

    private void pause() throws InterruptedException {
        if (System.nanoTime() - startNanos > PATIENCE.multipliedBy(2).toNanos()) {
            System.err.println("a voter still lacks its snapshot, or has not compacted its log");
            System.exit(1);
        }
        Thread.sleep(100);
    }

    private boolean has(int voter, String suffix) {
        return has(home.resolve("n" + voter + "/ledger").toFile(), suffix);
    }

    /** Unlike {@code Files.walk}, this tolerates files that are deleted meanwhile. */
    private static boolean has(File file, String suffix) {
        return file.getName().endsWith(suffix)
                || Stream.ofNullable(file.listFiles()).flatMap(Stream::of).anyMatch(inner -> has(inner, suffix));
    }
}
