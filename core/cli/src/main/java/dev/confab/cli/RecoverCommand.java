package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Recovery;
import dev.confab.history.HistoryOptions;
import dev.confab.runtime.Recovered;
import dev.confab.runtime.RecoveryNotForcedException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        description = "Makes one stopped node the only voter, after a majority of the voters was lost for good.",
        footer = {
            "",
            "Example:",
            "  confab recover --node orders-1 --data-directory /var/lib/orders --survey 30s",
            "",
            "Without --force it only shows what would be kept, and ends with 1. Do not recover if a lost voter can",
            "come back, and never on two nodes. Leave the other survivors running, and name them in --seeds."
        })
final class RecoverCommand extends ProgramCommand {

    /** The node's own limits are not known here, so nothing is dropped; it applies them when it starts. */
    private static final HistoryOptions WHOLE_HISTORY =
            new HistoryOptions(true, 100_000_000, Duration.ofDays(36_500), 1L << 40);

    @Mixin
    private StoppedNode node = new StoppedNode();

    @Option(
            names = "--survey",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long to wait for other nodes, longer than a restart takes; 10s by default.")
    private Duration survey = Recovery.look().survey();

    @Option(names = "--force", description = "Do it, although acknowledged writes may be lost.")
    private boolean isForced;

    @Override
    public Integer call() {
        ConfabOptions options =
                node.options(Connection.access(program().settings()).history(WHOLE_HISTORY));
        Report report = recover(options, new Recovery(survey, isForced));
        program().print(report);
        return report.exitCode();
    }

    private Report recover(ConfabOptions options, Recovery recovery) {
        try {
            Recovered recovered = Confab.recover(options, recovery);
            return new Report(
                    ExitCode.DONE, "recovered: " + text(recovered), "next: " + node.nextStep() + "\n", json(recovered));
        } catch (RecoveryNotForcedException e) {
            return new Report(
                    ExitCode.REFUSED,
                    "with --force: " + text(e.found()),
                    "not recovered: if the silent voters are lost for good, copy the directory and add --force\n",
                    json(e.found()));
        }
    }

    private static String text(Recovered recovered) {
        return recovered.describe() + "\n";
    }

    private Map<String, Object> json(Recovered recovered) {
        Map<String, Long> heard = new TreeMap<>();
        recovered.heard().forEach((peer, head) -> heard.put(peer.name(), head.revision()));
        return Json.object(
                "recovered", isForced,
                "epoch", recovered.epoch(),
                "revision", recovered.kept().revision(),
                "ownRevision", recovered.own().revision(),
                "heard", heard,
                "silentVoters", recovered.silent(),
                "rollouts", recovered.rollouts());
    }
}
