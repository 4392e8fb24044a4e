package dev.confab.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.history.HistoryOptions;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.PersistentMap;
import dev.confab.internal.state.State;
import dev.confab.testing.CommitHistory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class HeapNoteTest {

    @Test
    void shouldAskForWhatTheGuideDoes() {
        Namespace tenKeys = CommitHistory.founded().grow(10).state().namespace(CommitHistory.SHOP);
        PersistentMap<Namespace> namespaces = PersistentMap.empty();
        for (int i = 0; i < 1_000; i++) {
            namespaces = namespaces.edit().put("n" + i, tenKeys).build();
        }
        State state = new State(State.EMPTY.head(), State.EMPTY.time(), State.EMPTY.settings(), namespaces, 2 << 20);

        assertThat(Path.of("../../docs/guide/deploy.md"))
                .content(StandardCharsets.UTF_8)
                .contains(
                        "| 36 MiB |",
                        "| 20 MiB |",
                        "| four times their bytes, plus 100 B for each key |",
                        "| 4 KiB for each",
                        "| a quarter of `history.size`",
                        "| 1.25 times `history.size` |");
        int withoutHistory = 36 + 20 + 8 + 1 + 4;
        assertThat(HeapNote.of(state, HistoryOptions.DEFAULT.off(), HeapNote.Kind.VOTER_IN_MEMORY, 0)
                        .orElseThrow())
                .endsWith("-Xmx" + withoutHistory + "m or more");
        assertThat(HeapNote.of(state, HistoryOptions.DEFAULT, HeapNote.Kind.WITH_DIRECTORY, 0)
                        .orElseThrow())
                .endsWith("-Xmx" + (withoutHistory + 16) + "m or more");
        assertThat(HeapNote.of(state, HistoryOptions.DEFAULT, HeapNote.Kind.VOTER_IN_MEMORY, 0)
                        .orElseThrow())
                .contains("-Xmx" + (withoutHistory + 16 + 80) + "m");
    }

    @Test
    void shouldAdviseAFollowerToFetchTheHistoryOnDemand() {
        assertThat(HeapNote.of(State.EMPTY, HistoryOptions.DEFAULT, HeapNote.Kind.FOLLOWER_IN_MEMORY, 36 << 20)
                        .orElseThrow())
                .contains("-Xmx132m", "history.on-demand=true", "needs 36 MiB");
        assertThat(HeapNote.of(State.EMPTY, HistoryOptions.DEFAULT, HeapNote.Kind.ON_DEMAND, 36 << 20))
                .isEmpty();
    }

    /** With -Xmx72m, the parallel collector may report 64 MiB. */
    @Test
    void shouldBeSilentOnceItsAdviceIsFollowed() {
        assertThat(HeapNote.of(State.EMPTY, HistoryOptions.DEFAULT, HeapNote.Kind.WITH_DIRECTORY, 62 << 20)
                        .orElseThrow())
                .contains("-Xmx72m", "history.size");
        assertThat(HeapNote.of(State.EMPTY, HistoryOptions.DEFAULT, HeapNote.Kind.WITH_DIRECTORY, 64 << 20))
                .isEmpty();
    }
}
