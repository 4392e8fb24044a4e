package dev.confab.cli.setup;

import static dev.confab.cli.setup.ClusterFiles.OPERATOR;
import static dev.confab.cli.setup.ClusterFiles.OPTIONS;

import dev.confab.cli.ProgramCommand;
import dev.confab.cli.Report;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.ShellLine;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Makes the directory of a new cluster. */
@Command(
        description = "Makes the certificates and options of a new cluster: a directory for each host, and yours.",
        footer = {
            "  confab init shop 10.0.0.1 10.0.0.2 10.0.0.3",
            "  confab init trial localhost",
            "",
            "It contacts nobody, and overwrites nothing. confab issue adds a node, and renews the certificates."
        })
public final class InitCommand extends ProgramCommand {

    private static final Set<Integer> VOTER_COUNTS = Set.of(1, 3, 5, 7);

    @Parameters(index = "0", paramLabel = "CLUSTER", description = "The name of the cluster, and of the new directory.")
    private String cluster = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "HOST",
            description = "The voters: 3, 5 or 7, or one for a trial. Each is a name or an IP address, perhaps with a"
                    + " port in place of 7600. The console takes that port plus 2.")
    private List<String> given = new ArrayList<>();

    @Override
    public Integer call() {
        if (!cluster.matches("[a-z0-9][a-z0-9-]{0,39}")) {
            throw new IllegalArgumentException("expected the cluster's name first, of at most 40 lowercase letters,"
                    + " digits and hyphens, found " + Escapes.json(cluster));
        }
        List<Host> hosts = hosts();
        Path directory = Path.of(cluster);
        ClusterDirectory made = ClusterDirectory.create(directory, hosts, Instant.now(), program()::warn);
        return finish(report(directory.toAbsolutePath(), hosts, made.expires()));
    }

    private List<Host> hosts() {
        if (!VOTER_COUNTS.contains(given.size())) {
            throw new IllegalArgumentException("expected 3, 5 or 7 hosts, or one for a trial, found " + given.size()
                    + ". They are the voters, and an even number survives no more failures than one less;"
                    + " add the other hosts afterwards with confab issue");
        }
        List<Host> hosts = new ArrayList<>();
        for (String text : given) {
            Host host = Host.parse(text);
            hosts.forEach(host::requireCompatible);
            hosts.add(host);
        }
        return hosts;
    }

    private Report report(Path directory, List<Host> hosts, Instant expires) {
        String options = directory.resolve(OPERATOR).resolve(OPTIONS).toString();
        String console = hosts.get(0).console();
        String text = "Made " + directory + ". Next:\n"
                + "1. Copy each host's directory to that host:\n"
                + hosts.stream()
                        .map(host -> "     " + cluster + "/" + host.name() + "\n")
                        .collect(Collectors.joining())
                + "2. Start your service there, or confab node. The cluster begins when all hosts run.\n"
                + "     CONFAB_CONFIG=DIRECTORY/" + OPTIONS + " CONFAB_NAMESPACE=prod/orders java -jar orders.jar\n"
                + "3. Use it from here:\n"
                + "     " + ShellLine.of("export", "CONFAB_CONFIG=" + options) + "\n"
                + "     confab status\n"
                + "The console is at " + console + ", and its token in " + cluster + "/" + OPERATOR + "/"
                + ClusterFiles.TOKEN + ".\n"
                + "Keep " + cluster
                + " safe and away from the hosts: with its authority, anybody can join as a voter.\n"
                + "The certificates expire at " + expires + "; before that, run confab issue --renew in " + cluster
                + ".\n";
        return Report.done(
                text,
                Json.object(
                        "directory", directory.toString(),
                        "nodes", hosts.stream().map(Host::name).toList(),
                        "console", console,
                        "expires", expires.toString()));
    }
}
