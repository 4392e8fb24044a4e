package dev.confab.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FleetPageTest {

    private static final String PAGE = "# Title\n\n## A\n\nold\n\n## B\n\nold\n";

    @Test
    void shouldReplaceOnlyTheSectionWithThatHeading() {
        assertThat(FleetPage.withSection(PAGE, "## A\n\nnew\n")).isEqualTo("# Title\n\n## A\n\nnew\n\n## B\n\nold\n");
        assertThat(FleetPage.withSection(PAGE, "## B\n\nnew\n")).isEqualTo("# Title\n\n## A\n\nold\n\n## B\n\nnew\n");
    }

    @Test
    void shouldAddAMissingSection() {
        assertThat(FleetPage.withSection(PAGE, "## C\n\nnew\n")).isEqualTo(PAGE + "\n## C\n\nnew\n");
    }
}
