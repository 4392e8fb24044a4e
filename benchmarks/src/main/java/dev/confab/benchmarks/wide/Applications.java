package dev.confab.benchmarks.wide;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** Starts Spring Boot applications of one size, each with a node in memory, a {@link Shop} and a {@link Reader}. Confined to the main thread. */
final class Applications {

    static final String NAMESPACE = "prod/shop";

    @EnableAutoConfiguration
    @EnableConfigurationProperties(Shop.class)
    static class Configuration {}

    /** Reads the key {@code one}. */
    static class Reader {
        @Value("${one:0}")
        volatile int one;
    }

    private final Size size;
    private final Path home;
    private final List<Class<?>> beanClasses = new ArrayList<>();
    private int count;

    Applications(Size size) throws IOException {
        this.size = size;
        this.home = size.directory("spring");
    }

    /** Returns a number that no call has returned before, and that no key starts with. */
    int next() {
        return 100_000 + ++count;
    }

    /** That many keys times the scale for each pattern, in which {@code #} stands for the number. */
    Map<String, Object> values(int keys, String... patterns) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (int i = 0; i < keys * size.scale(); i++) {
            for (String pattern : patterns) {
                values.put(pattern.replace("#", Integer.toString(i)), Integer.toString(i));
            }
        }
        return values;
    }

    /** The values that the {@link #beanClasses} read. */
    Map<String, Object> beanValues() {
        return values(200, "bean.key#");
    }

    /** One class for each of the {@link #beanValues}. They are compiled here, since an annotation names its key. */
    List<Class<?>> beanClasses() throws IOException, ClassNotFoundException {
        if (beanClasses.isEmpty()) {
            int beans = beanValues().size();
            compile(IntStream.range(0, beans)
                    .mapToObj(i -> "class B" + i + " { @" + Value.class.getName() + "(\"${bean.key" + i
                            + "}\") volatile int value; }")
                    .toList());
            ClassLoader loader =
                    new URLClassLoader(new URL[] {home.toUri().toURL()}, Applications.class.getClassLoader());
            for (int i = 0; i < beans; i++) {
                beanClasses.add(loader.loadClass("B" + i));
            }
        }
        return beanClasses;
    }

    private void compile(List<String> lines) throws IOException {
        Path source = Files.write(home.resolve("Beans.java"), lines);
        var compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null || compiler.run(null, null, null, "-proc:none", source.toString()) != 0) {
            throw new IllegalStateException("could not compile the beans; this row needs a JDK");
        }
    }

    /** Starts one that the caller closes. */
    ConfigurableApplicationContext start(Map<String, Object> values, List<Class<?>> beans) throws IOException {
        Path initial = home.resolve("values" + next());
        Files.createDirectories(initial.resolve("prod"));
        Files.write(
                initial.resolve(NAMESPACE + ".properties"),
                values.entrySet().stream().map(Object::toString).toList());
        SpringApplication application = new SpringApplication(Configuration.class);
        application.setRegisterShutdownHook(false);
        application.addInitializers((GenericApplicationContext context) -> {
            context.registerBean(Reader.class);
            beans.forEach(type -> context.registerBean(type));
        });
        return application.run(
                "--confab.namespace=" + NAMESPACE,
                "--confab.in-memory=true",
                "--confab.initial-values=" + initial,
                "--spring.main.banner-mode=off");
    }

    /** Starts one that runs until the row ends. */
    ConfigurableApplicationContext running(Map<String, Object> values, List<Class<?>> beans) throws IOException {
        ConfigurableApplicationContext context = start(values, beans);
        size.row().add(context::close);
        return context;
    }
}
