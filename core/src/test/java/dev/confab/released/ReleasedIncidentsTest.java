package dev.confab.released;

import static dev.confab.released.ReleasedIncidents.EMPTY_LAYER;
import static dev.confab.released.ReleasedIncidents.ENDED;
import static dev.confab.released.ReleasedIncidents.EXPIRING_TOKEN;
import static dev.confab.released.ReleasedIncidents.FORCED_PROPOSAL;
import static dev.confab.released.ReleasedIncidents.OPEN;
import static dev.confab.released.ReleasedIncidents.ORDERS;
import static dev.confab.released.ReleasedIncidents.UNDO_PROPOSAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.state.access.ClientTokens;
import dev.confab.internal.state.access.Grants;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** The emergency steps, proposals, expiring client tokens and started layers of a release hold in this build, also after a restore. */
@ParameterizedClass
@CsvSource({"1.1.0, data", "1.1.0, restored"})
@Tag("slow")
final class ReleasedIncidentsTest {

    @Parameter(0)
    private String release = "";

    @Parameter(1)
    private String directory = "";

    @TempDir
    private Path home;

    private ReleasedIncidents incidents;
    private Confab voter;

    @BeforeEach
    void start() throws IOException {
        ReleasedFiles.unpack(new ReleasedFiles(release).open("incidents.zip"), home);
        incidents = new ReleasedIncidents(home);
        if (directory.equals("restored")) {
            Confab.restore(incidents.voter(directory).build(), home.resolve("backup"));
        }
        voter = ReleasedAccess.start(incidents.voter(directory));
    }

    @AfterEach
    void close() {
        voter.close();
    }

    @Test
    void shouldKeepAFileFromUndoingOnlyTheOpenStep() throws IOException {
        ReleasedIncidents.importSize(voter.map(OPEN), 99);
        ReleasedIncidents.importSize(voter.map(ENDED), 99);

        assertThat(voter.map(OPEN).get("size")).contains("5");
        assertThat(voter.map(ENDED).get("size")).contains("99");
    }

    @Test
    void shouldWriteAProposalWithItsForce() throws IOException, InterruptedException {
        approve(FORCED_PROPOSAL);

        assertThat(voter.map(ORDERS).get("flags.on")).contains("flase");
    }

    @Test
    void shouldWriteAProposedUndo() throws IOException, InterruptedException {
        approve(UNDO_PROPOSAL);

        assertThat(voter.map(ORDERS).get("size")).contains("1");
    }

    @Test
    void shouldAcceptATokenAndKnowItsExpiry() throws IOException, InterruptedException {
        assertThat(incidents
                        .sendWith(EXPIRING_TOKEN, "GET", "keys/" + OPEN + "/size", "")
                        .text("value"))
                .isEqualTo("5");
        assertThat(ClientTokens.all(
                        Grants.of(NodeAccess.CONFAB.get().node(voter).replica().state())))
                .map(token -> ClientTokens.expiryOf(token).orElseThrow().truncatedTo(ChronoUnit.DAYS))
                .containsExactly(Instant.parse("2049-03-01T00:00:00Z"));
    }

    @Test
    void shouldAllowAMistypedLayerOnlyWhereItHasPassedAStart() throws IOException {
        ReleasedFiles.noteUrl(home.resolve("client"), incidents.url());

        incidents.startApplication("client");

        assertThatThrownBy(() -> incidents.startApplication("new")).hasMessageContaining(EMPTY_LAYER);
    }

    private void approve(String id) throws IOException, InterruptedException {
        String proposal = ORDERS + "?id=" + id;
        long revision = incidents.send("GET", "proposals/" + proposal, "").number("revision");
        incidents.send("POST", "approvals/" + proposal + "&revision=" + revision, "");
    }
}
