package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.Approval;
import dev.confab.internal.history.Backup;
import dev.confab.internal.history.BackupFile;
import dev.confab.internal.history.BackupScope;
import dev.confab.internal.json.Json;
import dev.confab.internal.node.ChosenCopy;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.text.Escapes;
import dev.confab.runtime.NewestCopy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        description = "Saves all namespaces and their history to a file. Unsealed secrets are in the clear.",
        footer = "  confab backup shop.backup")
final class BackupCommand extends MemberCommand {

    @Parameters(paramLabel = "FILE", description = "The file to write.")
    private Path file = Path.of("");

    @Mixin
    private CopyOptions copies = new CopyOptions();

    @Mixin
    private Approval approval = new Approval();

    /** A node that believes only voters cannot join if none is left, although followers have copies. */
    @Override
    public Integer call() {
        if (url().isEmpty() && !copies.isAnyGiven()) {
            try {
                return super.call();
            } catch (NotJoinedException e) {
                if (!e.hasHeardOfCopy() || program().settings().voters().isEmpty()) {
                    throw e;
                }
            }
        }
        return finish(writeNewestCopy());
    }

    @Override
    protected boolean isDecrypting() {
        return false;
    }

    @Override
    protected Report run(ClusterClient cluster) {
        Confab confab = cluster.member().orElseThrow().node();
        if (!program().settings().voters().isEmpty() && Connection.isBehindPeers(confab)) {
            program()
                    .warn(
                            "followers have a newer copy than this backup; to take it, add --trust with their certificate's name");
        }
        return write(NodeAccess.CONFAB.get().node(confab).history().availableBackup(spool()));
    }

    /** In a container, the place of the backup may be the only writable one. */
    private Path spool() {
        return Files.isWritable(BackupFile.TEMPORARY) ? BackupFile.TEMPORARY : file.resolveSibling(".");
    }

    private Report writeNewestCopy() {
        ConfabOptions.Builder options = Connection.ofCommand(program().settings());
        NewestCopy copy = Confab.findNewestCopy(
                copies.addBackups(options, program().settings()).build(), copies.untrusted());
        program().complain(copy.describe());
        if (!copy.permissionChanges().isEmpty()) {
            approval.confirm(
                    program().console(), "the trusted copy changes permissions", "Back it up with these permissions?");
        }
        return write(((ChosenCopy) copy).content());
    }

    private Report write(Backup backup) {
        try (backup) {
            BackupFile.write(file, backup);
            long revision = backup.state().revision();
            List<String> scope = BackupScope.describe(backup);
            return Report.done(
                            "revision " + revision + " is in " + file + "\n",
                            Json.object("file", file.toString(), "revision", revision))
                    .with(Escapes.lines(scope.stream()), Json.object("oldestRevision", backup.oldest(), "scope", scope))
                    .withWarnings(backup.omissions());
        }
    }
}
