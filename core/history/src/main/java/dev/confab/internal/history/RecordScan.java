package dev.confab.internal.history;

import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.SystemNamespaces;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reads the record of a commit one change at a time, so that a commit of any size needs only the memory of its largest change. */
final class RecordScan {

    private RecordScan() {}

    /** Passes each change to the action, and returns the entry without changes; empty if the record was dropped. */
    static Optional<AuditEntry> scan(RecordLocation body, Consumer<AuditChange> action) throws IOException {
        if (body instanceof RecordLocation.Kept kept) {
            return scan(new ByteArrayInputStream(kept.bytes()), new ByteArrayInputStream(kept.bytes()), body, action);
        }
        if (body instanceof RecordLocation.Filed filed) {
            try (FileChannel first = FileChannel.open(filed.file());
                    FileChannel second = FileChannel.open(filed.file())) {
                SegmentFile.verify(first, filed);
                return scan(stream(first, filed), stream(second, filed), body, action);
            }
        }
        return Optional.empty();
    }

    private static InputStream stream(FileChannel file, RecordLocation.Filed filed) throws IOException {
        return Channels.newInputStream(file.position(filed.offset()));
    }

    private static Optional<AuditEntry> scan(
            InputStream first, InputStream second, RecordLocation body, Consumer<AuditChange> action)
            throws IOException {
        try {
            Set<String> named = new HashSet<>();
            Set<String> reordered = new TreeSet<>();
            Commit commit = CommitRecord.scan(
                    WireReader.of(first, body.length()), WireReader.of(second, body.length()), (change, before) -> {
                        if (EndedSteps.isOffMark(change)) {
                            return;
                        } else if (AuditEntries.isShown(change.namespace())) {
                            named.add(change.namespace());
                            action.accept(
                                    AuditEntries.change(change.namespace(), change.key(), before, change.value()));
                        } else if (SystemNamespaces.isOrder(change.namespace())) {
                            reordered.add(SystemNamespaces.subject(change.namespace()));
                        }
                    });
            // Unlike in the audit, only a changed value hides the reordering: an undo must find it.
            reordered.removeAll(named);
            reordered.forEach(namespace -> action.accept(AuditEntries.reordering(namespace)));
            return Optional.of(AuditEntries.of(commit.revision(), commit.time(), commit.cause(), null, List.of()));
        } catch (MalformedException e) {
            throw new IOException("the record of a commit is damaged", e);
        }
    }
}
