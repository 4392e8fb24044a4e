package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ShopCluster.Ended;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The jar as it is used: in a process of its own, and without anything beside it. */
class CliJarIT {

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofOne();

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String JAR = System.getProperty("confab.cli.jar", "");

    /** A file with the options that make a JVM start quickly. */
    private static Path options;

    @TempDir
    Path home;

    /** Most of a command's time goes to loading classes. If this JVM cannot write an archive of them, the others start without one. */
    @BeforeAll
    static void archiveClasses(@TempDir Path directory) throws Exception {
        Path archive = directory.resolve("confab.jsa");
        options = Files.writeString(
                directory.resolve("options"), "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xlog:disable\n");
        exitCode(process(List.of(JAVA, "@" + options, "-XX:ArchiveClassesAtExit=" + archive, "-jar", JAR, "get"))
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)
                .start());
        String quoted = '"' + archive.toString().replace('\\', '/') + '"';
        Files.writeString(options, "-XX:SharedArchiveFile=" + quoted, StandardOpenOption.APPEND);
    }

    @Test
    void shouldPrintAValueInAnyScriptAndNothingElse() throws Exception {
        // given
        shop.map("jar/one").put("greeting", "\u4f60\u597d").join();

        // when it runs without flags
        Process get = process(List.of(JAVA, "-jar", JAR, "get", "jar/one", "greeting"))
                .start();
        byte[] out = get.getInputStream().readAllBytes();
        byte[] err = get.getErrorStream().readAllBytes();

        // then
        assertThat(err).asString(StandardCharsets.UTF_8).isEmpty();
        assertThat(out).asString(StandardCharsets.UTF_8).isEqualTo("\u4f60\u597d\n");
        assertThat(exitCode(get)).isZero();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldRunANodeThatLogsAndClosesOnSigterm() throws Exception {
        Ended ended = shell("""
                unset CONFAB_SEEDS; mkfifo ready
                "$JAVA" @"$OPTIONS" -jar "$JAR" node --listen 127.0.0.1:0 --status-page 127.0.0.1:0 > ready &
                exec < ready; read line; echo "$line"; kill $!; cat; wait $!""");

        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(ended.out()).contains("is ready at 127.0.0.1:", "export CONFAB_SEEDS=127.0.0.1:");
        assertThat(ended.err()).contains("INFO Node - [node] stopped at");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldMakeAndRenewCertificatesWhateverClusterTheEnvironmentNames() throws Exception {
        Ended ended = shell("""
                set -e; export CONFAB_CONFIG=missing.properties
                confab init trial localhost
                confab issue 127.0.0.2 --directory trial --json
                cd trial; confab issue --renew --json""");

        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(ended.err()).isEmpty();
        assertThat(ended.out())
                .containsSubsequence(
                        "export CONFAB_CONFIG=" + home.toRealPath() + "/trial/operator/confab.properties",
                        "https://localhost:7602/console/",
                        "\"confab:trial:node:127.0.0.2\"",
                        "\"127.0.0.2/node.pem\"",
                        "\"operator/node.pem\"");
        assertThat(home.resolve("trial/127.0.0.2/confab.properties"))
                .content()
                .contains("confab.cluster=trial\n", "confab.seeds=localhost:7600\n");
    }

    @Test
    void shouldReadEveryFormat() throws Exception {
        shop.map("jar/two").put("a.b", "0").join();
        for (String[] file : new String[][] {
            {"yaml", "a: {b: 1}"},
            {"json", "{\"a\": {\"b\": 2}}"},
            {"properties", "a.b=3"},
            {"hocon", "a { b = 4 }"},
            {"env", "export a.b='5'"}
        }) {
            // when
            Process imported = start("import", "jar/two", "-", "--format", file[0]);
            imported.getOutputStream().write(file[1].getBytes(StandardCharsets.UTF_8));
            imported.getOutputStream().close();

            // then
            assertThat(imported.getErrorStream().readAllBytes())
                    .asString(StandardCharsets.UTF_8)
                    .isEmpty();
            assertThat(exitCode(imported)).isZero();
            shop.node().sync().join();
            assertThat(file[1]).contains(shop.map("jar/two").get("a.b").orElseThrow());
        }
    }

    @Test
    void shouldEncryptAndDecrypt() throws Exception {
        // given
        TestSealKey key = TestSealKey.generate();
        shop.node().sealing("jar-sealed").to(key.publicKey()).join();
        Path value = Files.writeString(home.resolve("value"), "s3cret\n");
        Path publicKey = key.writePublic(home.resolve("a.pub"));

        // when
        Process seal = start("seal", "jar-sealed", "a", "--file=" + value, "--public-key=" + publicKey);
        String sealed = new String(seal.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        shop.map("jar-sealed").put("a", sealed.strip()).join();
        Process get = start("get", "jar-sealed", "a", "--key-file=" + key.writePrivate(home.resolve("a.key")));

        // then
        assertThat(sealed).startsWith("{sealed:1:");
        assertThat(get.getInputStream().readAllBytes())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("s3cret\n");
        assertThat(exitCode(get)).isZero();
    }

    @Test
    void shouldEndQuietlyIfNobodyReadsOn() throws Exception {
        // given
        shop.map("jar/three").put("a", "0").join();
        Process watch = start("watch", "jar/three");

        // when
        watch.getInputStream().close();
        while (watch.isAlive()) {
            shop.map("jar/three").put("a", "1").join();
            watch.waitFor(100, TimeUnit.MILLISECONDS);
        }

        // then
        assertThat(watch.getErrorStream().readAllBytes())
                .asString(StandardCharsets.UTF_8)
                .isEmpty();
        assertThat(exitCode(watch)).isZero();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldStoreWhatWasTypedOrRefuseIt() throws Exception {
        // given
        Files.writeString(home.resolve("oncall"), "another-key");

        // when
        Ended ended = shell(
                "export LC_ALL=C.UTF-8; confab put jar/typed --because=-hotfix @oncall '@@Gr\u00fc\u00dfe ${user.home}'");
        Ended posix = shell("export LC_ALL=POSIX; confab put jar/typed posix Gr\u00fcn");
        Ended latin = shell("confab put jar/typed latin \"$(printf 'Gr\\374n')\"");

        // then
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(List.of(posix, latin)).allSatisfy(refused -> {
            assertThat(refused.exitCode()).isEqualTo(2);
            assertThat(refused.err()).contains("argument 4 cannot be decoded", "LC_ALL=C.UTF-8");
        });
        shop.node().sync().join();
        assertThat(shop.map("jar/typed").toMap()).isEqualTo(Map.of("@oncall", "@@Gr\u00fc\u00dfe ${user.home}"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldNameTheRemedyForADirectoryThatThePosixLocaleCannotName() throws Exception {
        String prepare = "export LC_ALL=POSIX; d=\"$PWD/j\u00fcrgen\"; mkdir -p \"$d\"; trap 'rmdir \"$d\"' EXIT; ";

        Ended asHome = shell(prepare + "export HOME=\"$d\"; confab get");
        Ended inside = shell(prepare + "cd \"$d\"; confab get");

        assertThat(asHome.exitCode()).isEqualTo(2);
        assertThat(asHome.err()).contains("LC_ALL=C.UTF-8").hasLineCount(1);
        if (inside.exitCode() != 0) { // not every JDK fails there
            assertThat(inside.err()).contains("LC_ALL=C.UTF-8").hasLineCount(1);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void shouldLeaveAFileToItsOwner() throws Exception {
        shop.map("jar/owner").put("a", "1").join();

        Ended ended = shell("touch a.yml; chown 12345:23456 a.yml; chmod 640 a.yml;"
                + " confab export jar/owner a.yml; stat -c '%u %g %a' a.yml");

        assertThat(ended.out()).isEqualTo("1 keys are in a.yml\n12345 23456 640\n");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldFailIfItsOutputIsLost() throws Exception {
        // given
        shop.map("jar/full").put("a", "1").join();

        // when
        Ended full = shell("confab get jar/full a > /dev/full");
        Process export = start("export", "jar/full");
        export.getInputStream().close();

        // then
        assertThat(full.exitCode()).isEqualTo(1);
        assertThat(full.err()).contains("output is missing or cut off").hasLineCount(1);
        assertThat(exitCode(export)).isEqualTo(1);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldNameTheLimitOfAnEndlessInput() throws Exception {
        Ended put = shell("confab put jar/large a --file - < /dev/zero");
        Ended imported = shell("confab import jar/large /dev/zero --format yaml");

        assertThat(put.exitCode()).isEqualTo(1);
        assertThat(put.err()).contains("VALUE_BYTES allows at most 1048576");
        assertThat(imported.exitCode()).isEqualTo(1);
        assertThat(imported.err()).contains("at most 8388608 bytes (fileBytesMax)");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldRefuseSubstitutionsThatFillTheMemory() throws Exception {
        StringBuilder text = new StringBuilder("a0 = x\n");
        for (int i = 0; i < 40; i++) {
            text.append("a" + (i + 1) + " = ${a" + i + "}${a" + i + "}\n");
        }
        Files.writeString(home.resolve("large.conf"), text);

        Ended ended = shell("confab import jar/large large.conf");

        assertThat(ended.exitCode()).isNotZero();
        assertThat(ended.err())
                .contains("large.conf", "substitutions that multiply")
                .doesNotContain("OutOfMemoryError");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldReplaceAFileWholeOrNotAtAll() throws Exception {
        // given
        shop.map("jar/file").put("a", "x".repeat(200_000)).join();
        Path file = Files.writeString(home.resolve("good.properties"), "a=good");

        // when
        Ended ended = shell("ulimit -f 100; confab export jar/file good.properties");

        // then
        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.err()).contains("good.properties");
        assertThat(file).hasContent("a=good");
        assertThat(home).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldNameTheModuleThatAUrlNeeds() throws Exception {
        Ended ended = shell("""
                unset CONFAB_SEEDS
                "$JAVA" --limit-modules java.base -jar "$JAR" get --url http://127.0.0.1:1 a b""");

        assertThat(ended.err()).startsWith("--url needs the module java.net.http");
    }

    /** Runs a line in a shell. The line is in a file, so that the locale of this JVM cannot change it. */
    private Ended shell(String line) throws Exception {
        Files.writeString(
                home.resolve("line.sh"),
                "confab() { \"$JAVA\" -Xmx64m @\"$OPTIONS\" -jar \"$JAR\" \"$@\"; }\n" + line + "\n");
        ProcessBuilder builder = process(List.of("sh", "line.sh")).directory(home.toFile());
        builder.environment().putAll(Map.of("JAVA", JAVA, "JAR", JAR, "OPTIONS", options.toString()));
        Process process = builder.redirectOutput(home.resolve("out").toFile())
                .redirectError(home.resolve("err").toFile())
                .start();
        return new Ended(
                exitCode(process), Files.readString(home.resolve("out")), Files.readString(home.resolve("err")));
    }

    private static int exitCode(Process process) throws InterruptedException {
        assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    private static Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(JAVA, "@" + options, "-jar", JAR));
        command.addAll(List.of(arguments));
        return process(command).start();
    }

    private static ProcessBuilder process(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        builder.environment().remove("JDK_JAVA_OPTIONS");
        builder.environment().putAll(shop.environment());
        return builder;
    }
}
