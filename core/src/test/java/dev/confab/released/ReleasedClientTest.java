package dev.confab.released;

import static dev.confab.released.ReleasedAccess.start;
import static dev.confab.released.ReleasedClient.LAYERS;
import static dev.confab.released.ReleasedClient.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.LayeredMap;
import dev.confab.fixtures.FreePorts;
import dev.confab.format.ConfigFormat;
import dev.confab.schema.Rule;
import dev.confab.settings.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that is upgraded during an outage starts with the copy that its earlier release wrote. */
@Tag("slow")
final class ReleasedClientTest {

    @ParameterizedTest
    @ValueSource(strings = "0.8.0")
    void shouldStartFromTheCopyOfAReleasedVersion(String release, @TempDir Path home) throws IOException {
        // given
        ReleasedFiles.unpack(new ReleasedFiles(release).open("client.zip"), home);
        ConfabOptions.Builder withoutServer =
                ReleasedClient.client(home.resolve("data"), FreePorts.address(), ReleasedClient.writeToken(home));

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
}
