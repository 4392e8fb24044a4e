package dev.confab.internal.state.access;

import static dev.confab.internal.state.access.Voter.ACME;
import static dev.confab.internal.state.access.Voter.ADMIN;
import static dev.confab.internal.state.access.Voter.ALICE;
import static dev.confab.internal.state.access.Voter.ORDERS;
import static dev.confab.internal.state.access.Voter.OTHER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.access.AccessMode;
import dev.confab.access.Right;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.seal.Seals;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Who may seal a prefix or change its key. */
final class SealAccessTest {

    @ParameterizedTest
    @EnumSource
    void shouldNeedAdminOnThePrefixInEveryModeIfThereAreCertificates(AccessMode mode) {
        Voter voter = Voter.in(mode).grant(ORDERS, ACME, Right.SCHEMA).grant(ALICE, ACME, Right.ADMIN);

        assertThat(voter.denial(ORDERS, seal(ACME))).isEqualTo("ADMIN on " + ACME);
        assertThat(voter.denial(Caller.ANONYMOUS, seal(ACME))).isEqualTo("ADMIN on " + ACME);
        assertThat(voter.denial(ALICE, seal("prod"))).isEqualTo("ADMIN on prod");
        assertThat(voter.send(ALICE, seal(ACME)).commit()).isNotNull();
        assertThat(voter.send(ADMIN, seal(OTHER)).commit()).isNotNull();
    }

    @Test
    void shouldLetEveryMemberSealWithoutTlsUnlessGrantsAreEnforced() {
        Voter off = Voter.in(AccessMode.OFF);

        assertThat(off.send(Caller.INSECURE, seal(ACME)).commit()).isNotNull();
        assertThat(off.denial(Caller.INSECURE, Grants.setMode(AccessMode.ENFORCING)))
                .isEqualTo("ADMIN on *");
        assertThat(Voter.in(AccessMode.ENFORCING).denial(Caller.INSECURE, seal(ACME)))
                .isEqualTo("ADMIN on " + ACME);
    }

    private static Command seal(String prefix) {
        return Seals.seal(prefix, new byte[32]);
    }
}
