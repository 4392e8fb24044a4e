package dev.confab.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ReleaseTest {

    @Test
    void shouldOrderReleasesByNumber() {
        assertThat(Release.oldestFirst(List.of("0.10.0", "1.0.0", "0.9.0", "0.1.0")))
                .containsExactly("0.1.0", "0.9.0", "0.10.0", "1.0.0");
    }
}
