package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.local.BeanContainer;
import dev.confab.internal.node.NodeAccess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;

@ExtendWith(ShopApplication.Extension.class)
final class ContextReadsTest {

    @Autowired
    private ShopApplication.Operator operator;

    @Autowired
    private ShopApplication.Derived derived;

    @Autowired
    private ConfigurableApplicationContext context;

    @AfterEach
    void end() {
        operator.become();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop.size",
                "shop.hosts[3]",
                "shop.pools.eu.maxSize",
                "rates.per-second",
                "pool.max-size",
                "mail.retries",
                "mail.port",
                "mail.cron",
                "audit.enabled",
                "greeting",
                "host",
                "topic",
                "request.depth",
                "refreshed.depth",
                "logging.level.shop",
                "spring.task.execution.pool.core-size"
            })
    void shouldBindAKeyThatReachesABean(String key) {
        assertThat(beans().binds(ShopApplication.NAMESPACE)).accepts(key);
        assertThat(beans().binds("global")).accepts(key);
        assertThat(beans().binds("shop/billing")).rejects(key);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop.colour",
                "shop.size.x",
                "shop.double-size",
                "shop.pools.eu.colour",
                "mail",
                "other",
                "mail.sender",
                "owner",
                "limits.soft"
            })
    void shouldNotBindAKeyThatNoBeanReadsOrTheCommandLineHides(String key) {
        assertThat(beans().binds(ShopApplication.NAMESPACE)).rejects(key);
    }

    @Test
    void shouldNotBindAKeyThatAHigherLayerHides() {
        operator.become("shop.size", "2", "mail.subject", "fixed");

        assertThat(beans().binds("shop")).rejects("shop.size", "topic").accepts("shop.url");
    }

    @Test
    void shouldEvaluateExpressionsWithoutAPlaceholderAgain() {
        operator.become("greeting", "hello", "shop.size", "7");

        assertThat(derived.greeting).isEqualTo("hello");
        assertThat(derived.tenfold).isEqualTo(70);
    }

    @Test
    void shouldMakeABeanOfTheRefreshScopeAnewIfItsPropertiesChangeAndAreGood() {
        ShopApplication.Refreshed first = refreshed();

        operator.become("mail.retries", "4");
        operator.become("refreshed.depth", "deep");
        assertThat(refreshed()).isSameAs(first);

        operator.become("refreshed.depth", "2");
        assertThat(refreshed().depth).isEqualTo(2);

        operator.become("refreshed.depth", "2", "shop.size", "5");
        assertThat(refreshed().shopSize).isEqualTo(5);
    }

    private ShopApplication.Refreshed refreshed() {
        return context.getBean(ShopApplication.Refreshed.class);
    }

    private BeanContainer beans() {
        return NodeAccess.CONFAB.get().node(operator.confab()).reads().beans();
    }
}
