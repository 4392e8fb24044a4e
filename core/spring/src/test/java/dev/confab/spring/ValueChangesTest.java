package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.source.PropertySnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.Scope;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.ApplicationContextFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/** A change of plain values asks only the beans that it may touch, and misses none of them. */
@Tag("slow")
final class ValueChangesTest {

    private final CountingFactory factory = new CountingFactory();
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(factory);
    private final Map<String, Object> other = new HashMap<>(Map.of("other.link", "${app.a}"));
    private int ticks;

    /** Asking a bean for an update or for its restarts calls one of these methods. */
    @SuppressWarnings("serial")
    private static final class CountingFactory extends DefaultListableBeanFactory {
        final AtomicInteger calls = new AtomicInteger();

        @Override
        public @Nullable Scope getRegisteredScope(String name) {
            calls.incrementAndGet();
            return super.getRegisteredScope(name);
        }

        @Override
        public String[] getDependentBeans(String name) {
            calls.incrementAndGet();
            return super.getDependentBeans(name);
        }
    }

    @ImportAutoConfiguration(LiveAutoConfiguration.class)
    @EnableConfigurationProperties(Shop.class)
    @Import({Reader.class, Fixed.class, OnDemand.class})
    static class Beans {}

    static class Reader {
        @Value("${app.max-size:0}")
        volatile int size;

        @Value("${app.chain:}")
        volatile String chain = "";

        @Value("${app.${app.which:a}:}")
        volatile String composed = "";

        @Value("${app.indirect:}")
        volatile String indirect = "";

        @Value("${other.link}")
        volatile String linked = "";
    }

    static class Computing {
        @Value("${app.code:}")
        volatile String value = "";
    }

    @ConfigurationProperties("shop")
    static class Shop {
        private final Map<String, String> limits = new HashMap<>();

        public Map<String, String> getLimits() {
            return limits;
        }
    }

    record Fixed(@Value("${app.fixed:0}") int value) {}

    static class Late {
        @Value("${app.late:0}")
        volatile int value;
    }

    @Lazy
    static class OnDemand extends Late {}

    @BeforeEach
    void start() {
        context.getEnvironment().getPropertySources().addLast(new MapPropertySource("other", other));
        other.put("app.a", "default");
        SpringApplication application = Application.of(Beans.class);
        application.setEnvironment(context.getEnvironment());
        application.setApplicationContextFactory(ApplicationContextFactory.of(() -> context));
        application.run(
                "--confab.namespace=" + Application.NAMESPACE,
                "--confab.in-memory=true",
                "--confab.exact-values=false");
        Map<String, String> values = new HashMap<>();
        List.of("maxSize", "a", "b", "c", "code", "fixed", "late", "tick")
                .forEach(key -> values.put("app." + key, "0"));
        values.putAll(Map.of("app.which", "a", "app.chain", "${app.link}", "app.link", "${app.none:${app.c}}"));
        values.putAll(Map.of("app.indirect", "${app.${app.way}}", "app.way", "a", "shop.limits.x", "0"));
        Application.write(context, values);
    }

    @AfterEach
    void stop() {
        context.close();
    }

    @Test
    void shouldAskNoMoreBeansBesideTenTimesAsMany() {
        assertThat(callsBeside(200)).isEqualTo(callsBeside(20));
    }

    private int callsBeside(int beans) {
        for (int i = 0; i < 200; i++) {
            if (i < beans) {
                context.registerBean("late" + i + "of" + beans, Late.class);
                context.getBean("late" + i + "of" + beans);
            } else {
                context.removeBeanDefinition("late" + i + "of200");
            }
        }
        tick();
        factory.calls.set(0);
        put("app.maxSize", "" + beans);
        int calls = factory.calls.get();
        assertThat(reader().size).isEqualTo(beans);
        return calls;
    }

    @Test
    void shouldReadOnlyTheReplacedValueOfConfab() {
        ConfabPropertySource source = context.getBean(ConfabPropertySource.class);
        List<PropertySource<?>> sources = List.of(source);
        LayeredValues values = source.values();
        PropertySnapshot before = new PropertySnapshot(sources);

        put("app.c", "1");
        PropertySnapshot now = before.next(sources, source.values().replacedSince(values));

        assertThat(now.hasLayoutOf(before)).isTrue();
        assertThat(now.differingFrom(before)).containsOnly("app.c", "app.link", "app.chain");
    }

    @Test
    void shouldFollowOtherSpellingsChainsAndDefaults() {
        put("app.maxSize", "1");
        put("app.c", "2");
        put("shop.limits.x", "3");

        assertThat(reader().size).isEqualTo(1);
        assertThat(reader().chain).isEqualTo("2");
        assertThat(context.getBean(Shop.class).limits).containsEntry("x", "3");
    }

    @Test
    void shouldFollowANameThatIsPutTogetherFromAValue() {
        put("app.which", "b");
        put("app.b", "1");
        assertThat(reader().composed).isEqualTo("1");

        put("app.way", "late");
        put("app.late", "2");
        assertThat(reader().indirect).isEqualTo("2");
    }

    @Test
    void shouldFollowAValueThatBecomesAnExpression() {
        context.registerBean(Computing.class);
        Computing bean = context.getBean(Computing.class);
        tick();

        put("app.code", "#{environment['app.b']}");
        put("app.b", "1");

        assertThat(bean.value).isEqualTo("1");
    }

    @Test
    void shouldFollowAPlaceholderThatAnotherSourceHasChanged() {
        other.put("other.link", "${app.b}");

        put("app.b", "1");

        assertThat(reader().linked).isEqualTo("1");
    }

    @Test
    void shouldUpdateBeansThatAreMadeOrReplacedLater() {
        Late lazy = context.getBean(OnDemand.class);
        put("app.late", "1");
        assertThat(lazy.value).isEqualTo(1);

        context.registerBean("added", Computing.class);
        context.getBean("added");
        tick();
        Late replacement = new Late();
        factory.destroySingleton("added");
        factory.registerSingleton("added", replacement);
        put("app.late", "2");
        assertThat(replacement.value).isEqualTo(2);
    }

    @Test
    void shouldKeepAndEndAPendingRestart() {
        assertThat(pendingKeys()).isEmpty();
        put("app.fixed", "1");
        tick();
        assertThat(pendingKeys()).containsExactly("app.fixed");

        put("app.fixed", "0");
        assertThat(pendingKeys()).isEmpty();
    }

    private List<String> pendingKeys() {
        return context.getBean(Confab.class).pendingRestarts().join().keys().stream()
                .map(key -> key.key())
                .toList();
    }

    private Reader reader() {
        return context.getBean(Reader.class);
    }

    /** A change that no bean reads. */
    private void tick() {
        put("app.tick", "" + ++ticks);
    }

    private void put(String key, String value) {
        Application.write(context, Map.of(key, value));
    }
}
