package dev.confab.nativetest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.cli.InProcessCommand;
import dev.confab.fixtures.FreePorts;
import dev.confab.nativetest.voter.Voter;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestIssuer;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The files and addresses of three {@link Voter}s, each of which can run in this JVM or as a process. Closing it ends all that it has
 * started. Confined to the test's thread.
 */
final class Cluster implements AutoCloseable {

    static final int SIZE = 3;
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Path home;
    private final TestIssuer issuer;
    private final List<String> addresses = FreePorts.addresses(SIZE);
    private final List<Integer> apiPorts = FreePorts.ports(SIZE);
    private final List<String> pages = FreePorts.addresses(SIZE);
    private final Map<Integer, Confab> nodes = new HashMap<>();
    private final List<Program> programs = new ArrayList<>();

    Cluster(Path parent) throws IOException {
        home = Files.createTempDirectory(parent, "cluster");
        issuer = new TestIssuer(home, Voter.ISSUER);
        Files.copy(Path.of(issuer.options().keys()), home.resolve("keys.json"));
        Files.copy(TestAuthority.certificate(Voter.CERTIFICATE_NAME), home.resolve("node.pem"));
        Files.copy(TestAuthority.key(Voter.CERTIFICATE_NAME), home.resolve("node.key"));
        Files.copy(TestAuthority.authority(), home.resolve("authority.pem"));
        Files.createDirectory(home.resolve("backups"));
        write("writer.token", "a".repeat(64));
        useToken("a".repeat(64));
        write("shop.token", "b".repeat(64));
        TestSealKey key = TestSealKey.generate();
        key.writePrivate(home.resolve("seal.key"));
        key.writePublic(home.resolve("seal.pub"));
    }

    static String name(int number) {
        return "voter-" + number;
    }

    Path file(String name) {
        return home.resolve(name);
    }

    Path write(String name, String text) throws IOException {
        return Files.writeString(file(name), text);
    }

    /** Gives the command line this token. At first it has one from a file, with which it may write everything. */
    void useToken(String token) throws IOException {
        write("command.token", token);
    }

    TestIssuer issuer() {
        return issuer;
    }

    List<String> addresses() {
        return addresses;
    }

    String api(int number) {
        return "https://localhost:" + apiPorts.get(number);
    }

    String page(int number) {
        return "http://" + pages.get(number);
    }

    /** Waits until they are ready. */
    void startInThisJvm(int... numbers) {
        IntStream.of(numbers).forEach(number -> nodes.put(number, Confab.start(Voter.options(arguments(number)))));
        IntStream.of(numbers).forEach(number -> node(number).awaitReady(PATIENCE));
    }

    Confab node(int number) {
        return nodes.get(number);
    }

    /** Does not wait. */
    Program launch(int number, Build build) {
        List<String> command = new ArrayList<>(build.voter());
        command.addAll(arguments(number));
        return adopt(Program.answering(command, file(name(number) + ".log")));
    }

    Program adopt(Program program) {
        programs.add(program);
        return program;
    }

    /** Runs the command line through that voter's API. {@code @name} is one of the files, and {@code ~} a space within an argument. */
    String command(int number, String line) {
        List<String> arguments = new ArrayList<>();
        for (String word : line.split(" ", -1)) {
            arguments.add(word.startsWith("@") ? file(word.substring(1)).toString() : word.replace('~', ' '));
        }
        arguments.addAll(List.of(
                "--timeout=1m",
                "--url=" + api(number),
                "--url-authority=" + file("authority.pem"),
                "--token-file=" + file("command.token")));
        return InProcessCommand.run(arguments);
    }

    /** As {@link #command}, but fails unless the exit code is 0. */
    String succeed(int number, String line) {
        String result = command(number, line);
        assertThat(result).as(line).startsWith("exit 0");
        return result;
    }

    /** Fails if a program has logged that it lacks something. */
    @Override
    public void close() {
        programs.forEach(Program::close);
        nodes.values().parallelStream().forEach(Confab::close);
        programs.forEach(program -> assertThat(program.log()).doesNotContainPattern(Program.LACK));
    }

    private List<String> arguments(int number) {
        List<String> arguments = new ArrayList<>(List.of(
                home.toString(),
                name(number),
                addresses.get(number),
                "127.0.0.1:" + apiPorts.get(number),
                pages.get(number)));
        arguments.addAll(addresses);
        return arguments;
    }
}
