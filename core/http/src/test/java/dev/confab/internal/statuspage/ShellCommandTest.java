package dev.confab.internal.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ShellCommandTest {

    @Test
    void shouldNameTheKeysThatComeBack() {
        assertThat(ShellCommand.rollback("prod/acme/orders", List.of("checkout.timeout", "limit"), 41))
                .isEqualTo("confab rollback prod/acme/orders checkout.timeout limit --to 41");
    }

    @Test
    void shouldLetNoShellRunWhatUsersWrote() {
        assertThat(ShellCommand.rollback("app", List.of("$(reboot)", "it's", "--yes"), 41))
                .isEqualTo("confab rollback --to 41 -- app '$(reboot)' 'it'\\''s' --yes");
    }

    @Test
    void shouldBringBackTheNamespaceIfItsKeysDoNotFitOnALine() {
        assertThat(ShellCommand.rollback("app", List.of("two\nlines"), 41)).isEqualTo("confab rollback app --to 41");
        assertThat(ShellCommand.rollback("app", Collections.nCopies(100, "key"), 41))
                .isEqualTo("confab rollback app --to 41");
    }
}
