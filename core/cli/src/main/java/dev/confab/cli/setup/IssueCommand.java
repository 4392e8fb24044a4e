package dev.confab.cli.setup;

import static dev.confab.cli.setup.ClusterFiles.OPTIONS;

import dev.confab.cli.ProgramCommand;
import dev.confab.cli.Report;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.ShellLine;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a node to the directory that {@link InitCommand} made, or renews its certificates. */
@Command(
        description = "Makes the directory of another node, or renews all certificates, with the authority of init.",
        footer = {
            "  confab issue 10.0.0.4",
            "  confab issue 10.0.0.5 --voter",
            "  confab issue --renew --directory shop",
            "",
            "It contacts nobody, and no running node needs a restart."
        })
public final class IssueCommand extends ProgramCommand {

    @Parameters(arity = "0..1", paramLabel = "HOST", description = "A name or an IP address, perhaps with a port.")
    private @Nullable String given;

    @Option(
            names = "--voter",
            description = "Let it vote, as in place of a lost host. It gets all rights, the console, and secrets.key.")
    private boolean isVoter;

    @Option(names = "--renew", description = "Sign all certificates for another year, with the same names and keys.")
    private boolean isRenewal;

    @Option(
            names = "--directory",
            paramLabel = "DIRECTORY",
            description = "The one that confab init made; by default the working directory.")
    private Path path = Path.of("");

    @Override
    public Integer call() {
        if (given != null && !isRenewal) {
            return finish(issue(Host.parse(given)));
        } else if (given == null && isRenewal && !isVoter) {
            return finish(renew());
        }
        throw new IllegalArgumentException("give either a HOST, with or without --voter, or --renew alone");
    }

    private Report issue(Host host) {
        ClusterDirectory directory = new ClusterDirectory(path, Instant.now());
        String name = directory.issue(host, isVoter, program()::warn);
        Path made = path.resolve(host.name()).toAbsolutePath().normalize();
        String text = "Made " + made + ". Copy it to that host, and start your service or confab node there\n"
                + "with CONFAB_CONFIG=DIRECTORY/" + OPTIONS + ". No other node needs a restart.\n"
                + (isVoter ? adviceOnVoter(host) : adviceOnFollower(name))
                + "Its certificate expires at " + directory.expires() + ".\n";
        return Report.done(
                text,
                Json.object(
                        "directory", made.toString(),
                        "node", host.name(),
                        "certificate", name,
                        "expires", directory.expires().toString()));
    }

    private static String adviceOnVoter(Host host) {
        return "If it replaces a lost host, first write " + host.address() + " in that host's place in confab.seeds,\n"
                + "in each " + OPTIONS + " here and on the hosts. Otherwise a node that starts reports the lost seed.\n"
                + "The vote moves once the lost voter has been unreachable for voter-patience, by default 2 minutes.\n";
    }

    private static String adviceOnFollower(String name) {
        return "It never votes. If it is to read sealed values, also give it authority/secrets.key.\n"
                + "Once grants are enforced, it needs one to take part in rollouts:\n  "
                + ShellLine.of("confab access grant", "cert:" + name, "NAMESPACE", "READ") + "\n";
    }

    private Report renew() {
        ClusterDirectory directory = new ClusterDirectory(path, Instant.now());
        List<String> files = directory.renew().stream().map(Path::toString).toList();
        String text = "Renewed until " + directory.expires() + ":\n"
                + Escapes.lines(files.stream().map(file -> "  " + file))
                + "Copy each file over the old one wherever its directory is in use. Nodes load it without a restart.\n";
        return Report.done(
                text, Json.object("files", files, "expires", directory.expires().toString()));
    }
}
