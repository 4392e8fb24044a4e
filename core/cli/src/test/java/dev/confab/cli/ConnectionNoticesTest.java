package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConnectionNoticesTest {

    @Test
    void shouldSayEachLossAndEachReturnOnce() {
        // given
        List<String> said = new ArrayList<>();
        ConnectionNotices notices = new ConnectionNotices(said::add);

        // when
        List.of("ready", "degraded", "isolated", "ready").forEach(notices::onConnection);
        List.of("isolated", "closed").forEach(notices::onConnection);

        // then
        assertThat(said)
                .extracting(text -> text.replaceAll("[,;].*", ""))
                .containsExactly(
                        "lost the cluster: no leader answers",
                        "the cluster is back",
                        "lost the cluster: no node answers");
    }
}
