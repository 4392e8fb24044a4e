package dev.confab.internal.raft;

import dev.confab.internal.raft.engine.LedgerType;
import dev.confab.internal.raft.engine.RaftMessages;
import dev.confab.internal.raft.engine.RaftNames;
import io.atomix.cluster.MemberId;
import io.atomix.primitive.service.ServiceConfig;
import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.ReadConsistency;
import io.atomix.protocols.raft.protocol.CloseSessionRequest;
import io.atomix.protocols.raft.protocol.CommandRequest;
import io.atomix.protocols.raft.protocol.CommandResponse;
import io.atomix.protocols.raft.protocol.KeepAliveRequest;
import io.atomix.protocols.raft.protocol.OpenSessionRequest;
import io.atomix.protocols.raft.protocol.OpenSessionResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.session.RaftSessionRegistry;
import io.atomix.utils.serializer.Serializer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The engine takes commands through sessions only, so a leader opens one with itself, in its own process, for as long as it
 * leads. Thread-safe.
 *
 * <p>It never expires: the engine would compare this leader's clock with the highest time in the log, which may be that of
 * another. Instead a leader closes those that were open before its own, so that they do not add up in snapshots.
 */
public final class LeaderSession {

    /** The engine keeps the result of each command until a keep-alive says that it arrived. */
    private static final int COMMANDS_PER_KEEP_ALIVE = 256;

    private static final long NEVER = Long.MAX_VALUE;

    private final MemberId self;
    private final LedgerType type;
    private final RaftMessages engine;
    private final RaftSessionRegistry sessions;
    private @Nullable CompletableFuture<Long> session;
    private long sequence;

    /** @param sessions all that the engine has */
    public LeaderSession(MemberId self, LedgerType type, RaftMessages engine, RaftSessionRegistry sessions) {
        this.self = self;
        this.type = type;
        this.engine = engine;
        this.sessions = sessions;
    }

    /**
     * Hands an entry to the engine.
     *
     * @return a future that fails with {@link NotLeaderException} if the engine surely did not take it, with another exception
     *     if that is not sure; its completion says nothing of when the entry is applied
     */
    public CompletableFuture<Void> append(byte[] entry) {
        CompletableFuture<Long> open = session();
        return open.thenCompose(id -> command(open, id, entry));
    }

    /** Begins anew with the next entry: this node leads no longer, or its engine is stuck. */
    public synchronized void reset() {
        session = null;
        sequence = 0;
    }

    private synchronized CompletableFuture<Long> session() {
        CompletableFuture<Long> open = session;
        return open == null ? opened() : open;
    }

    private CompletableFuture<Long> opened() {
        CompletableFuture<Long> opening = engine.openSession(openRequest()).thenApply(LeaderSession::id);
        session = opening;
        sequence = 0;
        opening.whenComplete((id, failure) -> {
            if (failure != null) {
                forget(opening);
            } else {
                closeBefore(id);
            }
        });
        return opening;
    }

    /** What fails here the next leader does. */
    private void closeBefore(long id) {
        sessions.getSessions().stream()
                .map(open -> open.sessionId().id())
                .filter(other -> other < id)
                .forEach(other -> engine.closeSession(new CloseSessionRequest(other, false)));
    }

    private OpenSessionRequest openRequest() {
        return OpenSessionRequest.builder()
                .withMemberId(self)
                .withServiceName(RaftNames.SERVICE)
                .withServiceType(type)
                .withServiceConfig(Serializer.using(type.namespace()).encode(new ServiceConfig()))
                .withReadConsistency(ReadConsistency.SEQUENTIAL)
                .withMinTimeout(NEVER)
                .withMaxTimeout(NEVER)
                .build();
    }

    private static long id(OpenSessionResponse response) {
        if (response.status() != RaftResponse.Status.OK) {
            throw new NotLeaderException(null);
        }
        return response.session();
    }

    private CompletableFuture<Void> command(CompletableFuture<Long> open, long id, byte[] entry) {
        CompletableFuture<CommandResponse> response;
        synchronized (this) { // the engine sees the numbers in the order in which they were given
            if (session != open) {
                return CompletableFuture.failedFuture(new NotLeaderException(null));
            }
            long number = ++sequence;
            response = engine.command(new CommandRequest(id, number, RaftNames.operation(entry)));
            if (number % COMMANDS_PER_KEEP_ALIVE == 0) {
                keepAlive(id, number - COMMANDS_PER_KEEP_ALIVE / 2);
            }
        }
        return response.thenAccept(answer -> check(open, answer));
    }

    private void keepAlive(long id, long arrived) {
        engine.keepAlive(KeepAliveRequest.builder()
                .withSessionIds(new long[] {id})
                .withCommandSequences(new long[] {arrived})
                .withEventIndexes(new long[] {0})
                .build());
    }

    private void check(CompletableFuture<Long> open, CommandResponse response) {
        if (response.status() == RaftResponse.Status.OK) {
            return;
        }
        forget(open);
        RaftError.Type error = response.error() == null
                ? RaftError.Type.PROTOCOL_ERROR
                : response.error().type();
        if (error == RaftError.Type.ILLEGAL_MEMBER_STATE
                || error == RaftError.Type.NO_LEADER
                || error == RaftError.Type.UNKNOWN_SESSION) {
            throw new NotLeaderException(null);
        }
        throw new IllegalStateException("the engine answered " + error);
    }

    private synchronized void forget(CompletableFuture<Long> failed) {
        if (session == failed) {
            reset();
        }
    }
}
