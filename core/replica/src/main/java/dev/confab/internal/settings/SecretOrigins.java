package dev.confab.internal.settings;

import dev.confab.internal.concurrent.Attachments;
import dev.confab.settings.Origin;

/** The origins of values that were made of a secret. Thread-safe. */
public final class SecretOrigins {

    private static final Attachments<Origin, Boolean> IS_SECRET = new Attachments<>(false);

    private SecretOrigins() {}

    static void add(Origin origin) {
        IS_SECRET.attach(origin, true);
    }

    public static boolean contains(Origin origin) {
        return IS_SECRET.of(origin);
    }
}
