package dev.confab.faulttest.shortage;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Status;
import dev.confab.gossip.transport.Tls;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.runtime.Connection;
import dev.confab.sealing.SealKey;
import dev.confab.testing.TestAuthority;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * An application that uses all parts of its node. Commands and answers are text, so that it can run in another class loader or process.
 * An answer begins with {@code ok} or {@code error}. Takes one command at a time.
 */
public final class Application implements UnaryOperator<String> {

    static final String OK = "ok ";
    static final String FOLLOWER = "follower";

    private static final Duration WRITE_DEADLINE = Duration.ofSeconds(5);

    private final String name;
    private final Path home;
    private final Confab confab;
    private final Writer writer;
    private NodeChecks checks;

    /** Starts the node. The arguments are name, address, home and seeds. */
    public Application(List<String> arguments) {
        name = arguments.get(0);
        home = Path.of(arguments.get(2));
        ConfabOptions.Builder options = ConfabOptions.builder()
                .cluster("test")
                .node(name)
                .label("name", name)
                .listen(arguments.get(1))
                .seeds(arguments.subList(3, arguments.size()))
                .dataDirectory(home.resolve(name))
                .backups(home.resolve("backups"))
                .unseal(Writer.SEALED, SealKey.pem(home.resolve("seal.key")))
                .writeDeadline(WRITE_DEADLINE)
                .tls(Tls.pem(home.resolve("tls.pem"), home.resolve("tls.key"), home.resolve("ca.pem"))
                        .voters(TestAuthority.VOTER));
        confab = Confab.start(options.build());
        writer = new Writer(confab, name);
    }

    @Override
    public String apply(String command) {
        try {
            return OK + answer(command);
        } catch (Exception | LinkageError e) {
            return "error " + e;
        }
    }

    private Object answer(String command) throws Exception {
        switch (command) {
            case "check" -> {
                return checks.checkAll();
            }
            case "status" -> {
                return describe(confab.status());
            }
            case "admits" -> {
                Status status = confab.status();
                return status.problem().isPresent() && (status.hasFailed() || status.connection() != Connection.READY);
            }
            case "sync" -> finish(confab.sync());
            case "prepare" -> prepare();
            case "subscribe" -> checks = new NodeChecks(confab, writer, home);
            case "roll-out" -> rollOut();
            case "resume" -> {
                checks.beginRound();
                writer.resume();
            }
            case "pause" -> writer.pause();
            case "write" -> finish(writer.writeEachKind());
            case "lead" -> lead();
            case "close" -> {
                writer.close();
                confab.close();
            }
            default -> throw new IllegalArgumentException("unknown command: " + command);
        }
        return "";
    }

    private void prepare() throws Exception {
        finish(confab.sealing(Writer.SEALED).to(home.resolve("seal.pub")));
        finish(writer.put(Writer.SEALED));
        finish(writer.put(Writer.PLAIN));
    }

    private void rollOut() throws Exception {
        rollOut(NodeChecks.FOR_NODES, Audience.nodes().label("name", FOLLOWER));
        rollOut(NodeChecks.FOR_REQUESTS, Audience.requests());
    }

    private void rollOut(String namespace, Audience audience) throws Exception {
        if (confab.rollouts().stream()
                .noneMatch(each -> each.phase().isOpen() && each.audience().equals(audience))) {
            finish(confab.rollout()
                    .put(namespace, NodeChecks.CANDIDATE, NodeChecks.CANDIDATE)
                    .to(audience)
                    .steps(Step.percent(100))
                    .observe(Duration.ofHours(12))
                    .start());
        }
    }

    private void lead() throws Exception {
        if (!confab.leader().equals(Optional.of(name))) {
            finish(confab.transferLeadership(name));
        }
        finish(writer.put(Writer.PLAIN));
        NodeChecks.expect("leader", Optional.of(name), confab.leader());
    }

    private static void finish(CompletableFuture<?> future) throws Exception {
        future.get(2 * WRITE_DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static String describe(Status status) {
        return status.connection() + " hasFailed=" + status.hasFailed() + " revision="
                + status.head().revision() + " leader=" + status.leader().orElse("none") + " term=" + status.term()
                + " voters=" + status.voters() + " problem=" + status.problem().orElse("none");
    }
}
