package dev.confab.writemodel;

import java.util.Locale;

/** The namespaces that the test writes to. */
enum Space {
    PLAIN,
    SEALED,
    /** Always has the same keys, so its order is simply that of the last import. */
    ORDERED;

    String namespace() {
        return name().toLowerCase(Locale.ROOT);
    }
}
