package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The archive, unpacked into a directory with a space in its name. */
@DisabledOnOs(OS.WINDOWS)
final class ArchiveIT {

    private static final String VERSION = System.getProperty("confab.cli.version", "");

    @TempDir
    static Path home;

    /** Also writes a fake Java that prints its arguments, or the version in {@code FULL_VERSION}. */
    @BeforeAll
    static void unpack() throws Exception {
        Ended ended = shell("""
                set -e
                mkdir -p 'my tools' 'fake java/bin'
                tar -xzf "$ARCHIVE" -C 'my tools'
                cat > 'fake java/bin/java' << 'END'
                #!/bin/sh
                if [ "$1" = -fullversion ]; then
                    printf 'NOTE: Picked up JDK_JAVA_OPTIONS: -Da="1.2"\\nopenjdk full version "%s"\\n' "$FULL_VERSION" >&2
                else
                    printf '[%s]' "$@"
                fi
                END
                chmod +x 'fake java/bin/java'
                """);
        assertThat(ended).isEqualTo(new Ended(0, "", ""));
    }

    @Test
    void shouldHoldTheLicencesAndBeReadableByAll() throws Exception {
        String listing = shell("tar -tvzf \"$ARCHIVE\"").out();

        assertThat(listing)
                .contains(
                        "/LICENSE",
                        "/NOTICE",
                        "/licenses/slf4j.txt",
                        "/licenses/preact.txt",
                        "/licenses/Schubfach-LICENSE");
        assertThat(listing.lines()).allMatch(line -> line.matches("([d-]rwxr-xr-x|-rw-r--r--) .*"));
    }

    @ParameterizedTest
    @CsvSource({"reload-haproxy", "reload-nginx", "reload-prometheus"})
    void shouldHoldAnExecutableReloadRecipe(String recipe) throws Exception {
        assertThat(root().resolve("recipes").resolve(recipe))
                .isExecutable()
                .hasSameBinaryContentAs(Path.of("../../examples/agent", recipe));
    }

    @Test
    void shouldEndTheLinesOfTheBatchFileWithCrLf() throws Exception {
        assertThat(shell("cat \"$ROOT/bin/confab.cmd\"").out()).endsWith("\r\n").doesNotContainPattern("[^\r]\n");
    }

    @Test
    void shouldRunThroughAChainOfLinks() throws Exception {
        Ended ended = shell("""
                mkdir -p 'a b/c'
                ln -s "$ROOT/bin" linked-bin
                ln -s ../../linked-bin/confab 'a b/c/first'
                ln -s c/first 'a b/second'
                ln -s "$PWD/a b/second" third
                sh third --version""");

        assertThat(ended).isEqualTo(new Ended(0, VERSION + "\n", ""));
    }

    @ParameterizedTest
    @CsvSource({"LC_ALL=POSIX", "LANG=", "LANG=xx_XX.UTF-8"})
    void shouldDecodeArgumentsAsUtf8InThePosixLocale(String locale) throws Exception {
        Ended ended = shell("unset LC_ALL LC_CTYPE; " + locale + " confab \"$(printf 'gr\\303\\274n')\"");

        assertThat(ended.err()).contains("gr\u00fcn");
    }

    @Test
    void shouldPassOnTheExitCode() throws Exception {
        assertThat(shell("confab no-such-command").exitCode()).isEqualTo(ExitCode.WRONG_CALL);
    }

