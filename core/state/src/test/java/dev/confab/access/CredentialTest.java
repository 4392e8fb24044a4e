package dev.confab.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

final class CredentialTest {

    @ParameterizedTest
    @ValueSource(strings = {"a.b.c", "a.b.c\n", " a.b.c\r\n", "Bearer a.b.c", " bearer  a.b.c\n", "\uFEFFa.b.c"})
    void shouldDropWhatIsPastedWithAToken(String pasted) {
        assertThat(Credential.jwt(pasted).token()).isEqualTo("a.b.c");
        assertThat(Credential.jwt(() -> pasted).token()).isEqualTo("a.b.c");
    }

    @ParameterizedTest
    @NullAndEmptySource
    @ValueSource(strings = {" \n", "Bearer", "Bearer ", "secret\n.b.c", "secret.b.c…", "Authorization: Bearer secret"})
    void shouldRefuseWhatIsNoTokenWithoutShowingIt(String text) {
        assertThatThrownBy(() -> Credential.jwt(text))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageMatching("the token must (not be null|not be empty|be one word, but has .*)")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(Credential.jwt(() -> text)::token).isInstanceOf(InvalidTokenException.class);
    }

    @Test
    void shouldLimitTheLength() {
        String longest = "a".repeat(Credential.TOKEN_CHARS_MAX);

        assertThat(Credential.jwt("Bearer " + longest).token()).isEqualTo(longest);
        assertThatThrownBy(() -> Credential.jwt(longest + "a"))
                .hasMessageContaining("at most 65536 characters, had 65537");
    }

    @Test
    void shouldCallTheSupplierOnceForEachTokenAndNeverToShowItself() {
        AtomicInteger calls = new AtomicInteger();
        Credential credential = Credential.jwt(() -> "a.b." + calls.incrementAndGet());

        assertThat(credential).hasToString("Credential[jwt]");
        assertThat(credential.token()).isEqualTo("a.b.1");
        assertThat(credential.token()).isEqualTo("a.b.2");
    }
}
