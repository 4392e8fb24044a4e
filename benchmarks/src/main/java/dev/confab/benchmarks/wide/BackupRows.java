package dev.confab.benchmarks.wide;

import dev.confab.benchmarks.Ports;

/** Backups and restores of a whole cluster. */
final class BackupRows {

    private BackupRows() {}

    static void addTo(Catalog<Site> rows) {

        rows.growing("java backup", s -> () -> s.node().backup(s.path("backup")));
        rows.growing("member backup", s -> () -> s.asMember("backup", s.path("backup")));
        rows.growing("restore", s -> {
            s.node().backup(s.path("kept"));
            return () -> CommandLine.run(
                    "restore --cluster wide --node two",
                    s.path("kept"),
                    "--data-directory",
                    s.path("restored" + s.next()),
                    "--listen",
                    Ports.freeAddress());
        });
    }
}
