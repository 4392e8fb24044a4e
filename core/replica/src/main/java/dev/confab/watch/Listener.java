package dev.confab.watch;

/**
 * The application's code. Called on the executor of its watch, with no lock held, one call at a time per subscription, in
 * revision order. What it throws is logged with namespace, keys and revision; it stays subscribed. After an {@code
 * OutOfMemoryError} it is called again with the same event.
 *
 * <p>If it throws, each key of the event counts as a {@link dev.confab.settings.Rejection} until a call for that key returns or the
 * subscription is closed. Writing the same value again causes such a call.
 */
@FunctionalInterface
public interface Listener {

    void onChange(WatchEvent event);
}
