package dev.confab.internal.settings;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.confab.settings.Origin;
import java.util.Collections;
import java.util.Set;

/**
 * The origins of values that were made of a secret, held weakly and by identity. {@code Reading} and {@link Origin} are records of the API,
 * which can have no component for that. Thread-safe.
 */
public final class SecretOrigins {

    private static final Set<Origin> SECRET = Collections.newSetFromMap(Caffeine.newBuilder()
            .weakKeys()
            .executor(Runnable::run)
            .<Origin, Boolean>build()
            .asMap());

    private SecretOrigins() {}

    static void add(Origin origin) {
        SECRET.add(origin);
    }

    public static boolean contains(Origin origin) {
        return SECRET.contains(origin);
    }
}
