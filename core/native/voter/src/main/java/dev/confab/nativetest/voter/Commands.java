package dev.confab.nativetest.voter;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.format.ConfigFile;
import dev.confab.settings.Default;
import dev.confab.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** What the tests can ask a {@link Voter}. Confined to the main thread. */
final class Commands {

    private final Confab confab;
    private final ConfigMap values;
    private final BlockingQueue<Long> delaysNanos = new LinkedBlockingQueue<>();

    /** Registered in this module's metadata, with the entry that the error recommends. */
    record Limits(@Default("8") int workers, @Default("a") List<String> hosts, Retry retry) {}

    /** Also registered. */
    interface Retry {
        @Default("1s")
        Duration pause();

        default int attempts() {
            return 3;
        }

        default Duration total(int factor) {
            return pause().multipliedBy((long) attempts() * factor);
        }
    }

    record UnregisteredRecord(@Default("1") int size) {}

    interface UnregisteredInterface {
        @Default("1")
        int size();
    }

    Commands(Confab confab) {
        this.confab = confab;
        this.values = confab.map("values");
        confab.map("timing")
                .listen(
                        Watch.namespace(),
                        event -> event.changes().stream()
                                .flatMap(change -> change.newValue().stream())
                                .forEach(sent -> delaysNanos.add(System.nanoTime() - Long.parseLong(sent))));
    }

    /** Returns the result, or the exception. */
    String answer(String line) {
        try {
            return String.valueOf(run(line.split(" ", 3)));
        } catch (RuntimeException | InterruptedException e) {
            return e.toString();
        }
    }

    private Object run(String[] words) throws InterruptedException {
        return switch (words[0]) {
            case "put" -> values.put(words[1], words[2]).join().revision();
            case "get" -> synced().get(words[1], "none");
            case "bind" -> describe(synced().bind("limits", Limits.class).get());
            case "bind-record" -> values.bind("other", UnregisteredRecord.class).get();
            case "bind-interface" ->
                values.bind("other", UnregisteredInterface.class).get().size();
            case "read" -> ConfigFile.read(Path.of(words[1]));
            case "bundle" -> startWithBundle(words[1]);
            case "engine-bytes" -> EngineBytes.ofBlankInstances();
            // On Linux, all processes have the same monotonic clock.
            case "put-time" ->
                confab.map("timing").put("sent", "" + System.nanoTime()).join().revision();
            case "delay" -> String.valueOf(delaysNanos.poll(1, TimeUnit.MINUTES));
            default -> throw new IllegalArgumentException("unknown command: " + words[0]);
        };
    }

    private ConfigMap synced() {
        confab.sync().join();
        return values;
    }

    private static String describe(Limits limits) {
        return limits.workers() + " " + limits.hosts() + " " + limits.retry().total(2);
    }

    private static String startWithBundle(String resource) {
        ConfabOptions options = ConfabOptions.builder()
                .bundleResource(resource, Commands.class.getClassLoader())
                .build();
        try (Confab other = Confab.start(options)) {
            return other.toString();
        }
    }
}
