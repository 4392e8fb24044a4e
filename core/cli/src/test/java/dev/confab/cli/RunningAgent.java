package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ShopCluster.Ended;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code confab agent} on a thread, until it is closed. */
record RunningAgent(Thread thread, CompletableFuture<Ended> end) implements AutoCloseable {

    static RunningAgent start(ShopCluster shop, String... arguments) {
        String[] line = Stream.concat(Stream.of("agent"), Stream.of(arguments)).toArray(String[]::new);
        return start(() -> shop.run(line));
    }

    static RunningAgent start(Supplier<Ended> command) {
        CompletableFuture<Ended> end = new CompletableFuture<>();
        Thread thread = new Thread(() -> end.complete(command.get()));
        thread.start();
        return new RunningAgent(thread, end);
    }

    @Override
    public void close() {
        thread.interrupt();
        Ended ended = end.orTimeout(1, TimeUnit.MINUTES).join();
        assertThat(ended.exitCode()).as(ended.err()).isZero();
    }
}
