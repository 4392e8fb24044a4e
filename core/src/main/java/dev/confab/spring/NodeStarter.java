package dev.confab.spring;

import dev.confab.Confab;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;

/**
 * Starts the node of a Spring Boot application if {@code confab.namespace} is set: when Boot has read all its files, those of profiles
 * included, and has set up the log, so that a node that cannot start says why. Puts the layers into the environment, below environment
 * variables and above all files, and {@link Confab} and {@link PropertyChanges} into the context as beans. Each application has an
 * instance of its own.
 */
final class NodeStarter implements ApplicationListener<SpringApplicationEvent>, Ordered {

    /** Spring Cloud starts an application before the application, which has this property source and not yet all files. */
    private static final String BOOTSTRAP = "bootstrap";

    private @Nullable RunningNode node;
    private @Nullable ConfigurableApplicationContext context; // events of the contexts below it come here too

    @Override
    public int getOrder() {
        return LoggingApplicationListener.DEFAULT_ORDER + 1;
    }

    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
        if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
            start(prepared.getEnvironment());
        } else if (event instanceof ApplicationContextInitializedEvent initialized && node != null) {
            context = initialized.getApplicationContext();
            handOver(node, context);
        } else if (event instanceof ApplicationStartedEvent started
                && node != null
                && started.getApplicationContext().equals(context)) {
            node.properties().beans().setStarted(true); // before runners, which may never return
        } else if (event instanceof ApplicationFailedEvent failed
                && node != null
                && (context == null || context.equals(failed.getApplicationContext()))) {
            onFailure(node, failed.getException());
        }
    }

    private void start(ConfigurableEnvironment environment) {
        if (environment.getProperty("confab.namespace", "").isBlank()
                || environment.getPropertySources().contains(BOOTSTRAP)) {
            return;
        }
        try {
            node = RunningNode.start(environment);
        } catch (IllegalArgumentException | IllegalStateException | UncheckedIOException e) {
            throw new NodeStartException(e);
        }
        environment
                .getPropertySources()
                .addAfter(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, node.properties());
    }

    /**
     * Registered before all beans, so destroyed after them: they can use the node until their end. A failed refresh destroys the beans
     * too, but then the node is still needed to report that.
     */
    private static void handOver(RunningNode node, ConfigurableApplicationContext context) {
        DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
        beans.registerSingleton("confab", node.confab());
        beans.registerSingleton("confabPropertyChanges", node.properties());
        beans.registerDisposableBean("confab", () -> {
            if (context.isClosed()) {
                node.close();
            }
        });
    }

    /** An active context closes the node when its beans are destroyed, another one may never do so. */
    private void onFailure(RunningNode failed, Throwable cause) {
        failed.properties().beans().setStarted(false);
        try {
            if (context != null) {
                new StartFailure(failed, context, cause).report();
            }
        } finally {
            if (context == null || !context.isActive()) {
                failed.close();
            }
        }
    }
}
