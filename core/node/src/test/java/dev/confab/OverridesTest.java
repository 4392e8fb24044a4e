package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OverridesTest {

    @Test
    void shouldLeaveOutWhatKubernetesSetsForAService() {
        Map<String, String> variables = new HashMap<>(Map.of(
                "SHOP_SERVICE_HOST", "10.96.0.12",
                "SHOP_SERVICE_PORT", "80",
                "SHOP_SERVICE_PORT_HTTP", "80",
                "SHOP_PORT", "tcp://10.96.0.12:80",
                "SHOP_PORT_80_TCP", "tcp://10.96.0.12:80",
                "SHOP_PORT_80_TCP_PROTO", "tcp",
                "SHOP_PORT_80_TCP_ADDR", "10.96.0.12",
                "SHOP_PORT_80_TCP_PORT", "80",
                "SHOP_PORTAL", "de",
                "SHOP_LIMIT", "5"));
        variables.putAll(Map.of(
                "SHOP_DB_SERVICE_HOST", "10.96.0.13",
                "SHOP_DB_SERVICE_PORT", "5432",
                "SHOP_DB_PORT", "tcp://10.96.0.13:5432",
                "SHOP_DB_URL", "jdbc:postgresql://db/"));

        assertThat(texts(variables))
                .containsOnly(entry("portal", "de"), entry("limit", "5"), entry("db.url", "jdbc:postgresql://db/"));
    }

    @Test
    void shouldKeepVariablesThatLookAlikeButAreNoWholeSet() {
        assertThat(texts(Map.of("SHOP_PORT", "9090", "SHOP_SERVICE_HOST", "mail", "SHOP_SERVICE_PORT", "25")))
                .containsOnly(entry("port", "9090"), entry("service.host", "mail"), entry("service.port", "25"));
        assertThat(texts(Map.of("SHOP_PORT", "tcp://broker:61616"))).containsOnly(entry("port", "tcp://broker:61616"));
    }

    private static Map<String, String> texts(Map<String, String> variables) {
        return Overrides.environment("SHOP_", variables).layer().namespace().toMap();
    }
}
