package dev.confab.internal.raft.engine;

import dev.confab.internal.raft.Proposer;
import dev.confab.internal.raft.ReplicatedStateMachine;
import dev.confab.internal.raft.storage.RaftSerializers;
import dev.confab.internal.raft.storage.SnapshotFrame;
import io.atomix.primitive.service.BackupInput;
import io.atomix.primitive.service.BackupOutput;
import io.atomix.primitive.service.Commit;
import io.atomix.primitive.service.PrimitiveService;
import io.atomix.primitive.service.ServiceContext;
import io.atomix.primitive.session.Session;
import io.atomix.primitive.session.SessionId;
import io.atomix.utils.serializer.Serializer;
import io.atomix.utils.time.WallClockTimestamp;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * What the engine sees of a {@link ReplicatedStateMachine}. The engine replaces this object at run time, when a quiet group's first entry
 * follows a snapshot ({@code RaftServiceManager:413}); the voter behind it stays.
 */
final class LedgerService implements PrimitiveService {

    private static final byte[] NOTHING = new byte[0];

    private final ReplicatedStateMachine stateMachine;

    LedgerService(ReplicatedStateMachine stateMachine) {
        this.stateMachine = stateMachine;
    }

    /** The answers do not travel through the engine, which would keep them with the session: the {@link Proposer} has them. */
    @Override
    public byte[] apply(Commit<byte[]> commit) {
        stateMachine.apply(commit.value());
        return NOTHING;
    }

    /** The engine logs and swallows exceptions here, too, and would drop the log for a snapshot that is not whole; hence the error. */
    @Override
    public void backup(BackupOutput output) {
        try {
            SnapshotFrame snapshot = stateMachine.snapshot();
            output.writeInt(snapshot.length());
            snapshot.writeTo(new OutputStream() {
                @Override
                public void write(int value) {
                    output.writeByte(value);
                }

                @Override
                public void write(byte[] bytes, int from, int length) {
                    output.write(bytes, from, length);
                }
            });
        } catch (IOException | RuntimeException e) {
            throw new AssertionError("a snapshot of the ledger could not be taken", e);
        }
    }

    /** The engine logs and swallows what is thrown here, hence the poison. */
    @Override
    public void restore(BackupInput input) {
        try {
            int length = input.readInt();
            stateMachine.restore(new InputOfEngine(input, length), length);
        } catch (RuntimeException | Error e) {
            stateMachine.poison("a snapshot of the ledger could not be read", e);
        }
    }

    @Override
    public Serializer serializer() {
        return RaftSerializers.PROTOCOL;
    }

    @Override
    public void init(ServiceContext context) {}

    @Override
    public void tick(WallClockTimestamp timestamp) {}

    @Override
    @SuppressWarnings("rawtypes") // as the engine declares it
    public void register(Session session) {}

    @Override
    public void expire(SessionId sessionId) {}

    @Override
    public void close(SessionId sessionId) {}

    /** The next bytes of a snapshot. */
    private static final class InputOfEngine extends InputStream {

        private final BackupInput input;
        private int left;

        InputOfEngine(BackupInput input, int length) {
            this.input = input;
            this.left = length;
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int length) {
            if (left == 0) {
                return -1;
            }
            int count = Math.min(left, length);
            input.read(bytes, from, count);
            left -= count;
            return count;
        }
    }
}
