package dev.confab.benchmarks.rivals;

import dev.confab.benchmarks.Machine;
import dev.confab.benchmarks.comparison.Table;
import dev.confab.benchmarks.comparison.Workspace;
import java.io.PrintStream;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The command {@code rivals}: finds the products, measures one Spring application with each, and prints the table. Needs Linux. */
public final class Rivals {

    static final String BUILD_COMMAND = "mvn -Ppeers,rivals package -DskipTests";

    private Rivals() {}

    /** Returns the exit status: 0, or 1 if a product failed, or 2 if nothing could be measured. */
    public static int run(List<String> arguments, PrintStream out) throws InterruptedException {
        try (Workspace workspace = new Workspace()) {
            Options options = Options.parse(arguments);
            if (options.products().contains(Product.CONSUL)
                    && ConsulBackend.version().isEmpty()) {
                out.println("- Consul is left out: there is no `consul` on the PATH");
                options = options.without(Product.CONSUL);
            }
            return measure(options, workspace, out);
        } catch (IllegalArgumentException e) {
            out.println(e.getMessage() + "\n\n" + Options.USAGE);
            return 2;
        }
    }

    private static int measure(Options options, Workspace workspace, PrintStream out) throws InterruptedException {
        Map<Product, Backend> backends = backends(options.products(), workspace);
        out.println("- baseline (" + Product.BASELINE.versions() + "): the values are in `application.properties`");
        backends.forEach((product, backend) ->
                out.println("- " + product + " (" + product.versions() + "): " + backend.describe()));
        out.println("\n" + Machine.describe() + "\n\n" + legend(options) + "\n");
        long startNanos = System.nanoTime();
        Table<Product> table = new Measurement(options, workspace, backends).run();
        long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        out.println(table.markdown(options.rows()) + "\n\nTook " + seconds + " s; load afterwards " + Machine.load());
        return table.hasFailures() ? 1 : 0;
    }

    private static Map<Product, Backend> backends(List<Product> products, Workspace workspace) {
        Backend confab = new ConfabBackend(Directory.of(workspace, "confab"));
        Map<Product, Backend> backends = new EnumMap<>(Product.class);
        for (Product product : products) {
            Directory directory = Directory.of(workspace, product.name());
            switch (product) {
                case BASELINE -> {}
                case FOLLOWER, CLIENT -> backends.put(product, confab);
                case CONSUL -> backends.put(product, new ConsulBackend(directory));
                case ZOOKEEPER -> backends.put(product, new ZooKeeperBackend(directory));
                case CONFIG_SERVER -> backends.put(product, new ConfigServerBackend(directory));
                case CENTRAL_DOGMA -> backends.put(product, new DogmaBackend(directory));
            }
        }
        return backends;
    }

    private static String legend(Options options) {
        return "One bean with " + Values.KEYS
                + " keys, on loopback without TLS. The servers hold no other keys, which favours the follower."
                + " Each JVM has `" + String.join(" ", Directory.JVM_OPTIONS)
                + "`. A run is one launch with an empty disk, and the median of " + options.changes()
                + " changes. Figures are medians with the range of the runs; runs: " + options.runs() + ".";
    }
}
