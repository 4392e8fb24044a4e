package dev.confab.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.confab.Confab;
import dev.confab.fixtures.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When an agent tries again, and what it does about files that others change. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class FileGroupTest {
    private static final List<String> FILE = List.of(
            "to=~/conf",
            "key=conf",
            "reload=echo $(cat ~/conf) >> ~/loaded && ! grep -q crash ~/conf && test ! -e ~/down");

    @TempDir
    private Path home;

    private AgentBench bench;

    @BeforeEach
    void start() {
        bench = new AgentBench(Confab.startInMemory(), home);
        bench.own.put("conf", "first").join();
        bench.own.put("other", "first").join();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldGiveAProgramRefusedContentTwiceForEachWrite() throws Exception {
        SteppedGroup group = new SteppedGroup(bench, FILE);

        group.put("conf", "crash");
        assertThat(group.afterMinutes(200)).contains("put the value again");
        group.put("other", "second");
        assertThat(bench.read("loaded")).isEqualTo("first\n" + "crash\nfirst\n".repeat(2));

        group.put("conf", "crash");
        group.afterMinutes(200);
        assertThat(bench.read("loaded")).isEqualTo("first\n" + "crash\nfirst\n".repeat(4));
    }

    @Test
    void shouldKeepTryingIfTheOldFileFailsToo() throws Exception {
        SteppedGroup group = new SteppedGroup(bench, FILE);
        Files.createFile(home.resolve("down"));
        group.put("conf", "second");
        assertThat(group.afterMinutes(10)).contains("exited with 1");
        assertThat(bench.read("conf")).isEqualTo("first");

        Files.delete(home.resolve("down"));

        assertThat(group.afterMinutes(60)).isEmpty();
        assertThat(bench.read("loaded")).endsWith("second\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "crash"})
    void shouldBringTheLastGoodFileBackWithItsMode(String value) throws Exception {
        Path real = Files.writeString(home.resolve("real"), "old");
        Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-r--r--"));
        Files.createSymbolicLink(home.resolve("conf"), real);
        SteppedGroup group = new SteppedGroup(bench, FILE);
        group.put("conf", value);
        String problems = group.afterMinutes(1);

        Files.delete(real);
        Files.delete(home.resolve("loaded"));

        assertThat(group.afterMinutes(5)).isEqualTo(problems);
        assertThat(bench.read("loaded")).isEqualTo("first\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
                .isEqualTo("rw-r--r--");
    }

    @Test
    void shouldKeepAnEmergencyFixThroughRetriesAndAFailedChange() throws Exception {
        // given a change that is being retried, and an editor that renames
        SteppedGroup group = new SteppedGroup(bench, FILE);
        Files.createFile(home.resolve("down"));
        group.put("conf", "second");
        Files.delete(home.resolve("conf"));
        Files.writeString(home.resolve("conf"), "a fix");
        Files.delete(home.resolve("down"));

        // when, then
        assertThat(group.afterMinutes(100)).startsWith("MACHINE: the file was edited");
        assertThat(group.put("other", "second")).contains("was edited");
        assertThat(group.put("conf", "crash")).contains("exited with 1");
        assertThat(bench.read("conf")).isEqualTo("a fix");
        assertThat(group.put("conf", "third")).isEmpty();
        assertThat(bench.read("conf")).isEqualTo("third");
    }

    @Test
    void shouldEndAnEditByADeletionAPutOrAStart() throws Exception {
        SteppedGroup group = new SteppedGroup(bench, FILE);
        Path file = Files.writeString(home.resolve("conf"), "a fix");
        assertThat(group.afterMinutes(1)).contains("delete the file");
        Files.delete(file);
        assertThat(group.afterMinutes(1)).isEmpty();
        assertThat(file).hasContent("first");

        Files.writeString(file, "a fix");
        assertThat(group.put("conf", "a fix")).isEmpty();

        Files.writeString(file, "another fix");
        assertThat(new SteppedGroup(bench, FILE).problems()).isEmpty();
        assertThat(file).hasContent("a fix");
    }

    @Test
    void shouldBringBackNeitherTheContentNorTheModeOfAnEdit() throws Exception {
        SteppedGroup group =
                new SteppedGroup(bench, List.of("to=~/conf", "key=conf", "check=grep -q first \"$CONFAB_FILE\""));
        Path file = Files.writeString(home.resolve("conf"), "a fix");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        group.put("conf", "bad");
        group.afterMinutes(1);

        Files.delete(file);
        group.afterMinutes(1);

        assertThat(file).hasContent("first");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void shouldCheckAndReloadAnEditThatIsPutIntoTheCluster() throws Exception {
        SteppedGroup group = new SteppedGroup(
                bench, List.of("to=~/conf", "key=conf", FILE.get(2), "check=! grep -q bad \"$CONFAB_FILE\""));

        Files.writeString(home.resolve("conf"), "a bad fix");
        assertThat(group.put("conf", "a bad fix")).contains("the check command");
        assertThat(group.afterMinutes(1)).contains("the check command");
        Files.writeString(home.resolve("conf"), "a fix");
        assertThat(group.put("conf", "a fix")).isEmpty();

        assertThat(bench.read("loaded")).isEqualTo("first\na fix\n");
    }

    @Test
    void shouldKeepAnEditThatIsSavedDuringTheCheck() throws Exception {
        Files.writeString(home.resolve("conf"), "old");

        SteppedGroup group = new SteppedGroup(bench, List.of("to=~/conf", "key=conf", "check=printf fix > ~/conf"));

        assertThat(group.afterMinutes(5)).contains("was edited");
        assertThat(bench.read("conf")).isEqualTo("fix");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm ~/conf", "echo more >> ~/conf"})
    void shouldLetAReloadChangeItsFile(String command) throws Exception {
        List<String> file = List.of("to=~/conf", "key=conf", "reload=cat ~/conf >> ~/loaded; " + command);

        assertThat(new SteppedGroup(bench, file).afterMinutes(5)).isEmpty();

        assertThat(bench.read("loaded")).isEqualTo("first");
        assertThat(bench.follow(bench.files(file)).isReady()).isTrue();
    }

    @Test
    void shouldNameAMissingDirectoryAndWriteSoonAfterItIsMade() throws Exception {
        SteppedGroup group = new SteppedGroup(bench, List.of("to=~/etc/conf", "key=conf"));
        assertThat(group.afterMinutes(200)).startsWith("MACHINE").endsWith("etc is missing; create it");

        Files.createDirectory(home.resolve("etc"));

        assertThat(group.afterMinutes(1)).isEmpty();
        assertThat(bench.read("etc/conf")).isEqualTo("first");
    }

    @Test
    void shouldNameAFullDiskAndChangeNoFileOfTheGroup() throws Exception {
        Path small = Files.createDirectory(home.resolve("small"));
        mount("-t", "tmpfs", "-o", "size=256k", "tmpfs", small.toString());
        try {
            SteppedGroup group = new SteppedGroup(bench, FILE, List.of("to=~/small/other", "key=other", FILE.get(2)));

            String problems = group.putAll(Map.of("conf", "second", "other", "x".repeat(300_000)));

            assertThat(problems).contains("its disk is full").doesNotContain("VALUE");
            assertThat(List.of(bench.read("conf"), bench.read("loaded"))).containsExactly("first", "first\n");
            assertThat(small).isDirectoryNotContaining("glob:**confab-*");
        } finally {
            Programs.output("umount", small.toString());
        }
    }

    @Test
    void shouldNameAMountedFile() throws Exception {
        String file = Files.writeString(home.resolve("conf"), "old").toString();
        mount("--bind", file, file);
        try {
            assertThat(new SteppedGroup(bench, FILE).problems()).endsWith("mount its directory instead");
        } finally {
            Programs.output("umount", file);
        }
    }

    private static void mount(String... arguments) throws Exception {
        ProcessBuilder mount = new ProcessBuilder("mount");
        mount.command().addAll(List.of(arguments));
        assumeTrue(OS.LINUX.isCurrentOs() && mount.start().waitFor() == 0, "this user may not mount");
    }
}
