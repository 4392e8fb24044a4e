package dev.confab.examples.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three instances of the packaged application: two on the JDK of the build, one on JDK 25 if there is one. */
final class CheckoutIT {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    private Path directory;

    private final List<Integer> ports = FreePorts.ports(6);
    private final List<Instance> instances = new ArrayList<>();

    @AfterEach
    void killAll() {
        instances.forEach(Instance::kill);
    }

    @Test
    void shouldChangeItsValuesWhileItRunsAndStartWhileAllOthersAreDown() {
        for (int number = 0; number < 3; number++) {
            instances.add(start(number, List.of()));
        }
        awaitAnswer(instances, "Welcome, this takes at most 500 ms");

        assertThat(instances.get(0).set("checkout.timeout", "300ms")).startsWith("Committed");
        awaitAnswer(instances, "Welcome, this takes at most 300 ms");
        assertThat(instances.get(1).get("/actuator/env/checkout.timeout")).contains("prod/shop/checkout at revision");
        assertThat(instances.get(1).get("/actuator/health")).contains("\"confab\":{", "\"status\":\"UP\"");

        Instance leader = leader();
        leader.kill();
        instances.remove(leader);
        await().atMost(PATIENCE)
                .until(() -> instances.get(0).set("checkout.greeting", "Hello").startsWith("Committed"));
        awaitAnswer(instances, "Hello, this takes at most 300 ms");

        Instance last = instances.get(1);
        instances.get(0).kill();
        last.stop();
        instances.clear();
        // Nobody can confirm its copy, and by default it would wait 3 s for that.
        instances.add(start(numberOf(last), List.of("--confab.live-start-within=100ms")));
        awaitAnswer(instances, "Hello, this takes at most 300 ms");
    }

    private Instance start(int number, List<String> more) {
        String seeds =
                ports.subList(0, 3).stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        List<String> arguments = new ArrayList<>(List.of(
                "--confab.seeds=" + seeds,
                "--confab.listen=127.0.0.1:" + ports.get(number),
                "--confab.data-directory=" + directory.resolve("checkout-" + number)));
        arguments.addAll(more);
        return new Instance(
                "checkout-" + number,
                number == 2 ? newestJdk().orElse(ownJdk()) : ownJdk(),
                ports.get(3 + number),
                directory,
                arguments);
    }

    private static int numberOf(Instance instance) {
        return Integer.parseInt(instance.name().substring("checkout-".length()));
    }

    private void awaitAnswer(List<Instance> all, String answer) {
        try {
            for (Instance instance : all) {
                await(instance.name())
                        .pollDelay(Duration.ZERO)
                        .atMost(PATIENCE)
                        .until(() -> instance.get("/checkout"), answer::equals);
            }
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(logs(), e);
        }
    }

    private Instance leader() {
        String name = await().atMost(PATIENCE)
                .until(() -> instances.get(0).get("/leader"), answer -> answer.startsWith("checkout-"));
        return instances.stream()
                .filter(instance -> instance.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no instance leads, but " + name));
    }

    private String logs() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .map(CheckoutIT::text)
                    .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) {
        try {
            return file.getFileName() + "\n" + Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path ownJdk() {
        return Path.of(System.getProperty("java.home"));
    }

    /** As {@code .ci/run} finds it. */
    private static Optional<Path> newestJdk() {
        String home = System.getenv("JAVA25_HOME");
        if (home != null && !home.isEmpty()) {
            return Optional.of(Path.of(home));
        }
        try (Stream<Path> homes = Files.list(Path.of("/usr/lib/jvm"))) {
            return homes.filter(path -> path.getFileName().toString().contains("25")
                            && Files.isExecutable(path.resolve("bin/java")))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
