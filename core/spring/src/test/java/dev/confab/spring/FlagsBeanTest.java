package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfigView;
import dev.confab.LayeredMap;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.settings.Flag;
import dev.confab.settings.Flags;
import dev.confab.settings.Setting;
import dev.confab.settings.Subject;
import dev.confab.testing.LogCapture;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.util.ReflectionTestUtils;

/** The bean that gives the flags of the application's layers. */
@Tag("slow")
final class FlagsBeanTest {

    private static final int FLAGS = 200;
    private static final Subject ANN = Subject.of("ann");
    private static final Subject BOB = Subject.of("bob");

    @ConfigurationProperties
    record All(Map<String, String> flags) {}

    @ImportAutoConfiguration({LiveAutoConfiguration.class, PropertyPlaceholderAutoConfiguration.class})
    @EnableConfigurationProperties(All.class)
    static class Beans {
        final List<Flag<Boolean>> all;
        final Live<All> bound;

        @Value("${size:0}")
        volatile int size;

        Beans(Flags flags, Live<All> bound) {
            this.all = IntStream.range(0, FLAGS)
                    .mapToObj(i -> flags.flag("f" + i, Boolean.class, false))
                    .toList();
            this.bound = bound;
        }

        long countOnFor(Subject subject) {
            return all.stream().filter(flag -> flag.get(subject)).count();
        }
    }

    @Import(Beans.class)
    static class WithMap {
        @Bean
        static LayeredMap other(Confab confab) {
            return confab.layered("other");
        }
    }

    static class WithOwnFlags {
        @Bean
        static Flags flags() {
            return Flags.of(Map.of("flags.f0", "true if id = ann; false"));
        }
    }

    @Test
    void shouldFollowTwoHundredFlagsBesideARollout() {
        Map<String, String> stored = new HashMap<>(Map.of("testers[0]", "ann"));
        IntStream.range(0, FLAGS).forEach(i -> stored.put("flags.f" + i, "true if id = ${testers}; false"));
        try (LogCapture log = new LogCapture();
                ConfigurableApplicationContext context = Application.with(Beans.class, stored, Map.of())) {
            Beans beans = context.getBean(Beans.class);
            Confab confab = context.getBean(Confab.class);
            Setting<Integer> size = confab.map(Application.NAMESPACE).setting("size", Integer.class, 0);
            String rollout = confab.rollout()
                    .put(Application.NAMESPACE, "size", "7")
                    .to(Audience.requests())
                    .steps(Step.percent(100))
                    .paused()
                    .start()
                    .join();
            assertThat(beans.countOnFor(ANN)).isEqualTo(FLAGS);
            assertThat(beans.countOnFor(BOB)).isZero();

            Application.write(context, Map.of("testers[0]", "bob", "flags.f0", "false if id = ${testers}; true"));

            assertThat(beans.countOnFor(BOB)).isEqualTo(FLAGS - 1);
            assertThat(size.get(BOB)).isEqualTo(7);
            confab.rollout(rollout).promote().join();
            Application.write(context, Map.of("flags.f0", "true"));
            assertThat(beans.size).isEqualTo(7);
            assertThat(beans.bound.get().flags()).hasSize(FLAGS).containsEntry("f0", "true");
            assertThat(confab.status().rejectedValues()).isEmpty();
            assertThat(log.lines()).noneMatch(line -> line.contains("flags.f"));
            EnvironmentEndpoint endpoint = new EnvironmentEndpoint(context.getEnvironment(), Set.of(), Show.ALWAYS);
            // By reflection, since the compiler warns of Jackson's annotations on the result.
            Object shown = ReflectionTestUtils.invokeMethod(endpoint, "environmentEntry", "flags.f1");
            assertThat(shown).extracting("property.value").asString().startsWith("true if id = ");
        }
    }

    @Test
    void shouldNotCompeteWithAMapOfTheApplication() {
        try (ConfigurableApplicationContext context =
                Application.with(WithMap.class, Map.of("flags.f0", "true"), Map.of())) {
            assertThat(context.getBean(Beans.class).countOnFor(ANN)).isOne();
            assertThat(context.getBeanNamesForType(ConfigView.class)).containsExactly("other");
        }
    }

    @Test
    void shouldGiveWayToTheFlagsOfATest() {
        SpringApplication application = Application.of(WithOwnFlags.class);
        application.addInitializers(LiveAutoConfiguration::prepareTest);
        try (ConfigurableApplicationContext context =
                application.run("--confab.namespace=test", "--confab.in-memory=true")) {
            assertThat(context.getBean(Flags.class)).isSameAs(context.getBean("flags"));
        }
    }

    @Test
    void shouldGiveTheDefaultsWithoutANode() {
        try (ConfigurableApplicationContext context = Application.run(Beans.class, "--confab.enabled=false")) {
            assertThat(context.getBean(Flags.class).flag("f0", Integer.class, 3).get())
                    .isEqualTo(3);
        }
    }
}
