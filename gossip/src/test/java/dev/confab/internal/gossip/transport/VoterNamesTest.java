package dev.confab.internal.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VoterNamesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                         | without blanks
            ' config.acme.example'     | without blanks
            *                          | no wildcards
            CN=config                  | leave out "CN="
            /CN=config                 | leave out "/CN="
            subject=CN = config        | leave out "subject=CN ="
            cert:config.acme.example   | leave out "cert:"
            DNS:config.acme.example    | leave out "DNS:"
            URI:spiffe://acme/config   | leave out "URI:"
            a,b                        | argument of its own
            a.example, b.example       | argument of its own
            a.example b.example        | argument of its own
            spiffe://a/b, spiffe://a/c | argument of its own
            """)
    void shouldSayWhatToWriteInstead(String name, String advice) {
        assertThatThrownBy(() -> VoterNames.of(List.of(name)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(advice);
    }

    @Test
    void shouldMatchWholeNamesAndIgnoreTheCaseOfHostNamesOnly() {
        VoterNames names = VoterNames.of(List.of("Config.Acme.Example", "*.b.example", "spiffe://a/B", "Acme, Inc."));

        assertThat(names.names()).containsOnly("config.acme.example", "*.b.example", "spiffe://a/B", "Acme, Inc.");
        assertThat(List.of("x.config.acme.example", "*.acme.example", "x.b.example", "spiffe://a/b", ""))
                .noneMatch(names::allows);
    }

    @Test
    void shouldLimitTheNumberOfNames() {
        List<String> names = IntStream.rangeClosed(0, VoterNames.NAMES_MAX)
                .mapToObj(number -> "voter-" + number)
                .toList();

        assertThat(VoterNames.of(names.subList(1, names.size())).names()).hasSize(VoterNames.NAMES_MAX);
        assertThatThrownBy(() -> VoterNames.of(names)).hasMessageContaining("1 to 64 names");
        assertThatThrownBy(() -> VoterNames.of(List.of())).hasMessageContaining("1 to 64 names");
    }
}
