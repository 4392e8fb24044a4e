package dev.confab.internal.statuspage;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** One of the voters of a shop; as a program it can be killed. */
final class ShopNode {

    private ShopNode() {}

    /** @param number from 0, its place among the seeds */
    static ConfabOptions.Builder options(Path home, int number, List<String> seeds) {
        return ConfabOptions.builder()
                .cluster("shop")
                .node("orders-" + (number + 1))
                .listen(seeds.get(number))
                .seeds(seeds)
                .writeDeadline(Duration.ofSeconds(30))
                .dataDirectory(home.resolve("orders-" + (number + 1)));
    }

    /** Starts such a node in a process of its own. */
    static Process start(Path home, int number, List<String> seeds) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ShopNode.class.getName(),
                        home.toString(),
                        String.valueOf(number),
                        String.join(",", seeds))
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("orders-" + (number + 1) + ".log").toFile())
                .start();
    }

    /** Runs until the test ends, which closes its input, or until it is killed. */
    public static void main(String[] arguments) throws IOException {
        ConfabOptions options = options(
                        Path.of(arguments[0]), Integer.parseInt(arguments[1]), List.of(arguments[2].split(",")))
                .build();
        try (Confab confab = Confab.start(options)) {
            System.out.println(confab);
            System.in.transferTo(System.out);
        }
    }
}
