package dev.confab.spring;

import static dev.confab.spring.Application.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfigList;
import dev.confab.model.Outcome;
import dev.confab.testing.LogCapture;
import dev.confab.testing.TestCluster;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

/** A placeholder reads a list that is one text, and none that is items. */
@Tag("slow")
final class TextOrItemsTest {

    private ConfigurableApplicationContext context;
    private Confab confab;
    private Beans beans;

    @ImportAutoConfiguration(LiveAutoConfiguration.class)
    @EnableConfigurationProperties(Shop.class)
    static class Beans {
        @Value("${blocked:}")
        volatile List<String> blocked;

        @Value("${alias:}")
        volatile List<String> indirect;
    }

    @ConfigurationProperties("shop")
    static class Shop {
        @Value("${shop.hosts:}")
        volatile List<String> hosts;

        public void setHosts(List<String> hosts) {
            this.hosts = hosts;
        }
    }

    @AfterEach
    void close() {
        context.close();
    }

    @Test
    void shouldKeepTheTextAndRejectItemsUntilTheyAreGone() {
        start(Map.of("blocked", "eve,mallory"), Map.of("blocked", "from-a-file"));

        assertThat(rejections(list("blocked").put(List.of("eve", "trudy"))))
                .singleElement()
                .asString()
                .contains("found the items of blocked")
                .doesNotContain("eve");
        assertThat(rejections(list("blocked").put(List.of("oscar")))).hasSize(1);
        assertThat(beans.blocked).containsExactly("eve", "mallory");

        assertThat(rejections(list("blocked").remove())).isEmpty();
        assertThat(beans.blocked).containsExactly("from-a-file");
        assertThat(confab.status().rejectedValues()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "eve"})
    void shouldRejectItemsOverALaterTextOfALowerLayerBehindAnotherProperty(String text) {
        start(Map.of(), Map.of("alias", "${a[0].names:}"));
        assertThat(rejections(confab.map("global").put("a[0].names", text))).isEmpty();

        assertThat(rejections(list("a[0].names").put(List.of("trudy")))).hasSize(1);
        assertThat(String.join(",", beans.indirect)).isEqualTo(text);
    }

    @Test
    void shouldOnlyWarnOfItemsThatItStartedWithAndTakeTheTextThatTheWarningAsksFor() {
        try (LogCapture log = new LogCapture()) {
            start(Map.of("blocked[0]", "eve"), Map.of());

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("found the items of blocked"))
                    .singleElement()
                    .asString()
                    .contains("Beans.blocked")
                    .doesNotContain("eve");
        }
        assertThat(rejections(list("blocked").put(List.of("eve", "trudy")))).isEmpty();

        Application.write(context, Map.of("blocked", "eve,trudy"));

        assertThat(beans.blocked).containsExactly("eve", "trudy");
    }

    @Test
    void shouldTakeItemsThatAreBoundOrOverridden() {
        start(Map.of("shop.hosts", "a", "blocked", "eve"), Map.of(), "--blocked=oscar");

        assertThat(rejections(list("shop.hosts").put(List.of("a", "b")))).isEmpty();
        assertThat(rejections(list("blocked").put(List.of("a", "b")))).isEmpty();

        assertThat(context.getBean(Shop.class).hosts).containsExactly("a", "b");
        assertThat(beans.blocked).containsExactly("oscar");
    }

    private void start(Map<String, String> stored, Map<String, Object> defaults, String... arguments) {
        context = Application.with(Beans.class, stored, defaults, arguments);
        confab = context.getBean(Confab.class);
        beans = context.getBean(Beans.class);
    }

    private ConfigList list(String name) {
        return confab.map(NAMESPACE).list(name);
    }

    private Collection<String> rejections(CompletableFuture<? extends Outcome> write) {
        return confab.awaitApplied(write.join().revision(), 1, TestCluster.PATIENCE)
                .join()
                .rejecting()
                .values();
    }
}
