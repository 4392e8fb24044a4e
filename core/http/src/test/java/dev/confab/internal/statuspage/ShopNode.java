package dev.confab.internal.statuspage;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** One of the three voters of a shop; as a program it can be killed. */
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

    /** Starts the nodes from that number to the last one, together in a process of their own. */
    static Process startFrom(Path home, int first, List<String> seeds) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ShopNode.class.getName(),
                        home.toString(),
                        String.valueOf(first),
                        String.join(",", seeds))
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("orders-" + (first + 1) + ".log").toFile())
                .start();
    }

    /** Runs until the test ends, which closes its input, or until it is killed. */
    public static void main(String[] arguments) throws IOException {
        List<String> seeds = List.of(arguments[2].split(","));
        List<Confab> nodes = IntStream.range(Integer.parseInt(arguments[1]), seeds.size())
                .mapToObj(number -> options(Path.of(arguments[0]), number, seeds))
                .map(options -> Confab.start(options.build()))
                .toList();
        try {
            System.out.println(nodes);
            System.in.transferTo(System.out);
        } finally {
            nodes.forEach(Confab::close);
        }
    }
}
