package dev.confab.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A reload command that finds no program leaves a pending restart, until the program has the file. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "its reload commands need a POSIX shell")
@Tag("slow")
final class NotRunningTest {
    private static final String A = AgentBench.NAMESPACE + ":a";
    private static final String B = AgentBench.NAMESPACE + ":b";

    /** The program runs while {@code pid} exists, and refuses reloads while {@code busy} does. */
    private static final String RELOAD = "reload=cd ~; echo >> runs; if test -e pid;"
            + " then ! test -e busy && cp app.yaml loaded; else touch \"$CONFAB_NOT_RUNNING\"; fi";

    private static final List<String> FILE = List.of("to=~/app.yaml", RELOAD);

    @TempDir
    private Path home;

    private AgentBench bench;

    @BeforeEach
    void start() {
        bench = new AgentBench(Confab.startInMemory(), home);
        bench.own.put("a", "1").join();
        bench.own.put("b", "1").join();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldEndThePendingRestartOfASidecarByOneReloadOfTheStartedProgram() throws Exception {
        SteppedGroup group = new SteppedGroup(bench, FILE);
        assertThat(group.afterMinutes(3)).isEmpty();
        assertThat(group.pendingRestarts()).containsExactly(A, B);
        long runs = runs();

        Files.createFile(home.resolve("pid"));
        group.afterMinutes(3);

        assertThat(group.pendingRestarts()).isEmpty();
        assertThat(runs()).isEqualTo(runs + 1);
        assertThat(home.toFile().list()).containsExactlyInAnyOrder("app.yaml", "loaded", "pid", "runs");
    }

    @Test
    void shouldNameOnlyTheChangedKeysInTheirLayers() throws Exception {
        SteppedGroup group = startAndLoseTheProgram();

        bench.confab.map("prod").put("c", "1").join();
        bench.own.remove("b").join();
        group.put("a", "1");

        assertThat(group.pendingRestarts()).containsExactly(B, "prod:c");
    }

    @Test
    void shouldEndIfTheChangeIsTakenBack() throws Exception {
        SteppedGroup group = startAndLoseTheProgram();
        group.put("a", "2");
        group.put("a", "3");
        assertThat(group.pendingRestarts()).containsExactly(A);

        group.put("a", "1");

        assertThat(group.pendingRestarts()).isEmpty();
    }

    @Test
    void shouldReloadAtTheNextStartOfTheAgent() throws Exception {
        startAndLoseTheProgram().put("a", "2");
        assertThat(new SteppedGroup(bench, FILE).pendingRestarts()).contains(A);

        Files.createFile(home.resolve("pid"));
        SteppedGroup corrected = new SteppedGroup(bench, FILE);

        assertThat(corrected.pendingRestarts()).isEmpty();
        assertThat(bench.read("loaded")).contains("a: 2");
    }

    @Test
    void shouldRejectNothingAndBackOffIfTheRepeatedReloadFails() throws Exception {
        SteppedGroup group = startAndLoseTheProgram();
        group.put("a", "2");
        Files.createFile(home.resolve("pid"));
        Files.createFile(home.resolve("busy"));

        assertThat(group.afterMinutes(60)).isEmpty();

        assertThat(runs()).isBetween(5L, 15L);
        assertThat(group.pendingRestarts()).containsExactly(A);
        Files.delete(home.resolve("busy"));
        group.afterMinutes(60);
        assertThat(group.pendingRestarts()).isEmpty();
        assertThat(bench.read("loaded")).contains("a: 2");
    }

    @Test
    void shouldEndForAllFilesOfTheGroupWithTheReloadOfOne() throws Exception {
        SteppedGroup group = new SteppedGroup(
                bench, List.of("to=~/app.yaml", "key=a", RELOAD), List.of("to=~/other", "key=b", RELOAD));
        assertThat(group.pendingRestarts()).containsExactly(A, B);
        Files.createFile(home.resolve("pid"));

        group.put("b", "2");

        assertThat(group.pendingRestarts()).isEmpty();
    }

    @Test
    void shouldNotLoadAnEditedFile() throws Exception {
        SteppedGroup group = new SteppedGroup(bench, FILE);
        Files.writeString(home.resolve("app.yaml"), "half an edit");
        Files.createFile(home.resolve("pid"));

        assertThat(group.afterMinutes(3)).contains("was edited");

        assertThat(home.resolve("loaded")).doesNotExist();
    }

    @Test
    void shouldReloadWithoutAPrivateDirectory() throws Exception {
        Files.createFile(home.resolve("pid"));

        SteppedGroup group =
                new SteppedGroup(bench, List.of("to=~/app.yaml", RELOAD, "agent.check-directory=/no/such/directory"));

        assertThat(group.problems()).isEmpty();
        assertThat(bench.read("loaded")).contains("a: 1");
    }

    private SteppedGroup startAndLoseTheProgram() throws IOException, InterruptedException {
        Files.createFile(home.resolve("pid"));
        SteppedGroup group = new SteppedGroup(bench, FILE);
        Files.delete(home.resolve("pid"));
        return group;
    }

    private long runs() {
        return bench.read("runs").lines().count();
    }
}
