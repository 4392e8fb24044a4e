package dev.confab.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.Command;
import dev.confab.model.ImportMode;
import dev.confab.testing.Measured;
import dev.confab.watch.Delivery;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Proves that a watch which resumes pays for its own keys, not for the size of the commits or of the namespace. */
final class ResumeCostTest {

    private static final int WATCHES = 100;

    @ParameterizedTest(name = "prefix: {0}, latest only: {1}, layers: {2}")
    @CsvSource({
        "false,false,false",
        "true,false,false",
        "false,true,false",
        "true,true,false",
        "false,false,true",
        "true,false,true"
    })
    void shouldAllocateNoMoreBehindALargerCommit(boolean isPrefix, boolean isLatest, boolean isLayered) {
        long small = resume(300, isPrefix, isLatest, isLayered);
        long large = resume(6_000, isPrefix, isLatest, isLayered);

        assertThat(large).isLessThan(2 * small);
    }

    /** Returns the bytes that the watches allocate when others have resumed before them. */
    private static long resume(int keys, boolean isPrefix, boolean isLatest, boolean isLayered) {
        Client client = Client.founded();
        Replica replica = new Replica(PeerId.of("n"), client.machine.state(), ReplicaLimits.DEFAULT);
        ManualExecutor executor = new ManualExecutor();
        WatchHub hub = WatchHub.over(replica, replica, executor, () -> 0, 2 * WATCHES);
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < keys; i++) {
            values.put("service" + i + ".url", "v");
        }
        long before = replica.state().revision();
        replica.offer(
                client.send(Command.Assign.of("app", ImportMode.MERGE, values)).commit());
        LayeredView view =
                new LayeredViews(replica::state, Keyring.EMPTY).of(new Layers(List.of(), List.of("app", "global")));
        List<WatchEvent> heard = new ArrayList<>();
        Runnable resumeAll = () -> {
            for (int i = 0; i < WATCHES; i++) {
                Watch watch = (isPrefix ? Watch.prefix("service" + i + ".") : Watch.key("service" + i + ".url"))
                        .after(before);
                watch = isLatest ? watch.mode(Delivery.LATEST) : watch;
                if (isLayered) {
                    hub.listen(view, watch, heard::add);
                } else {
                    hub.listen("app", watch, heard::add);
                }
            }
            executor.runAll();
        };

        resumeAll.run();
        long bytes = Measured.allocatedBytes(resumeAll);

        assertThat(heard).hasSize(2 * WATCHES);
        for (int i = 0; i < heard.size(); i++) {
            assertThat(heard.get(i).keys()).containsExactly("service" + i % WATCHES + ".url");
        }
        return bytes;
    }
}
