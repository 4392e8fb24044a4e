package dev.confab.cli;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.backup.BackupContext;
import dev.confab.internal.backup.BackupDirectory;
import dev.confab.internal.backup.BackupLocation;
import dev.confab.internal.backup.BackupMove;
import dev.confab.internal.json.Json;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Prepares or moves the location of the automatic backups. It contacts no node.",
        subcommands = {BackupsCommand.Init.class, BackupsCommand.Move.class},
        footer = "  confab backups init s3://acme/confab --cluster shop")
final class BackupsCommand extends ProgramCommand {

    @Override
    public Integer call() {
        throw new IllegalArgumentException("expected confab backups init or move; confab backup FILE writes a backup");
    }

    private static BackupDirectory open(String location, ConfabCommand program) {
        String cluster = program.settings()
                .find("cluster")
                .orElseThrow(() -> new IllegalArgumentException(
                        "--cluster must be given: the name with which the nodes are started"));
        if (location.isEmpty()) {
            throw new IllegalArgumentException("a location must be a directory or s3://BUCKET/PREFIX, was empty");
        }
        return new BackupDirectory(BackupLocation.parse(location), cluster, new SecureRandom());
    }

    private static BackupContext context(BackupDirectory directory) {
        return new BackupContext(
                PeerId.of("confab-cli"), directory, Clock.systemUTC(), System::nanoTime, Runnable::run, () -> {});
    }

    @Command(
            name = "init",
            description = "Checks a bucket, and marks a prefix for a cluster that has no backups yet.",
            footer = "  confab backups init s3://acme/confab --cluster shop")
    static final class Init extends ProgramCommand {

        @Parameters(paramLabel = "LOCATION", description = "s3://BUCKET/PREFIX; a directory is only checked.")
        private String location = "";

        @Override
        public Integer call() {
            try (BackupDirectory place = open(location, program())) {
                BackupMove.initialize(context(place));
                return finish(Report.done(place + " is ready for backups\n", Json.object("location", place.toString()))
                        .with(
                                "a cluster that finds no backup there begins empty; if it has backups elsewhere, run confab backups move now\n",
                                Json.object()));
            }
        }
    }

    @Command(
            name = "move",
            description = "Starts moving the backups. Repeat it with --finish once all nodes use TO.",
            footer = "  confab backups move /mnt/shared/confab s3://acme/confab --cluster shop")
    static final class Move extends ProgramCommand {

        @Parameters(index = "0", paramLabel = "FROM", description = "A directory or s3://BUCKET/PREFIX.")
        private String from = "";

        @Parameters(index = "1", paramLabel = "TO", description = "The new location.")
        private String to = "";

        @Option(
                names = "--finish",
                description = "Copy the newest backup if TO lacks it, and retire FROM. To go back, exchange the two.")
        private boolean isFinishing;

        @Override
        public Integer call() {
            try (BackupDirectory source = open(from, program());
                    BackupDirectory target = open(to, program())) {
                String text = run(new BackupMove(context(source), context(target)));
                return finish(Report.done(
                        text + "\n",
                        Json.object("from", source.toString(), "to", target.toString(), "finished", isFinishing)));
            }
        }

        private String run(BackupMove move) {
            if (!isFinishing) {
                return "no new cluster can begin from either location now. Set the option backups to " + to
                        + " on all nodes, and then run: " + move.begin();
            }
            program().complain("checking for up to 30 s that no leader writes to " + from);
            move.finish(() -> LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1)));
            return to + " has the newest backup, and " + from + " is retired";
        }
    }
}
