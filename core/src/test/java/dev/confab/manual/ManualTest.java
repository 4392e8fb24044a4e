package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each Java example of the manual is code of this package, which compiles and runs, and each link has a target. */
final class ManualTest {

    private static final Path ROOT = Path.of("..");
    private static final Path EXAMPLES = Path.of("src/test/java/dev/confab/manual");
    private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)#?([^)]*)\\)");

    static Stream<Path> pagesWithLinks() throws IOException {
        return Stream.concat(
                pages(),
                Stream.of("CHANGELOG.md", "CONTRIBUTING.md", "examples/README.md", "benchmarks/README.md")
                        .map(ROOT::resolve));
    }

    static Stream<Path> pages() throws IOException {
        return Stream.concat(Stream.of(ROOT.resolve("README.md")), files(ROOT.resolve("docs"), ".md"));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldShowCodeThatRuns(Path page) throws IOException {
        String examples = files(EXAMPLES, ".java").map(ManualTest::text).collect(Collectors.joining("\n"));

        List<String> missing = JAVA.matcher(text(page))
                .results()
                .map(MatchResult::group)
                .map(block -> block.substring("```java\n".length(), block.length() - "```".length()))
                .flatMap(ManualTest::parts)
                .filter(part -> !examples.contains(part))
                .toList();

        assertThat(missing)
                .as("Java in " + page + " that is in no class of " + EXAMPLES)
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("pagesWithLinks")
    void shouldLinkToFilesAndHeadingsThatExist(Path page) {
        List<String> broken = LINK.matcher(text(page))
                .results()
                .filter(link -> !exists(page, link.group(1), link.group(2)))
                .map(MatchResult::group)
                .toList();

        assertThat(broken).as("broken links in " + page).isEmpty();
    }

    /** An example's imports need not be adjacent in the test. */
    private static Stream<String> parts(String block) {
        return block.startsWith("import ") ? block.lines() : Stream.of(block);
    }

    private static boolean exists(Path page, String file, String anchor) {
        Path target = file.isEmpty() ? page : page.resolveSibling(file);
        return Files.exists(target) && (anchor.isEmpty() || hasAnchor(text(target), anchor));
    }

    private static boolean hasAnchor(String text, String anchor) {
        return text.lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", ""))
                .anyMatch(heading -> heading.strip().replace(' ', '-').equals(anchor));
    }

    private static Stream<Path> files(Path directory, String ending) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(ending)).sorted().toList().stream();
        }
    }

    /** Without indentation, which differs, and with the line ends of this repository. */
    private static String text(Path file) {
        try {
            return Files.readString(file).lines().map(String::strip).collect(Collectors.joining("\n", "", "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
