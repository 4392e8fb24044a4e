package dev.confab.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.state.Applied;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.StateMachine;
import dev.confab.internal.state.access.Caller;
import dev.confab.internal.state.codec.CallerCodec;
import dev.confab.internal.state.codec.RequestCodec;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters of two releases apply one log: whatever a release decided by its rules, this one decides alike, to the letter. */
@Tag("slow")
final class ReleasedDecisionsTest {

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0",
                "1.1.0"
            })
    void shouldDecideLikeAReleasedVersion(String release) throws IOException {
        Path file = new ReleasedFiles(release).copy("decisions.gz", home);
        StateMachine machine = new StateMachine();
        int count = 0;
        try (DataInputStream in = new DataInputStream(new GZIPInputStream(Files.newInputStream(file)))) {
            for (long proposed = in.readLong(); proposed != ReleasedDecisions.END; proposed = in.readLong()) {
                Caller caller = ReleasedDecisions.hasCallers(machine)
                        ? CallerCodec.read(WireReader.of(in.readNBytes(in.readInt())))
                        : Caller.LEADER;
                BatchItem item = RequestCodec.readItem(WireReader.of(in.readNBytes(in.readInt())));
                byte[] decision = in.readNBytes(in.readInt());
                int chain = in.readInt();

                machine = ReleasedDecisions.machineFor(item, machine);
                Applied applied = machine.apply(item, caller, Instant.ofEpochMilli(proposed));

                count++;
                assertThat(ReleasedDecisions.decisionOf(applied))
                        .as("item %d: %s", count, applied.decision())
                        .isEqualTo(decision);
                assertThat(ReleasedDecisions.chainOf(machine))
                        .as("the chain after item %d", count)
                        .isEqualTo(chain);
            }
        }
        assertThat(count).isGreaterThan(2_000);
    }
}
