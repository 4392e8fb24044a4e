package dev.confab.internal.settings;

import dev.confab.settings.Origin;

/** Makes origins. */
final class Origins {

    private Origins() {}

    /** The origin of a value that was given in code, for want of another. */
    static Origin ofDefault(String key) {
        return new Origin(Origin.DEFAULTS, key, 0, 0);
    }
}
