package dev.confab.released;

import static dev.confab.released.ReleasedAccess.start;
import static dev.confab.released.ReleasedEpochs.BOUNDS;
import static dev.confab.released.ReleasedEpochs.DATABASE;
import static dev.confab.released.ReleasedEpochs.FIRST;
import static dev.confab.released.ReleasedEpochs.FOUNDED;
import static dev.confab.released.ReleasedEpochs.KEPT_TOKEN;
import static dev.confab.released.ReleasedEpochs.LAYERS;
import static dev.confab.released.ReleasedEpochs.REMOVED_TOKEN;
import static dev.confab.released.ReleasedEpochs.RESTORED;
import static dev.confab.released.ReleasedEpochs.WEB;
import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.internal.history.ClusterBounds;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.state.State;
import dev.confab.model.Token;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The client tokens, bounds of the history and clients' copies of a release hold in this build, also after a restore or a founding by either
 * of them. The counter of a new epoch is up to this build.
 */
@ParameterizedClass
@ValueSource(strings = {"1.0.0", "1.1.0"})
@Tag("slow")
final class ReleasedEpochsTest {

    /** The stage that this build begins. */
    private static final String NEXT = "next";

    @Parameter
    private String release = "";

    @TempDir
    private Path home;

    private ReleasedEpochs epochs;

    @BeforeEach
    void unpack() throws IOException {
        ReleasedFiles.unpack(new ReleasedFiles(release).open("epochs.zip"), home);
        epochs = new ReleasedEpochs(home);
        for (String stage : List.of(FIRST, RESTORED, FOUNDED)) {
            ReleasedFiles.noteUrl(epochs.file(stage, "client"), epochs.url());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, RESTORED, FOUNDED})
    void shouldGoOnInTheEpochOfADataDirectory(String stage) throws IOException {
        try (Confab voter = start(epochs.voter(stage))) {
            voter.sync().join();

            assertThat(voter.token())
                    .usingRecursiveComparison()
                    .ignoringFields("revision")
                    .isEqualTo(position(stage));
            assertThat(voter.awaitAtLeast(position(stage), PATIENCE)).succeedsWithin(PATIENCE);
            assertThat(valuesOf(voter)).isEqualTo(valuesAt(stage));
            assertTokensAndBoundsHold(voter);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, RESTORED, FOUNDED})
    void shouldStartAClientFromItsCopyWithoutAServer(String stage) throws IOException {
        try (Confab client = startClient(stage)) {
            assertThat(valuesOf(client)).isEqualTo(valuesAt(stage));
            assertThat(client.token()).isEqualTo(position(stage));
        }
    }

    @ParameterizedTest(name = "the client of {0} follows {1}")
    @CsvSource({"first, first", "first, restored", "restored, restored", "restored, founded", "founded, founded"})
    void shouldLetAClientFollowItsOwnStageAndTheNext(String copy, String stage) {
        try (Confab client = startClient(copy);
                Confab voter = start(epochs.voter(stage))) {
            assertFollows(client, voter);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, RESTORED, FOUNDED})
    void shouldRestoreABackupAndLetItsClientFollow(String stage) throws IOException {
        Confab.restore(epochs.voter(NEXT).build(), epochs.file(stage, "backup"));

        try (Confab client = startClient(stage);
                Confab voter = start(epochs.voter(NEXT))) {
            assertThat(valuesOf(voter)).isEqualTo(valuesAt("backed up in " + stage));
            assertFollows(client, voter);
            assertTokensAndBoundsHold(voter);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {RESTORED, FOUNDED})
    void shouldFoundAClusterFromAutomaticBackupsAndLetTheirClientFollow(String stage) throws IOException {
        try (Confab client = startClient(stage);
                Confab voter = start(epochs.voter(NEXT).backups(epochs.file(stage, "backups")))) {
            assertThat(valuesOf(voter)).isEqualTo(valuesAt("backed up in " + stage));
            assertFollows(client, voter);
            assertTokensAndBoundsHold(voter);
        }
    }

    /** It soon begins with its copy, and soon gives up a silent cluster for its successor. */
    private Confab startClient(String stage) {
        return start(
                epochs.client(stage).liveStartWithin(Duration.ofMillis(100)).liveWithin(Duration.ofSeconds(1)));
    }

    private Token position(String stage) throws IOException {
        return Token.parse(Files.readString(epochs.file(stage, "position.txt")));
    }

    private static Map<String, String> valuesOf(Confab confab) {
        return confab.layered("prod", "web").withLayers(LAYERS).toMap();
    }

    private static Map<String, String> valuesAt(String stage) {
        return Map.of("host", "db", "zone", "eu", "stage", stage);
    }

    private static void assertFollows(Confab client, Confab voter) {
        voter.map(WEB).put("stage", "later").join();

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(valuesOf(client)).isEqualTo(valuesAt("later")));
    }

    private void assertTokensAndBoundsHold(Confab voter) throws IOException {
        assertThat(statusOfRead(KEPT_TOKEN, WEB)).isEqualTo(200);
        assertThat(statusOfRead(KEPT_TOKEN, DATABASE)).isEqualTo(200);
        assertThat(statusOfRead(KEPT_TOKEN, "prod/other")).isEqualTo(403);
        assertThat(statusOfRead(REMOVED_TOKEN, WEB)).isEqualTo(401);

        State state = NodeAccess.CONFAB.get().node(voter).replica().state();
        assertThat(ClusterBounds.update(state, BOUNDS, List.of()))
                .as("the difference from the stored bounds")
                .isEmpty();
    }

    private int statusOfRead(String tokenFile, String namespace) throws IOException {
        URI uri = URI.create(epochs.url() + "/v1/namespaces/" + namespace);
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setRequestProperty(
                "Authorization",
                "Bearer " + Files.readString(home.resolve(tokenFile)).strip());
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }
}
