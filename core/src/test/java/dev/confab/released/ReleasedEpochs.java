package dev.confab.released;

import static dev.confab.released.ReleasedAccess.run;
import static dev.confab.released.ReleasedAccess.start;
import static dev.confab.testing.TestAuthority.VOTER;
import static dev.confab.testing.TestCluster.PATIENCE;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.ExactRead;
import dev.confab.fixtures.FreePorts;
import dev.confab.history.HistoryOptions;
import dev.confab.http.HttpApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the files of a cluster with client tokens and stored bounds of the history, in three stages: as it began, restored by hand, and
 * founded from an automatic backup. Uses released API alone. See {@code released/README.md}.
 */
final class ReleasedEpochs {

    /** The names of the stages, which are also their directories and their values of the key {@code stage}. */
    static final String FIRST = "first";

    static final String RESTORED = "restored";
    static final String FOUNDED = "founded";

    static final String WEB = "prod/web";
    static final String DATABASE = "shared/db";
    static final List<String> LAYERS = List.of(WEB, DATABASE, "prod", "global");

    static final String KEPT_TOKEN = "kept.token";
    static final String REMOVED_TOKEN = "removed.token";

    /** Only the voter of the first stage has these among its options. */
    static final HistoryOptions BOUNDS = new HistoryOptions(true, 5_000, Duration.ofDays(3_650), 128L << 20);

    /** So many that a client's copy is ahead of a cluster that begins with a backup. */
    private static final int LOST_WRITES = 10;

    private static final String TOKEN_USER = "user@client:";
    private static final int TOKEN_ID_CHARS = 12;

    private final Path home;
    private final String address = FreePorts.address();

    /** For the files in that directory. All its voters serve the HTTP API at one address. */
    ReleasedEpochs(Path home) {
        this.home = home;
    }

    /**
     * Takes a directory and the jar of the command line. Writes the two tokens into the directory, and for each stage {@code data}, {@code
     * client}, {@code position.txt} and {@code backup}. The later two also have automatic {@code backups}.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        ReleasedEpochs epochs = new ReleasedEpochs(Path.of(arguments[0]));
        epochs.begin(arguments[1]);
        epochs.restore();
        epochs.found();
    }

    Path file(String stage, String name) {
        return home.resolve(stage).resolve(name);
    }

    String url() {
        return "http://" + address;
    }

    ConfabOptions.Builder voter(String stage) {
        return ReleasedAccess.node("config-1", VOTER)
                .dataDirectory(file(stage, "data"))
                .writeDeadline(PATIENCE)
                .httpApi(HttpApi.on(address));
    }

    ConfabOptions.Builder client(String stage) {
        return ConfabOptions.builder()
                .node("web-1")
                .dataDirectory(file(stage, "client"))
                .client(ClientOptions.of(url(), WEB).layers(LAYERS).tokenFile(home.resolve(KEPT_TOKEN)));
    }

    private void begin(String jar) throws IOException, InterruptedException {
        try (Confab voter = start(voter(FIRST).history(BOUNDS))) {
            voter.transaction()
                    .put(DATABASE, "host", "db")
                    .put("prod", "zone", "eu")
                    .put("prod/other", "key", "1")
                    .commit()
                    .join();
            addTokens(voter, jar);
            backUp(voter, FIRST);
            goOn(voter, FIRST);
        }
    }

    private void addTokens(Confab voter, String jar) throws IOException, InterruptedException {
        Files.writeString(home.resolve(REMOVED_TOKEN), run(voter, jar, "client", "add", WEB));
        voter.sync().join();
        String id = idOfOnlyToken(voter);
        Files.writeString(home.resolve(KEPT_TOKEN), run(voter, jar, "client", "add", WEB, "--layer", DATABASE));
        run(voter, jar, "client", "remove", WEB, id);
        voter.sync().join();
    }

    private static String idOfOnlyToken(Confab voter) {
        return voter.access().exactReads().stream()
                .map(ExactRead::principal)
                .filter(principal -> principal.startsWith(TOKEN_USER))
                .map(principal -> principal.substring(TOKEN_USER.length(), TOKEN_USER.length() + TOKEN_ID_CHARS))
                .findFirst()
                .orElseThrow();
    }

    private void restore() throws IOException {
        Confab.restore(voter(RESTORED).build(), file(FIRST, "backup"));
        Files.createDirectories(file(RESTORED, "backups"));
        runWithBackups(RESTORED);
    }

    /** Uses a copy of the backups, since a founder adds its own to them. */
    private void found() throws IOException {
        Path backups = Files.createDirectories(file(FOUNDED, "backups"));
        try (Stream<Path> files = Files.list(file(RESTORED, "backups"))) {
            for (Path file : files.toList()) {
                Files.copy(file, backups.resolve(file.getFileName()));
            }
        }
        runWithBackups(FOUNDED);
    }

    /** The voter starts a second time without automatic backups, so that these lack its last writes too. */
    private void runWithBackups(String stage) throws IOException {
        try (Confab voter = start(voter(stage).backups(file(stage, "backups")))) {
            backUp(voter, stage);
        }
        try (Confab voter = start(voter(stage))) {
            goOn(voter, stage);
        }
    }

    private void backUp(Confab voter, String stage) {
        voter.map(WEB).put("stage", "backed up in " + stage).join();
        voter.backup(file(stage, "backup"));
    }

    /** Makes writes that no backup has, and lets a client store the last one: the name of the stage. */
    private void goOn(Confab voter, String stage) throws IOException {
        for (int i = 0; i < LOST_WRITES; i++) {
            voter.map(WEB).put("stage", "lost " + i).join();
        }
        voter.map(WEB).put("stage", stage).join();
        Files.writeString(file(stage, "position.txt"), voter.token().toString());
        start(client(stage)).close();
    }
}
