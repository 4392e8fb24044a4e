package dev.confab.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HostTest {

    @ParameterizedTest
    @CsvSource({
        "App-1.Example.com, app-1.example.com, app-1.example.com:7600, 0.0.0.0:7600",
        "db:7700,           db-7700,           db:7700,                0.0.0.0:7700",
        "operator:7600,     operator-7600,     operator:7600,          0.0.0.0:7600",
        "10.0.0.1,          10.0.0.1,          10.0.0.1:7600,          0.0.0.0:7600",
        "10.0.0.1:65533,    10.0.0.1-65533,    10.0.0.1:65533,         0.0.0.0:65533",
        "FD00:0::1,         fd00--1,           [fd00::1]:7600,         [::]:7600",
        "[fd00::1],         fd00--1,           [fd00::1]:7600,         [::]:7600",
        "[fd00::1]:7700,    fd00--1-7700,      [fd00::1]:7700,         [::]:7700",
        "localhost,         localhost,         localhost:7600,         localhost:7600",
        "127.0.0.2,         127.0.0.2,         127.0.0.2:7600,         127.0.0.2:7600",
        "::1,               --1,               [::1]:7600,             [::1]:7600"
    })
    void shouldListenOnAllInterfacesUnlessItIsOnLoopback(String text, String name, String address, String listen) {
        Host host = Host.parse(text);

        assertThat(host.name()).isEqualTo(name);
        assertThat(host.address()).hasToString(address);
        assertThat(host.listen(host.address().port())).hasToString(listen);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " a",
                "..",
                "../a",
                "a/b",
                "a,b",
                "a=b:7600",
                "root@a",
                "https://a",
                "a_b",
                "-a",
                "a.",
                "a..b",
                "a:",
                "a:b",
                "a:0",
                "a:65534",
                "a:99999999999",
                "10.0.0",
                "10.0.0.256",
                "0.0.0.0",
                "::",
                "224.0.0.1",
                "[db]",
                "fe80::1%eth0",
                "fd00::1::2",
                "[fd00::1",
                "b\u00fccher",
                "a\nb"
            })
    void shouldRefuseWhatIsNoHost(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Host.parse(text))
                .withMessageMatching("expected .+, found \".*\"");
    }

    @Test
    void shouldTakeOnlyNamesThatANodeCanHave() {
        String longest = "a".repeat(62) + ".b";

        assertThat(Host.parse(longest).name()).hasSize(64);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Host.parse(longest + "c"))
                .withMessageContaining("at most 64");
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator", "Authority"})
    void shouldKeepTheNamesOfTheOtherDirectoriesFree(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Host.parse(text)).withMessageEndingWith(":7600");
    }

    @ParameterizedTest
    @CsvSource({
        "a, A, different hosts",
        "a, a:7600, different hosts",
        "a:7700, a-7700, different hosts",
        "fd00::1, [fd00:0::1], different hosts",
        "a:7602, a, plus 2",
        "localhost, a, on loopback or none"
    })
    void shouldRefuseHostsThatDoNotFitTogether(String first, String second, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Host.parse(first).requireCompatible(Host.parse(second)))
                .withMessageContaining(message);
    }
}
