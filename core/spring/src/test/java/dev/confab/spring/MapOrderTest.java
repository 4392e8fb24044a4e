package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.model.ImportMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.FileSystemResource;

/** The maps of a bean have the order that Spring Boot gives them from the same files. */
final class MapOrderTest {

    private static final long SEED = Long.getLong("confab.order.seed", 170);
    private static final List<String> NAMES =
            List.of("'[/**]'", "'[/admin/**]'", "'[/login]'", "a", "a.z", "a-b", "B", "b.c", "n9", "n10", "z");

    @TempDir
    private Path home;

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(LiveAutoConfiguration.class)
    @EnableConfigurationProperties(Access.class)
    static class Shop {}

    @ConfigurationProperties("access")
    static class Access {
        private final Map<String, String> rules = new LinkedHashMap<>();
        private List<Map<String, String>> chains = List.of();

        public Map<String, String> getRules() {
            return rules;
        }

        public List<Map<String, String>> getChains() {
            return chains;
        }

        public void setChains(List<Map<String, String>> chains) {
            this.chains = chains;
        }

        @Override
        public String toString() {
            return rules + " " + chains;
        }
    }

    @Test
    void shouldBindAsSpringBootDoesAtTheStartAndAfterEachImport() throws IOException {
        Random random = new Random(SEED);
        Path own = Files.writeString(home.resolve("shop.yml"), file(random, 4));
        Path global = Files.writeString(home.resolve("global.yml"), file(random, 6));
        try (ConfigurableApplicationContext context = Application.of(Shop.class)
                .run("--confab.namespace=shop", "--confab.in-memory=true", "--confab.initial-values=" + home)) {
            Confab confab = context.getBean(Confab.class);
            for (int round = 0; round < 40; round++) {
                assertThat(context.getBean(Access.class))
                        .as("seed %d, round %d", SEED, round)
                        .hasToString(readBySpringBoot(own, global).toString());

                boolean isOwn = random.nextBoolean();
                Path file = Files.writeString(isOwn ? own : global, file(random, 4 + random.nextInt(2)));
                confab.map(isOwn ? "shop" : "global")
                        .importFile(file, ImportMode.REPLACE)
                        .join();
                confab.awaitListeners(Duration.ofSeconds(30));
            }
        }
    }

    /** Files of one size have the same keys, so many imports change nothing but the order. */
    private static String file(Random random, int size) {
        return "access:\n  rules: " + map(random, size) + "\n  chains: [" + map(random, 3) + "]\n";
    }

    private static String map(Random random, int size) {
        List<String> names = new ArrayList<>(NAMES);
        Collections.shuffle(names, new Random(SEED + size));
        Collections.shuffle(names.subList(0, size), random);
        return names.stream().limit(size).map(name -> name + ": v").collect(Collectors.joining(", ", "{", "}"));
    }

    private static Access readBySpringBoot(Path... highestFirst) throws IOException {
        List<PropertySource<?>> sources = new ArrayList<>();
        for (Path file : highestFirst) {
            sources.addAll(new YamlPropertySourceLoader().load(file.toString(), new FileSystemResource(file)));
        }
        return new Binder(ConfigurationPropertySources.from(sources))
                .bind("access", Access.class)
                .get();
    }
}
