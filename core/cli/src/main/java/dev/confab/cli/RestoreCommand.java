package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.cli.access.GrantTexts;
import dev.confab.internal.backup.BackupLocation;
import dev.confab.internal.json.Json;
import dev.confab.model.Pending;
import dev.confab.runtime.NewerBackups;
import dev.confab.runtime.Restored;
import java.nio.file.Files;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Puts a backup into the empty data directory of one node, to restart the cluster from it.",
        footer = {
            "  confab restore shop.backup --cluster shop --node orders-1 --data-directory /var/lib/orders",
            "",
            "It contacts no node. Stop the voters of the old cluster first, and restore on one node only."
        })
final class RestoreCommand extends ProgramCommand {

    @Parameters(
            paramLabel = "FILE",
            description =
                    "Written by confab backup, or an automatic one: s3://BUCKET/PREFIX stands for the newest there.")
    private String file = "";

    @Option(
            names = "--backups",
            paramLabel = "LOCATION",
            description =
                    "The automatic backups, so that the new epoch outranks them; by default CONFAB_BACKUPS, or the directory of FILE.")
    private @Nullable String backups;

    @Option(
            names = "--discard-newer",
            description = "Restore FILE although an automatic backup is newer, and lose its later writes.")
    private boolean isDiscarding;

    @Option(
            names = "--above",
            paramLabel = "EPOCH",
            description = "Begin an epoch above this counter. Needed only if a wrong clock numbered an earlier epoch.")
    private long above;

    @Mixin
    private StoppedNode node = new StoppedNode();

    @Override
    public Integer call() {
        ConnectionSettings settings = program().settings();
        String cluster = settings.find("cluster")
                .orElseThrow(() -> new IllegalArgumentException(
                        "--cluster must be given: the name with which the node is started"));
        ConfabOptions.Builder options = ConfabOptions.builder().cluster(cluster);
        if (!settings.voters().isEmpty()) { // the certificate must then be a voter's
            Connection.tls(settings).ifPresent(options::tls);
        }
        if (backups != null
                && BackupLocation.parse(backups) instanceof BackupLocation.Directory directory
                && !Files.isDirectory(directory.path())) {
            throw new IllegalArgumentException("--backups must be a directory, was " + backups
                    + "; mount it, or leave it out if the backups are lost");
        }
        Restored restored = Confab.restore(
                node.options(CopyOptions.addBackups(options, settings, backups)),
                file,
                isDiscarding ? NewerBackups.DISCARD : NewerBackups.REFUSE,
                above);
        List<String> bounds = restored.historyBounds();
        return finish(Report.done(
                        "restored: " + restored.describe().replace(". ", ".\n  ") + "\n",
                        Json.object(
                                "epoch",
                                restored.epoch(),
                                "revision",
                                restored.head().revision(),
                                "oldestRevision",
                                restored.oldest(),
                                "rollouts",
                                restored.rollouts(),
                                "accessMode",
                                GrantTexts.name(restored.accessMode()),
                                "asOf",
                                restored.asOf().toString()))
                .with(describeBounds(bounds), Json.object("historyBounds", bounds))
                .with("", Json.object("schedules", schedulesJson(restored.schedules())))
                .with(
                        "next: " + node.nextStep() + ". Give it the cluster name " + cluster
                                + ", and start the other voters with empty directories\n",
                        Json.object()));
    }

    static List<Object> schedulesJson(List<Pending.Scheduled> schedules) {
        return schedules.stream()
                .<Object>map(each -> Json.object("id", each.id(), "due", each.due(), "changes", each.changes()))
                .toList();
    }

    private static String describeBounds(List<String> needed) {
        return needed.isEmpty()
                ? "the default history.age, history.commits and history.size keep its history for now\n"
                : "warning: to keep its history, give every voter at least " + String.join(", ", needed)
                        + " before its first start; the defaults drop older commits\n";
    }
}
