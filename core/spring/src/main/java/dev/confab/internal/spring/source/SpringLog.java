package dev.confab.internal.spring.source;

import dev.confab.internal.text.Log;

/** Names the loggers of all Spring packages {@code dev.confab.spring.<class>}, the names that users have in their log settings. */
public final class SpringLog {

    private SpringLog() {}

    public static Log of(Class<?> type) {
        return Log.named("dev.confab.spring." + type.getSimpleName());
    }
}
