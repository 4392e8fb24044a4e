package dev.confab.internal.spring.start;

import dev.confab.Confab;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ResourceUtils;

/** Starts the node in memory of an application, with the values that {@code confab.initial-values} names. */
public final class InMemoryNodes {

    static final String INITIAL_VALUES = "confab.initial-values";

    private InMemoryNodes() {}

    /** Returns where the initial values are; empty for none. */
    static String location(Environment environment) {
        return Binder.get(environment)
                .bind(INITIAL_VALUES, String.class)
                .orElse("")
                .strip();
    }

    /** Returns all that decides whether there is a node in memory, and what the application reads there. */
    public static List<String> settings(Environment environment) {
        Binder properties = Binder.get(environment);
        return Stream.concat(
                        Stream.of("confab.namespace", "confab.enabled", "confab.in-memory", INITIAL_VALUES)
                                .map(name -> properties.bind(name, String.class).orElse("")),
                        location(environment).isEmpty() ? Stream.empty() : Stream.of(environment.getActiveProfiles()))
                .toList();
    }

    /** Returns the parent's node if it is in memory and has the same initial values: a hierarchy shares it as it would a real one. */
    public static @Nullable Confab inherited(Environment environment, @Nullable ApplicationContext parent) {
        return parent instanceof ConfigurableApplicationContext above
                        && above.getBeanFactory().getSingleton(RunningNode.NODE_BEAN) instanceof RunningNode node
                        && node.mode() == NodeMode.IN_MEMORY
                        && location(above.getEnvironment()).equals(location(environment))
                ? node.confab()
                : null;
    }

    static Confab start(Environment environment) {
        String location = location(environment);
        if (location.isEmpty()) {
            return Confab.startInMemory();
        }
        String[] active = environment.getActiveProfiles();
        String[] profiles = active.length > 0 ? active : environment.getDefaultProfiles();
        try {
            return location.startsWith(ResourceUtils.CLASSPATH_URL_PREFIX)
                    ? start(
                            new ClassPathResource(location.substring(ResourceUtils.CLASSPATH_URL_PREFIX.length())),
                            profiles)
                    : Confab.startInMemory(ResourceUtils.getFile(location).toPath(), profiles);
        } catch (IOException | URISyntaxException | IllegalStateException e) {
            throw new IllegalArgumentException(INITIAL_VALUES + " is not usable: " + e.getMessage(), e);
        }
    }

    private static Confab start(ClassPathResource resource, String[] profiles) throws IOException, URISyntaxException {
        if (resource.getURL().openConnection() instanceof JarURLConnection entry) {
            try (FileSystem jar =
                    FileSystems.newFileSystem(Path.of(entry.getJarFileURL().toURI()))) {
                return Confab.startInMemory(jar.getPath("/" + entry.getEntryName()), profiles);
            }
        }
        return Confab.startInMemory(resource.getFile().toPath(), profiles);
    }
}
