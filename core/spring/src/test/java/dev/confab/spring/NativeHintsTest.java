package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.proxies;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.resource;

import dev.confab.ConfigMap;
import dev.confab.internal.spring.pool.LoginProperties;
import dev.confab.internal.spring.pool.PoolSizes;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.hint.FieldHint;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** What ahead-of-time processing registers for an application that has no hints of its own. */
final class NativeHintsTest {

    private static RuntimeHints hints;

    /** Not a bean; used only through {@link Live}. */
    @ConfigurationProperties("db")
    public static class Db {

        private final Retry retry = new Retry();
        private int port;

        public Retry getRetry() {
            return retry;
        }

        public int getPort() {
            return port;
        }

        public void setPort(int port) {
            this.port = port;
        }
    }

    /** Bound in place. */
    public static class Retry {

        long millis;

        public void setSeconds(int seconds) {
            millis = seconds * 1000L;
        }
    }

    record Limits(int size, Map<String, List<Tier>> tiers) {}

    record Tier(String name) {}

    record Paging(int size) {}

    record NeverBound(int size) {}

    record Relay(String host) {}

    interface Mail {
        Relay relay();
    }

    /** Not a bean; called by the constructor of {@link Shop}. */
    static final class Helper {

        private Helper() {}

        static int portOf(Db db) {
            return db.getPort();
        }
    }

    /** Uses {@code @Value}, {@link Live} and {@code bind}. */
    public static class Shop {

        private static final Paging PAGING = new Paging(20);

        @Value("${size:1}")
        private int size;

        final int port;
        final Supplier<Integer> anonymous;

        public Shop(Live<Db> db) {
            port = Helper.portOf(db.get());
            anonymous = new Supplier<>() {
                @Override
                public Integer get() {
                    return size;
                }
            };
        }

        List<Object> bind(ConfigMap map) {
            return List.of(map.bind("limits", Limits.class), map.bind("mail", Mail.class), map.bind("paging", PAGING));
        }

        Class<?> other() {
            return NeverBound.class;
        }
    }

    /** The generation context is a stub, because its constructor differs between versions of Spring. */
    @BeforeAll
    static void process() {
        hints = new RuntimeHints();
        ClassLoader loader = NativeHintsTest.class.getClassLoader();
        var generation = (GenerationContext) Proxy.newProxyInstance(
                loader, new Class<?>[] {GenerationContext.class}, (proxy, method, arguments) -> hints);
        try (var context = new AnnotationConfigApplicationContext()) {
            context.register(Shop.class);
            Map<String, Object> files =
                    Map.of("confab.bundle", "classpath:/shop.bundle", "confab.initial-values", "classpath:values/");
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("files", files));
            context.refreshForAotProcessing(hints);
            ofConfab(RuntimeHintsRegistrar.class).registerHints(hints, loader);
            ofConfab(BeanFactoryInitializationAotProcessor.class)
                    .processAheadOfTime(context.getBeanFactory())
                    .applyTo(generation, null);
        }
    }

    private static <T> T ofConfab(Class<T> service) {
        return AotServices.factories().load(service).stream()
                .filter(each -> each.getClass().getName().startsWith("dev.confab."))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldRegisterTheFieldsThatAChangeWrites() {
        assertThat(fieldsOf(Shop.class)).containsExactly("size");
        assertThat(fieldsOf(Db.class)).containsExactlyInAnyOrder("retry", "port");
        assertThat(fieldsOf(Retry.class)).containsExactly("millis");
        assertThat(hints)
                .matches(reflection().onType(Db.class).withMemberCategory(MemberCategory.INVOKE_DECLARED_CONSTRUCTORS));
    }

    @Test
    void shouldRegisterTheClassFilesOfTheCodeThatRunsAtTheStart() {
        String prefix = "dev/confab/spring/NativeHintsTest$";

        assertThat(List.of("Shop", "Shop$1", "Helper", "Db"))
                .allMatch(
                        name -> resource().forResource(prefix + name + ".class").test(hints));
        assertThat(hints).doesNotMatch(resource().forResource(prefix + "NeverBound.class"));
    }

    @Test
    void shouldRegisterTheTypesThatBeansBindWithThoseInside() {
        assertThat(List.of(Limits.class, Tier.class, Paging.class, Mail.class, Relay.class, NeverBound.class))
                .filteredOn(type -> reflection()
                        .onType(type)
                        .withMemberCategories(
                                MemberCategory.INVOKE_DECLARED_CONSTRUCTORS, MemberCategory.INVOKE_PUBLIC_METHODS)
                        .test(hints))
                .containsExactly(Limits.class, Tier.class, Paging.class, Mail.class, Relay.class);
        assertThat(hints).matches(proxies().forInterfaces(Mail.class));
    }

    @Test
    void shouldRegisterTheBundleAndTheInitialValues() {
        assertThat(List.of("shop.bundle", "values/prod/shop.properties", "other.bundle"))
                .filteredOn(name -> resource().forResource(name).test(hints))
                .containsExactly("shop.bundle", "values/prod/shop.properties");
    }

    @Test
    void shouldRegisterThePropertiesThatThePoolFollows() {
        assertThat(List.of(LoginProperties.class, LoginProperties.Hikari.class, PoolSizes.class))
                .allMatch(type -> reflection().onType(type).test(hints));
    }

    @Test
    void shouldRegisterWhatConfabCallsInSpring() {
        assertThat(hints)
                .matches(reflection()
                        .onType(LoggingApplicationListener.class)
                        .withMemberCategory(MemberCategory.INVOKE_DECLARED_METHODS));
        assertThat(hints.proxies().jdkProxyHints())
                .anyMatch(proxy ->
                        proxy.getProxiedInterfaces().get(0).getSimpleName().equals("HealthIndicator"));
    }

    private static List<String> fieldsOf(Class<?> type) {
        return hints.reflection()
                .getTypeHint(type)
                .fields()
                .map(FieldHint::getName)
                .toList();
    }
}
