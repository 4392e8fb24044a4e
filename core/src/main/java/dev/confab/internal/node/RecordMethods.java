package dev.confab.internal.node;

import dev.confab.internal.settings.LinkedRecords;

/** Lets the JDK forget the records of a node that is closed; see {@link LinkedRecords}. */
final class RecordMethods {

    private RecordMethods() {}

    static void forget() {
        LinkedRecords.forget();
    }
}
