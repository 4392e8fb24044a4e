package dev.confab.internal.spring.start;

import dev.confab.Confab;
import dev.confab.internal.framework.NodeLauncher;
import dev.confab.internal.options.LayerOptions;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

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
        return Stream.of(
                        Stream.of("confab.namespace", "confab.enabled", "confab.in-memory", INITIAL_VALUES)
                                .map(name -> properties.bind(name, String.class).orElse("")),
                        Stream.of(String.valueOf(BoundOptions.of(environment).findList(LayerOptions.LAYERS))),
                        location(environment).isEmpty()
                                ? Stream.<String>empty()
                                : Stream.of(environment.getActiveProfiles()))
                .flatMap(Function.identity())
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
        String[] active = environment.getActiveProfiles();
        return NodeLauncher.startInMemory(
                location(environment), List.of(active.length > 0 ? active : environment.getDefaultProfiles()));
    }
}
