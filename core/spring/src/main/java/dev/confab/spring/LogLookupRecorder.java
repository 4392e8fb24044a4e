package dev.confab.spring;

import dev.confab.internal.spring.start.LogLookups;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/** Begins to record {@link LogLookups} just before Spring Boot sets up the log. {@link NodeStarter} ends it just after. */
final class LogLookupRecorder implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

    @Override
    public int getOrder() {
        return LoggingApplicationListener.DEFAULT_ORDER - 1;
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        LogLookups.record(event.getEnvironment());
    }
}
