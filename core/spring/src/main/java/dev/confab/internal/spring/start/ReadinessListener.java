package dev.confab.internal.spring.start;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;

/** Passes the readiness state of an application on to its node, and closes the node with it. It also receives the events of child contexts. Thread-safe. */
public final class ReadinessListener implements SmartApplicationListener {

    private final ApplicationContext context;
    private final RunningNode node;
    private boolean hasAccepted;
    private volatile boolean isClosing;

    public ReadinessListener(ApplicationContext context, RunningNode node) {
        this.context = context;
        this.node = node;
    }

    @Override
    public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
        return AvailabilityChangeEvent.class.isAssignableFrom(type) || ContextClosedEvent.class.isAssignableFrom(type);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE; // a listener that throws keeps the event from later ones
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public synchronized void onApplicationEvent(ApplicationEvent event) {
        boolean isFromChild = event.getSource() instanceof ApplicationContext source && !source.equals(context);
        if (event instanceof ContextClosedEvent && !isFromChild) {
            isClosing = true; // only a web application announces that it refuses traffic
            node.properties().beans().setAcceptingTraffic(false);
        } else if (event instanceof AvailabilityChangeEvent<?> change
                && change.getState() instanceof ReadinessState state
                && (hasAccepted || !isFromChild)) { // a child may be ready while this application still starts
            boolean accepts = state == ReadinessState.ACCEPTING_TRAFFIC;
            hasAccepted |= accepts;
            node.properties().beans().setAcceptingTraffic(accepts && !isClosing);
        }
    }

    /** Closes the node with the beans of a closing context. A failed refresh destroys them too, but needs the node to report that. */
    public void closeNodeIfClosing() {
        if (isClosing) {
            node.close();
        }
    }
}