    @Test
    void shouldPassArgumentsUnchangedToTheJavaOnThePath() throws Exception {
        Ended ended = shell("unset JAVA_HOME; PATH=\"$PWD/fake java/bin:$PATH\" confab put '' 'a  b' '*' '$HOME'");

        assertThat(ended.out()).endsWith("/lib/confab-cli.jar][put][][a  b][*][$HOME]");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            confab get,                                [-XX:TieredStopAtLevel=1][-jar]
            confab --cluster shop node,                [-jar]
            confab --cluster agent node,               [-jar]
            confab init shop localhost,                [-jar]
            confab put prod/shop agent node,           [-XX:TieredStopAtLevel=1][-jar]
            confab agent,                              [-XX:+UseSerialGC][-Xms32m][-jar]
            confab --cluster node --url=u --json agent, [-XX:+UseSerialGC]
            CONFAB_JAVA_OPTS=-XX:+UseG1GC confab agent, [-XX:+UseG1GC][-jar]
            CONFAB_JAVA_OPTS="-Xmx1g -cp *" confab get, [-Xmx1g][-cp][*][-jar]
            JAVA_TOOL_OPTIONS=-Xint confab get,        [-jar]
            JDK_JAVA_OPTIONS=-Xint confab get,         [-jar]
            _JAVA_OPTIONS=-Xint confab get,            [-jar]
            """)
    void shouldChooseJvmOptionsByTheCommandUnlessTheUserHasAny(String line, String options) throws Exception {
        assertThat(shell("JAVA_HOME='fake java' " + line).out()).startsWith(options);
    }

    @Test
    void shouldFindTheCommandAfterEachOption() throws Exception {
        List<OptionSpec> options = new CommandLine(new ConfabCommand(Console.ofProcess(), Map.of()))
                .getCommandSpec()
                .options();

        assertThat(options)
                .filteredOn(option -> !option.usageHelp() && !option.versionHelp())
                .extracting(option -> option.longestName() + (option.arity().min() > 0 ? " get" : ""))
                .contains("--insecure", "--url get")
                .allSatisfy(option -> assertThat(shell("JAVA_HOME='fake java' confab " + option + " node")
                                .out())
                        .startsWith("[-jar]"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            JAVA_HOME=missing confab,                                 JAVA_HOME is missing
            JAVA_HOME= PATH="$ROOT/bin" confab,                       no java on the PATH
            mkdir copy; cp "$ROOT/bin/confab" copy; copy/confab,      instead of copying
            """)
    void shouldSayWhatIsMissing(String line, String message) throws Exception {
        Ended ended = shell(line);

        assertThat(ended.err()).contains(message).hasLineCount(1);
        assertThat(ended.exitCode()).isEqualTo(127);
    }

    @ParameterizedTest
    @CsvSource({"1.8.0_452-b09", "9+181", "11.0.27+6", "16-ea+3"})
    void shouldNameTooOldAJavaInOneLine(String version) throws Exception {
        Ended ended = runWithJava(version);

        assertThat(ended.err())
                .contains("is Java " + version + "; install Java 17")
                .hasLineCount(1);
        assertThat(ended.out()).isEmpty();
        assertThat(ended.exitCode()).isEqualTo(127);
    }

    @ParameterizedTest
    @CsvSource({"17+35", "17.0.15+6", "26-ea+1", "100+1", "unknown"})
    void shouldStartAnyOtherJava(String version) throws Exception {
        Ended ended = runWithJava(version);

        assertThat(ended.out()).startsWith("[-XX:").endsWith("[get]");
        assertThat(ended.err()).isEmpty();
    }

    @Test
    void shouldRunANodeWithJvmOptionsUntilSigterm() throws Exception {
        Ended ended = shell("""
                mkfifo ready
                CONFAB_JAVA_OPTS=-Xmx256m confab node --listen 127.0.0.1:0 --status-page 127.0.0.1:0 > ready &
                exec < ready; read line; kill $!; wait $!""");

        assertThat(ended.err()).contains("stopped at").doesNotContain("CONFAB_JAVA_OPTS");
        assertThat(ended.exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"hist, history", "access who, whoami", "node --data, --data-directory", "get --js, --json"})
    void shouldCompleteCommandsAndOptions(String typed, String completed) throws Exception {
        Programs.assumeRuns("bash", "--version");

        Ended ended = shell("COMP_LINE='confab " + typed + "' " + """
                bash -c 'source "$ROOT/completion/confab.bash"
                COMP_WORDS=($COMP_LINE); COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
                _complete_confab; echo "${COMPREPLY[@]}"'
                """);

        assertThat(ended.out()).isEqualTo(completed + "\n");
    }

    @Test
    void shouldKeepTheCompletionOfFileNames() throws Exception {
        assertThat(shell("grep '[-+]o default' \"$ROOT/completion/confab.bash\"")
                        .out())
                .contains("-o default confab")
                .doesNotContain("+o default");
    }

    private static Ended runWithJava(String version) throws Exception {
        return shell("JAVA_HOME='fake java' FULL_VERSION=" + version + " confab get");
    }

    private static Path root() {
        return home.resolve("my tools/confab-" + VERSION);
    }

    private static Ended shell(String script) throws Exception {
        Path root = root();
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).directory(home.toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "ARCHIVE", System.getProperty("confab.cli.archive", ""),
                        "HOME", home.toString(),
                        "JAVA_HOME", System.getProperty("java.home"),
                        "PATH", root.resolve("bin") + ":" + System.getenv("PATH"),
                        "ROOT", root.toString()));
        Path out = home.resolve("out");
        Path err = home.resolve("err");
        Process process =
                builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try {
            assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
            return new Ended(process.exitValue(), Files.readString(out), Files.readString(err));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
