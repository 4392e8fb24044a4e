package dev.confab.internal.history;

import java.nio.file.Path;

/**
 * One commit of the index: where its body lies and who still needs it. The index has one for each commit on disk, so it is a single
 * object. Confined to the history's lock.
 */
final class IndexEntry {

    /** What a commit costs in memory beside its bytes, rounded up. */
    static final int OVERHEAD_BYTES = 128;

    private final long timeMillis;
    private final NamespaceIndex[] namespaces;
    private int holders;
    private Object place; // the file of a body on disk, else its RecordLocation
    private int offset;
    private int length;

    IndexEntry(long timeMillis, NamespaceIndex[] namespaces, RecordLocation body) {
        this.timeMillis = timeMillis;
        this.namespaces = namespaces;
        this.holders = namespaces.length;
        moveTo(body);
    }

    long timeMillis() {
        return timeMillis;
    }

    NamespaceIndex[] namespaces() {
        return namespaces;
    }

    RecordLocation body() {
        return place instanceof Path file ? new RecordLocation.Filed(file, offset, length) : (RecordLocation) place;
    }

    void moveTo(RecordLocation body) {
        length = body.length();
        if (body instanceof RecordLocation.Filed filed) {
            place = filed.file();
            offset = filed.offset();
        } else {
            place = body;
        }
    }

    /** One of its namespaces does not need it any more. */
    void release() {
        holders--;
    }

    /** Whether no namespace needs it any more. */
    boolean isDead() {
        return holders == 0;
    }

    long weight() {
        return OVERHEAD_BYTES + (place instanceof RecordLocation.Gone ? 0 : length);
    }
}
