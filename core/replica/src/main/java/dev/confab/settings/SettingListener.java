package dev.confab.settings;

/**
 * The application's code that hears of a setting's new value. One call at a time per subscription, with no lock held, never on a
 * protocol thread.
 *
 * <p>If it throws, the exception is logged and it stays subscribed. The keys of that change count as a {@link Rejection} until a later
 * call returns or the subscription is closed. If one of these keys is written again and the value stays the same, the call is repeated with
 * the same old value.
 */
@FunctionalInterface
public interface SettingListener<T> {

    /**
     * The setting has another value. What changed and changed back, or changed twice while this listener was busy, is heard of as
     * one step at most.
     *
     * @param oldValue what this listener heard of last, or the value when it subscribed
     */
    void onChange(T oldValue, T newValue);
}
