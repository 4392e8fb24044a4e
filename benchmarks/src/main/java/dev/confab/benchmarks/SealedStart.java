package dev.confab.benchmarks;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Durability;
import dev.confab.model.ImportMode;
import dev.confab.sealing.SealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * A start with sealed values beside one with the same values in the clear, each time in a JVM of its own, from the call of {@link
 * Confab#start} to the first read: of a node that joins a cluster of one voter, and of that voter from its disk.
 */
final class SealedStart implements Harness {

    private static final String KEY_FILE = "seal.key";
    private static final String JOINING = "by joining";
    private static final String FROM_DISK = "from disk";

    private final List<Integer> sizes;

    SealedStart(List<Integer> sizes) {
        this.sizes = sizes;
    }

    @Override
    public List<Row> run(Scale scale) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (int size : sizes) {
            Map<String, Spread> plain = measure(scale, size, false);
            Map<String, Spread> sealed = measure(scale, size, true);
            for (String way : List.of(FROM_DISK, JOINING)) {
                rows.add(new Row(
                        String.format(Locale.ROOT, "start %s with %,d sealed values, to the first read", way, size),
                        text(sealed, way),
                        "plain " + text(plain, way)));
            }
        }
        return rows;
    }

    private static String text(Map<String, Spread> byWay, String way) {
        return Objects.requireNonNull(byWay.get(way)).text("%.2f") + " s";
    }

    private static Map<String, Spread> measure(Scale scale, int size, boolean isSealed) throws IOException {
        Path home = Directories.temporary();
        String address = Ports.freeAddress();
        try {
            Spread joining;
            try (Confab voter = Confab.start(voter(home, address).build()).awaitReady(LocalCluster.PATIENCE)) {
                if (isSealed) {
                    Path key = Files.write(home.resolve(KEY_FILE), Data.privateKey());
                    voter.sealing(LocalCluster.NAMESPACE)
                            .to(SealKey.pem(key).publicKey())
                            .join();
                }
                Map<String, String> values = new HashMap<>();
                for (String key : Data.keys(size)) {
                    values.put(key, Data.value(values.size()));
                }
                voter.map(LocalCluster.NAMESPACE)
                        .importValues(values, ImportMode.MERGE)
                        .join();
                joining = starts(scale, JOINING, home, address);
            }
            return Map.of(JOINING, joining, FROM_DISK, starts(scale, FROM_DISK, home, address));
        } finally {
            Directories.delete(home);
        }
    }

    private static ConfabOptions.Builder voter(Path home, String address) {
        return LocalCluster.voter(0, List.of(address), home.resolve("voter"))
                .durability(Durability.PROCESS)
                .writeDeadline(Duration.ofMinutes(1));
    }

    private static Spread starts(Scale scale, String way, Path home, String address) {
        return Spread.of(IntStream.range(0, scale.starts()).mapToDouble(number -> {
            try (Child child = Child.start(SealedStart.class, way, home.toString(), address, "app-" + number)) {
                return Long.parseLong(child.line()) / 1e9;
            }
        }));
    }

    /** The JVM that starts: way, home, the voter's address, name. Prints the nanoseconds to its first read, then stays. */
    public static void main(String[] arguments) throws IOException {
        boolean isJoining = arguments[0].equals(JOINING);
        Path home = Path.of(arguments[1]);
        long begin = System.nanoTime();
        ConfabOptions.Builder options = isJoining
                ? ConfabOptions.builder().cluster("bench").node(arguments[3]).seeds(List.of(arguments[2]))
                : voter(home, arguments[2]);
        if (Files.exists(home.resolve(KEY_FILE))) {
            options.unseal(LocalCluster.NAMESPACE, SealKey.pem(home.resolve(KEY_FILE)));
        }
        try (Confab node = Confab.start(options.build())) {
            if (isJoining) {
                node.awaitReady(LocalCluster.PATIENCE);
            }
            String value = node.map(LocalCluster.NAMESPACE).get(Data.keys(1)[0]).orElseThrow();
            long took = System.nanoTime() - begin;
            if (!value.equals(Data.value(0))) {
                throw new IllegalStateException("read " + value);
            }
            System.out.println(took);
            System.in.read(); // until it is killed
        }
    }
}
