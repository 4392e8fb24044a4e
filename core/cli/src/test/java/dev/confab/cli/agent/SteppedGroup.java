package dev.confab.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.model.ImportMode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** One group of real files in virtual time, without an agent. Confined to the test's thread. */
final class SteppedGroup {
    private final AgentBench bench;
    private final AgentSettings settings;
    private final FileGroup group;
    private long nanos;

    /** Starts with the present values; see {@link AgentBench#files}. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    SteppedGroup(AgentBench bench, List<String>... files) throws InterruptedException {
        this.bench = bench;
        this.settings = bench.files(files);
        List<FileGroup> groups = FileGroup.of(settings.files(), settings.checkDirectories(), () -> nanos);
        assertThat(groups).hasSize(1);
        this.group = groups.get(0);
        update();
    }

    String put(String key, String value) throws InterruptedException {
        bench.own.put(key, value).join();
        return update();
    }

    String putAll(Map<String, String> values) throws InterruptedException {
        bench.own.importValues(values, ImportMode.MERGE).join();
        return update();
    }

    /** Lets that time pass, with an update each minute. */
    String afterMinutes(int minutes) throws InterruptedException {
        for (int i = 0; i < minutes; i++) {
            nanos += TimeUnit.MINUTES.toNanos(1);
            group.update();
        }
        return problems();
    }

    private String update() throws InterruptedException {
        group.render(bench.values());
        group.update();
        return problems();
    }

    /** As {@code namespace:key}. */
    List<String> pendingRestarts() {
        return settings.files().stream()
                .flatMap(ManagedFile::pendingRestarts)
                .map(restart -> restart.namespace() + ":" + restart.key())
                .toList();
    }

    /** What the node would report; empty if all is well. */
    String problems() {
        return settings.files().stream()
                .flatMap(file -> file.finish().stream())
                .map(failure -> failure.blame() + ": " + failure.reason())
                .collect(Collectors.joining("\n"));
    }
}
