package dev.confab.released;

import static dev.confab.released.ReleasedAccess.start;
import static dev.confab.released.ReleasedClient.LAYERS;
import static dev.confab.released.ReleasedClient.WEB;
import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.LayeredMap;
import dev.confab.RolloutControl;
import dev.confab.fixtures.FreePorts;
import dev.confab.format.ConfigFormat;
import dev.confab.rollout.RolloutPhase;
import dev.confab.schema.Rule;
import dev.confab.settings.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upgraded client uses what its earlier release wrote: the copy, the note of its URL, and the trials file. */
@Tag("slow")
final class ReleasedClientTest {

    @TempDir
    private Path home;

    private final String address = FreePorts.address();

    @ParameterizedTest
    @ValueSource(strings = {"0.8.0", "0.9.0", "0.10.0", "1.0.0", "1.1.0"})
    void shouldStartFromTheCopyOfAReleasedVersion(String release) throws IOException {
        // given
        unpack(release);
        ReleasedFiles.noteUrl(home.resolve("data"), "http://" + address);
        ConfabOptions.Builder withoutServer = client();

        // when
        try (Confab client = start(withoutServer.liveStartWithin(Duration.ofMillis(100)))) {
            LayeredMap web = client.layered("prod", "web").withLayers(LAYERS);

            // then
            assertThat(web.toMap()).containsEntry("size", "20").containsEntry("greeting", "Grüße, 世界");
            assertThat(web.flag("login", Boolean.class, false).get(Subject.of("ann")))
                    .isTrue();
            assertThat(client.map(WEB).list("hosts").items()).containsExactly("a,b", "äöü");
            assertThat(client.schema(WEB).rules()).containsExactly(Rule.wholeList("hosts"));
            assertThat(client.map("prod").export(ConfigFormat.PROPERTIES)).isEqualTo("z=1\nsize=2\na=3\n");
        }
    }

    /** Without the note, the client would not know that its URL has changed, and would keep the copy. */
    @ParameterizedTest
    @ValueSource(strings = {"0.9.0", "0.10.0", "1.0.0", "1.1.0"})
    void shouldReplaceTheCopyOfAReleasedVersionIfANewUrlLeadsToAnotherCluster(String release) throws IOException {
        // given
        unpack(release);
        try (Confab other = start(voter("other"))) {
            other.map(WEB).put("size", "7").join();

            // when
            try (Confab client = start(client().liveStartWithin(PATIENCE))) {

                // then
                assertThat(client.layered("prod", "web").withLayers(LAYERS).toMap())
                        .isEqualTo(Map.of("size", "7"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.9.0", "0.10.0", "1.0.0", "1.1.0"})
    void shouldNotTakeTheCandidateWithWhichAReleasedVersionCrashed(String release) throws IOException {
        // given
        unpack(release);
        try (Confab voter = start(voter("voter"))) {
            RolloutControl rollout = voter.rollout(Files.readString(home.resolve("rollout.txt")));
            assertThat(rollout.status().phase()).isEqualTo(RolloutPhase.PAUSED);

            // when
            try (Confab client = start(client().liveStartWithin(PATIENCE))) {

                // then
                assertThat(client.map(WEB).toMap()).containsEntry("size", "20");
                assertThat(rollout.awaitEnd(PATIENCE).join().toString()).contains("aborted", "client is unwell");
            }
        }
    }

    private void unpack(String release) throws IOException {
        ReleasedFiles.unpack(new ReleasedFiles(release).open("client.zip"), home);
    }

    private ConfabOptions.Builder voter(String directory) throws IOException {
        return ReleasedClient.voter(home.resolve(directory), address, ReleasedClient.writeToken(home));
    }

    private ConfabOptions.Builder client() throws IOException {
        return ReleasedClient.client(home.resolve("data"), address, ReleasedClient.writeToken(home));
    }
}
