package dev.confab.internal.raft.storage;

import dev.confab.internal.journal.Position;
import dev.confab.internal.raft.engine.RaftThreads;
import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import io.atomix.protocols.raft.storage.snapshot.SnapshotDescriptor;
import io.atomix.protocols.raft.storage.snapshot.SnapshotReader;
import io.atomix.protocols.raft.storage.snapshot.SnapshotWriter;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the engine: first in memory, where the engine writes it piece by piece, then in the directory. Where the engine
 * keeps a time that it never reads, ours has the term of the last entry that the snapshot covers, so that it travels with it.
 */
final class RaftSnapshot extends Snapshot {

    private final RaftSnapshots snapshots;
    private final Position position;
    private @Nullable PagedBuffer buffer;

    /** Loaded from the directory, and kept until a reader reaches its end: the engine opens one for each piece that it sends. */
    private SoftReference<Content> content = new SoftReference<>(null);

    /** What is in the directory, in memory for those who send it. Immutable by agreement. */
    record Content(PagedBytes bytes, int length) {}

    private RaftSnapshot(RaftSnapshots snapshots, Position position, @Nullable PagedBuffer buffer) {
        super(descriptor(position), snapshots);
        this.snapshots = snapshots;
        this.position = position;
        this.buffer = buffer;
    }

    /** One that is to be written. */
    static RaftSnapshot begun(RaftSnapshots snapshots, Position position) {
        PagedBuffer buffer = PagedBuffer.create();
        buffer.mark();
        return new RaftSnapshot(snapshots, position, buffer);
    }

    /** One that is in the directory. */
    static RaftSnapshot kept(RaftSnapshots snapshots, Position position) {
        return new RaftSnapshot(snapshots, position, null);
    }

    private static SnapshotDescriptor descriptor(Position position) {
        return SnapshotDescriptor.builder()
                .withIndex(position.index())
                .withTimestamp(RaftSnapshots.asTime(position.term()))
                .build();
    }

    Position position() {
        return position;
    }

    @Override
    public SnapshotWriter openWriter() {
        checkWriter();
        if (buffer == null) {
            throw new IllegalStateException("snapshot " + position + " is written already");
        }
        return new SnapshotWriter(buffer.reset().slice(), this);
    }

    @Override
    protected void closeWriter(SnapshotWriter writer) {
        if (buffer != null) {
            buffer.skip(writer.buffer().position()).mark();
        }
        super.closeWriter(writer);
    }

    /** Durable when it returns, and not yet the current one. */
    @Override
    public synchronized Snapshot persist() {
        if (buffer != null) {
            try (PagedBuffer written = buffer) {
                written.flip();
                buffer = null;
                snapshots.store(position, new Content(written.pages(), written.remaining()));
            } catch (Error e) { // a future of the engine swallows it, and no snapshot would ever follow
                RaftThreads.report(Thread.currentThread(), e);
                throw e;
            }
        }
        return this;
    }

    @Override
    public synchronized SnapshotReader openReader() {
        Content kept = content.get();
        if (kept == null) {
            kept = snapshots.load(position);
            content = new SoftReference<>(kept);
        }
        return new SnapshotReader(PagedBuffer.of(kept.bytes(), kept.length()), this);
    }

    @Override
    protected synchronized void closeReader(SnapshotReader reader) {
        if (!reader.hasRemaining()) {
            content.clear();
        }
    }

    @Override
    public boolean isPersisted() {
        return buffer == null;
    }

    /** One that is given up half way; what is in the directory goes when a newer one comes. */
    @Override
    public synchronized void close() {
        if (buffer != null) {
            buffer.close();
            buffer = null;
        }
    }
}
