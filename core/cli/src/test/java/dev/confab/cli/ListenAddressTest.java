package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ListenAddressTest {

    @ParameterizedTest
    @CsvSource({
        "self:7600 gone:7600 other:7600, 10.0.0.1:0",
        "self:7600 gone:7600, 127.0.0.1:0",
        "localhost:7600 other:7600, 127.0.0.1:0"
    })
    void shouldListenWhereOtherMachinesReachItIfItsOwnNameLeadsToLoopback(String seeds, String expected) {
        ListenAddress.Routes routes = seed -> switch (seed.host()) {
            case "self", "localhost" -> "127.0.0.1:0";
            case "other" -> "10.0.0.1:0";
            default -> throw new UnknownHostException(seed.host());
        };

        assertThat(ListenAddress.towards(List.of(seeds.split(" ", -1)), routes)).isEqualTo(expected);
    }
}
