package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class StoredLabelSnapshotsTest {

    @Test
    void shouldDropTheCopiesOfTheLargestTenantFirst() {
        StoredLabelSnapshots copies = new StoredLabelSnapshots(PeerId.of("a"), 50, namespace -> namespace);

        for (long revision = 1; revision <= 9; revision++) {
            copies.add(
                    new LabelSnapshot.Place(revision == 1 ? "quiet" : "greedy", revision),
                    new StoredLabelSnapshots.Copy(null, Path.of("" + revision), revision, 10));
        }

        assertThat(copies.all()).map(StoredLabelSnapshots.Copy::notedAt).containsExactly(1L, 6L, 7L, 8L, 9L);
    }
}
