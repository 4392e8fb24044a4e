package dev.confab.cli.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.directory.ConfigDirectory;
import dev.confab.internal.directory.NamespaceFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ExportFilesTest {

    private static final List<String> SEGMENTS = List.of(
            "ab", "Ab", "aB", "AB", "%41b", "ab.yml", "AB.YML", "nul", "NUL", "Com1.x", "aux .a", "$a", "$A", "\u00e4a",
            "\u00e4A", "..");

    @TempDir
    Path home;

    @Test
    void shouldKeepRandomNamespacesApartOverTwoExports() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            List<String> names =
                    Stream.generate(() -> name(random)).distinct().limit(30).toList();
            Path root = home.resolve("seed-" + seed);
            boolean isSimulated = seed % 2 == 0;
            Predicate<Path> isTaken = isSimulated ? ExportFilesTest::isTakenOnWindows : ExportFiles::isTaken;

            write(root, isTaken, names.subList(0, 15));
            write(root, isTaken, names.subList(15, 30));

            assertThat(ConfigDirectory.files(root))
                    .as("seed %d", seed)
                    .hasSameSizeAs(names)
                    .allSatisfy(file -> assertThat(NamespaceFiles.namespace(root.relativize(file)))
                            .contains(Files.readString(file)));
            if (isSimulated) {
                try (Stream<Path> paths = Files.walk(root)) {
                    assertThat(paths.map(path -> path.toString().toLowerCase(Locale.ROOT)))
                            .as("seed %d", seed)
                            .doesNotHaveDuplicates()
                            .noneMatch(path -> path.matches(".*[/\\\\](nul|com1|aux )(\\..*)?"));
                }
            }
        }
    }

    @Test
    void shouldEscapeOnlyWhatClashes() {
        assertThat(write(home, ExportFilesTest::isTakenOnWindows, List.of("prod/a", "Prod/b", "nul", "null", "Test")))
                .containsExactly("%50rod/b.yml", "%6Eul.yml", "Test.yml", "null.yml", "prod/a.yml");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldKeepTheNamesThatTheFileSystemTakes() {
        assertThat(write(home, ExportFiles::isTaken, List.of("prod/a", "Prod/b", "nul")))
                .containsExactly("Prod/b.yml", "nul.yml", "prod/a.yml");
    }

    @Test
    void shouldLeaveNothingIfAFileCannotBeWritten() {
        List<String> names = List.of("a/a", "m/" + "x".repeat(300), "z/z");

        assertThatThrownBy(() -> write(home.resolve("new/config"), ExportFiles::isTaken, names))
                .hasMessageEndingWith("nothing was exported");
        assertThat(home).isEmptyDirectory();
    }

    private static String name(Random random) {
        return random.ints(1 + random.nextInt(3), 0, SEGMENTS.size())
                .mapToObj(SEGMENTS::get)
                .collect(Collectors.joining("/"));
    }

    /** Each file holds the name of its namespace. */
    private static Set<String> write(Path root, Predicate<Path> isTaken, List<String> namespaces) {
        TreeMap<String, String> texts = new TreeMap<>();
        namespaces.forEach(name -> texts.put(NamespaceFiles.path(name) + ".yml", name));
        return new ExportFiles(root, isTaken).write(texts);
    }

    private static boolean isTakenOnWindows(Path path) {
        String name = path.getFileName().toString();
        return NamespaceFiles.isDevice(name)
                || Stream.of(path.getParent().toFile().list()).anyMatch(name::equalsIgnoreCase);
    }
}
