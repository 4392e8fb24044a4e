package dev.confab.internal.state;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What a transaction does to one key. */
public sealed interface Operation {

    String namespace();

    String key();

    /** The value that the key gets; null for a removal. */
    default @Nullable String newValue() {
        return this instanceof Put put ? put.value() : null;
    }

    /**
     * Sets the key to the value, whether it exists or not. Immutable.
     *
     * @param expiresAfter how long until the value before it comes back by itself, in whole milliseconds, at most {@link
     *     #EXPIRES_AFTER_MAX}; null where it stays
     */
    record Put(
            String namespace,
            String key,
            String value,
            @Nullable Duration expiresAfter) implements Operation {

        /** The longest that a value can be temporary. */
        public static final Duration EXPIRES_AFTER_MAX = StateMachine.TIME_STEP_MAX;

        public Put {
            NameRules.requireNamespace(namespace);
            NameRules.requireKey(key);
            NameRules.requireText(value, "a value");
            expiresAfter = expiresAfter == null ? null : requireExpiry(namespace, expiresAfter);
        }

        /** One that stays. */
        public Put(String namespace, String key, String value) {
            this(namespace, key, value, null);
        }

        private static Duration requireExpiry(String namespace, Duration expiresAfter) {
            SystemNamespaces.requireFree(namespace);
            boolean isShort = expiresAfter.compareTo(Duration.ofMillis(1)) < 0;
            if (isShort || expiresAfter.compareTo(EXPIRES_AFTER_MAX) > 0) {
                throw new IllegalArgumentException("a value must expire after 1 ms to " + EXPIRES_AFTER_MAX.toDays()
                        + " days, was " + expiresAfter);
            }
            return Duration.ofMillis(expiresAfter.toMillis());
        }

        @Override
        public String toString() {
            return "put " + namespace + ":" + key + (expiresAfter == null ? "" : " for " + expiresAfter);
        }
    }

    /** Removes the key; no effect where it does not exist. Immutable. */
    record Remove(String namespace, String key) implements Operation {
        public Remove {
            NameRules.requireNamespace(namespace);
            NameRules.requireKey(key);
        }

        @Override
        public String toString() {
            return "remove " + namespace + ":" + key;
        }
    }
}
