package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.PeerStatus;
import dev.confab.Status;
import dev.confab.internal.text.Escapes;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        description = "Shows who leads, who votes, and how far each node is. Ends with 3 if nobody leads.",
        footer = {"", "Example:", "  confab status"})
final class StatusCommand extends ClusterCommand {

    private static final Duration LOOK_AGAIN = Duration.ofMillis(20);

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long to wait for word from all nodes; 1s by default, hundreds of them take longer.")
    private Duration wait = Duration.ofSeconds(1);

    @Override
    Report run(Confab confab) {
        awaitWord(confab);
        Status status = confab.status();
        List<PeerStatus> nodes = applications(confab);
        Table table = new Table("NODE", "ROLE", "STATE", "REVISION", "BEHIND", "HEARD", "ADDRESS");
        nodes.forEach(node -> table.row(
                node.node(),
                role(node),
                state(node),
                node.head().map(head -> String.valueOf(head.revision())).orElse("?"),
                node.lag().isPresent() ? node.lag().getAsLong() : "?",
                node.lastHeard().map(StatusCommand::ago).orElse("not yet"),
                node.address()));
        List<String> silent = SilentSeeds.of(program().seeds(), nodes);
        silent.forEach(seed -> table.row("?", "seed", "silent", "?", "?", "never", seed));
        String leader = status.leader().map(name -> "led by " + name).orElse("led by nobody");
        String problem = status.problem()
                .map(text -> "problem: " + Escapes.line(text) + "\n")
                .orElse("");
        return new Report(
                status.leader().isPresent() ? ExitCode.DONE : ExitCode.NO_QUORUM,
                "revision " + status.head().revision() + ", " + leader + "\n" + problem + "\n" + table,
                "",
                Json.object(
                        "revision", status.head().revision(),
                        "leader", status.leader(),
                        "rules", status.rules(),
                        "problem", status.problem(),
                        "nodes", nodes.stream().map(StatusCommand::json).toList(),
                        "silentSeeds", silent));
    }

    /** Those who live tell a newcomer how far they are within a second, as a rule. */
    private void awaitWord(Confab confab) {
        long untilNanos = System.nanoTime() + wait.toNanos();
        try {
            while (System.nanoTime() - untilNanos < 0
                    && applications(confab).stream().anyMatch(StatusCommand::isSilent)) {
                Thread.sleep(LOOK_AGAIN.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // shows what there is
        }
    }

    private static boolean isSilent(PeerStatus node) {
        return !node.state().isGone() && node.head().isEmpty();
    }

    /** Without nodes that are commands as this one. */
    private static List<PeerStatus> applications(Confab confab) {
        return confab.peers().stream()
                .filter(node -> !Connection.LABEL_VALUE.equals(node.labels().get(Connection.LABEL)))
                .toList();
    }

    private static String role(PeerStatus node) {
        return switch (node.role()) {
            case LEADER -> "leader";
            case VOTER -> "voter";
            case PLAIN -> "follower";
        };
    }

    private static String state(PeerStatus node) {
        return node.state().name().toLowerCase(Locale.ROOT);
    }

    private static String ago(Duration age) {
        return age.toSeconds() + " s ago";
    }

    private static Map<String, Object> json(PeerStatus node) {
        OptionalLong lag = node.lag();
        return Json.object(
                "node", node.node(),
                "role", role(node),
                "state", state(node),
                "revision", node.head().map(head -> head.revision()),
                "behind", lag.isPresent() ? lag.getAsLong() : null,
                "heardMillisAgo", node.lastHeard().map(Duration::toMillis),
                "address", node.address(),
                "labels", node.labels());
    }
}
