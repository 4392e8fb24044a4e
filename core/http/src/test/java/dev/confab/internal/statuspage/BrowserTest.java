package dev.confab.internal.statuspage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.Programs;
import dev.confab.model.ImportMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The status page in a real browser, of one of three voters. With {@code -Dconfab.screenshot=true} it writes the picture in the manual.
 */
@Tag("system")
final class BrowserTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path home;

    private final List<Integer> ports = FreePorts.ports(4);
    private final List<String> seeds =
            ports.subList(0, 3).stream().map(port -> "127.0.0.1:" + port).toList();
    private Browser browser;
    private Confab orders1;
    private Confab orders2;
    private Process orders3;

    @BeforeEach
    void start() throws Exception {
        Optional<Path> chromium = Browser.find();
        Programs.assumeInstalled(
                chromium.isPresent(), "Chromium; put it on the path or name it with -Dconfab.chromium");
        String page = "127.0.0.1:" + ports.get(3);
        orders3 = ShopNode.startFrom(home, 2, seeds);
        orders1 = Confab.start(ShopNode.options(home, 0, seeds).statusPage(page).build());
        orders2 = Confab.start(ShopNode.options(home, 1, seeds).build());
        fill(orders1.awaitReady(PATIENCE));
        browser = Browser.open(chromium.get(), "http://" + page);
    }

    private static void fill(Confab shop) {
        ConfigMap orders = shop.as("alice").map("prod/acme/orders").because("first values");
        orders.importValues(
                        Map.of("checkout.timeout", "3s", "checkout.limit", "500", "payment.api-key", "k-17"),
                        ImportMode.MERGE)
                .join();
        shop.as("bob")
                .map("prod/acme/billing")
                .because("OPS-70")
                .put("invoice.currency", "EUR")
                .join();
        orders.because("sale").put("checkout.limit", "900", Duration.ofHours(3)).join();
    }

    @AfterEach
    void close() throws Exception {
        if (browser != null) {
            browser.close();
        }
        if (orders3 != null) {
            orders3.destroyForcibly().onExit().join();
        }
        for (Confab node : new Confab[] {orders1, orders2}) {
            if (node != null) {
                node.close();
            }
        }
    }

    @Test
    void shouldShowByItselfWhatHappens() throws Exception {
        // given
        awaitText("alice");
        browser.run("document.querySelector('details').open = true, scrollTo(0, 100), window.isSamePage = true");

        // when
        orders2.as("carol")
                .transaction()
                .put("prod/acme/orders", "checkout.timeout", "300ms")
                .put("prod/acme/orders", "checkout.pool.size", "40")
                .because("OPS-77: checkout is slow")
                .commit()
                .join();

        // then
        awaitText("OPS-77: checkout is slow", "300ms", "confab rollback prod/acme/orders checkout.timeout");
        assertThat(browser.run("[document.querySelector('details').open, scrollY, window.isSamePage]"))
                .as("what is open, the place, and the page are still the reader's")
                .isEqualTo("true,100,true");

        // when
        orders3.destroyForcibly();

        // then
        awaitText("Voter orders-3 does not answer", "2 of 3 nodes answer");
        if (Boolean.getBoolean("confab.screenshot")) {
            browser.capture(Path.of("../../docs/guide/status-page.png"));
        }

        // when
        orders2.map("prod/acme/orders")
                .put("<img src=x onerror='isFooled = true'>", "<script>isFooled = true</script>")
                .join();

        // then
        awaitText("<img src=x onerror='isFooled = true'>", "<script>isFooled = true</script>");
        assertThat(browser.run("window.isFooled")).isEqualTo("undefined");

        // when
        browser.resize("360", "640");

        // then
        assertThat(browser.run(
                        "[...document.querySelectorAll('code span, .voters tr:first-child th')].filter(element => {"
                                + " const range = document.createRange(); range.selectNodeContents(element);"
                                + " return range.getClientRects().length > (element.innerText == 'Last heard' ? 2 : 1)"
                                + " && element.innerText.length < 30 })"
                                + ".map(element => element.innerText)"))
                .as("words of commands and table heads that break on a phone")
                .isEmpty();
        assertThat(browser.run("document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo("true");

        // when
        browser.run("document.querySelector('[name=q]').value = 'CURRENCY', document.querySelector('button').click()");

        // then
        await().atMost(PATIENCE).ignoreExceptions().until(() -> browser.text().contains("1 of 1 key"));

        // when
        orders1.close();

        // then
        awaitText("This node does not answer");
    }

    private void awaitText(String... expected) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(browser.text()).contains(expected));
    }
}
