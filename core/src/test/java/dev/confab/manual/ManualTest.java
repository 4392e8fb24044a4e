package dev.confab.manual;

import static dev.confab.manual.Repository.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each Java example of the manual is code of this package, which compiles and runs. Each link and page name has a target, and each
 * version to install is the POM's.
 */
final class ManualTest {

    private static final Pattern JAVA = Pattern.compile("```java\n(?:package [\\w.]+;\n)?(.*?)```", Pattern.DOTALL);
    private static final Pattern JAVADOC_CODE = Pattern.compile("<pre>\\{@code\n(.*?)}</pre>", Pattern.DOTALL);
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)#?([^)]*)\\)");
    private static final Pattern URL = Pattern.compile("https?://\\S+");
    private static final Pattern PAGE_NAME =
            Pattern.compile("(?<![\\w-])(docs/[\\w/-]+\\.\\w+|\\w[\\w/-]*+\\.md\\b)#?([\\w-]*)");
    /** In a dependency, or in the name of an archive, a jar or an image. */
    private static final Pattern VERSION =
            Pattern.compile("confab[a-z-]*(?:[-:]|</artifactId>\\s*<version>)(\\d+\\.\\d+\\.\\d+)");

    private static final List<Path> FILES = Repository.files().toList();
    private static final String EXAMPLES = files(
                    "(core/src/test/java/dev/confab/manual|examples/(quarkus|javalin)/src/main)/.*\\.java")
            .map(Repository::text)
            .collect(Collectors.joining("\n"));

    static Stream<Path> allPages() {
        return files(".*\\.md");
    }

    static Stream<Path> manualPages() {
        return files("(README|docs/.*)\\.md");
    }

    @ParameterizedTest
    @MethodSource("manualPages")
    void shouldShowCodeThatRuns(Path page) {
        List<String> missing = JAVA.matcher(text(page))
                .results()
                .flatMap(block -> parts(block.group(1)))
                .filter(part -> !EXAMPLES.contains(part))
                .toList();

        assertThat(missing)
                .as("Java in %s that is in no class of dev.confab.manual", page)
                .isEmpty();
    }

    @Test
    void shouldShowCodeThatRunsInTheJavadocOverview() {
        String overview = text(Repository.ROOT.resolve("core/src/main/javadoc/overview.html"));

        assertThat(JAVADOC_CODE.matcher(overview).results().map(block -> block.group(1)))
                .isNotEmpty()
                .allMatch(EXAMPLES::contains, "is in a class of dev.confab.manual");
    }

    @ParameterizedTest
    @MethodSource("allPages")
    void shouldLinkToFilesAndHeadingsThatExist(Path page) {
        List<String> broken = LINK.matcher(prose(page))
                .results()
                .filter(link ->
                        !exists(link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)), link.group(2)))
                .map(MatchResult::group)
                .toList();

        assertThat(broken).as("broken links in %s", page).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"docs/README.md, docs/(?!internals/).+/.+", "CONTRIBUTING.md, docs/internals/.+"})
    void shouldListEveryPageInItsIndex(String name, String pages) {
        Path index = Repository.ROOT.resolve(name);
        List<Path> listed = LINK.matcher(text(index))
                .results()
                .map(link -> index.resolveSibling(link.group(1)))
                .toList();

        assertThat(files(pages + "\\.md")).isNotEmpty().isSubsetOf(listed);
    }

    @Test
    void shouldNameOnlyPagesThatExistInSourcesAndManifests() {
        List<String> missing = files("\\.ci/.*|.*\\.(java|xml|ya?ml|json|properties|html|js|sh)|NOTICE")
                .flatMap(ManualTest::missingPages)
                .toList();

        assertThat(missing).as("names of pages that do not exist").isEmpty();
    }

    @Test
    void shouldNameOnlyTheVersionOfTheBuild() {
        String built = versions(Repository.ROOT.resolve("pom.xml")).findFirst().orElseThrow();

        assertThat(files("README\\.md|(docs|examples|benchmarks)/.*\\.(md|yaml)"))
                .isNotEmpty()
                .allSatisfy(page -> assertThat(versions(page)).allMatch(built::equals, "is " + built));
    }

    private static Stream<String> versions(Path file) {
        return VERSION.matcher(text(file)).results().map(version -> version.group(1));
    }

    /** An example's imports need not be adjacent in the test. */
    private static Stream<String> parts(String block) {
        return block.startsWith("import ") ? block.lines() : Stream.of(block);
    }

    /** A source may name a page by the end of its path. */
    private static Stream<String> missingPages(Path source) {
        String text = text(source);
        if (!text.contains(".md") && !text.contains("docs/")) {
            return Stream.empty();
        }
        return PAGE_NAME
                .matcher(URL.matcher(text).replaceAll(""))
                .results()
                .filter(name ->
                        FILES.stream().noneMatch(file -> file.endsWith(name.group(1)) && exists(file, name.group(2))))
                .map(name -> Repository.name(source) + ": " + name.group());
    }

    private static boolean exists(Path target, String anchor) {
        return Files.exists(target) && (anchor.isEmpty() || hasAnchor(prose(target), anchor));
    }

    private static boolean hasAnchor(String text, String anchor) {
        return text.lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", ""))
                .anyMatch(heading -> heading.strip().replace(' ', '-').equals(anchor));
    }

    /** Without code blocks, whose comments look like headings. */
    private static String prose(Path page) {
        return CODE_BLOCK.matcher(text(page)).replaceAll("");
    }

    private static Stream<Path> files(String regex) {
        return FILES.stream().filter(file -> Repository.name(file).matches(regex));
    }
}
