package dev.confab.internal.raft.guard;

import dev.confab.internal.raft.engine.RaftRequestType;
import dev.confab.internal.raft.engine.RaftThreads;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.RateLimitedLog;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.JoinRequest;
import io.atomix.protocols.raft.protocol.LeaveRequest;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.ReconfigureRequest;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.roles.RaftRole;
import io.atomix.storage.StorageException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Where requests pass the guards, on the engine's thread: those of other voters on their way in, the engine's own on their way
 * out. From the first guard to the engine's role a request is in one step, so nothing changes between a guard's look and the
 * engine's act. Thread-safe.
 */
public final class GuardChain {

    private static final Log log = Log.of(GuardChain.class);

    private final RaftContext context;
    private final List<RaftGuard> raftGuards;
    private final RateLimitedLog failures = new RateLimitedLog(System::nanoTime);

    public GuardChain(RaftContext context, List<RaftGuard> raftGuards) {
        this.context = context;
        this.raftGuards = List.copyOf(raftGuards);
    }

    /** Hands a request of another voter to the engine, if no guard is in its way. */
    public CompletableFuture<RaftResponse> hear(MemberId from, RaftRequest request) {
        CompletableFuture<RaftResponse> heard = new CompletableFuture<>();
        context.getThreadContext().execute(() -> {
            try {
                pass(
                                request,
                                (raftGuard, passed) -> raftGuard.hear(from, passed),
                                admitted -> handled(request, admitted))
                        .whenComplete((answer, failure) -> settle(heard, answer, failure));
            } catch (StorageException e) { // told already, see DiskGuard
                heard.completeExceptionally(e);
            } catch (RuntimeException e) { // the engine's own way leaves the asking side without any answer
                settle(heard, null, e);
                failures.say(count -> log.warn(
                        "[{}] the engine failed on {}{}",
                        context.getName(),
                        request.getClass().getSimpleName(),
                        RateLimitedLog.suffix(count),
                        e));
            }
        });
        return heard;
    }

    /** Sends a request of the engine, if no guard is in its way. Called on the engine's thread. */
    public CompletableFuture<RaftResponse> say(
            MemberId to, RaftRequest request, Function<RaftRequest, CompletableFuture<RaftResponse>> send) {
        CompletableFuture<RaftResponse> answer = new ReportingFuture();
        runReporting(
                () -> { // the engine sends from within stages of futures, too
                    var unused = pass(request, (raftGuard, passed) -> raftGuard.say(to, passed), send)
                            .whenComplete((given, failure) -> settle(answer, given, failure));
                    raftGuards.forEach(raftGuard -> raftGuard.said(to, request, answer));
                });
        return answer;
    }

    private static void runReporting(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            RaftThreads.report(Thread.currentThread(), e);
            throw e;
        }
    }

    /** The engine handles each answer in a stage that nobody reads, which would swallow an {@code Error}. */
    private static final class ReportingFuture extends CompletableFuture<RaftResponse> {
        @Override
        public CompletableFuture<RaftResponse> whenCompleteAsync(
                BiConsumer<? super RaftResponse, ? super Throwable> action, Executor thread) {
            return super.whenCompleteAsync((given, e) -> runReporting(() -> action.accept(given, e)), thread);
        }
    }

    private interface Look {
        GuardDecision at(RaftGuard raftGuard, RaftRequest request);
    }

    private CompletableFuture<RaftResponse> pass(
            RaftRequest request, Look look, Function<RaftRequest, CompletableFuture<RaftResponse>> onward) {
        RaftRequest passed = request;
        for (RaftGuard raftGuard : raftGuards) {
            GuardDecision verdict = look.at(raftGuard, passed);
            if (verdict instanceof GuardDecision.Answer answered) {
                return CompletableFuture.completedFuture(answered.response());
            }
            if (verdict instanceof GuardDecision.Refusal refused) {
                return CompletableFuture.failedFuture(new IllegalStateException(refused.why()));
            }
            passed = ((GuardDecision.Pass) verdict).request();
        }
        return onward.apply(passed);
    }

    private CompletableFuture<RaftResponse> handled(RaftRequest asked, RaftRequest admitted) {
        CompletableFuture<RaftResponse> answer = role(context.getRaftRole(), admitted);
        for (RaftGuard raftGuard : raftGuards) {
            Function<RaftResponse, CompletableFuture<RaftResponse>> look = given -> raftGuard.answer(asked, given);
            answer = answer.isDone()
                    ? answer.thenCompose(look)
                    : answer.thenComposeAsync(look, context.getThreadContext()); // a guard holds it
        }
        return answer;
    }

    private static CompletableFuture<RaftResponse> role(RaftRole role, RaftRequest request) {
        return switch (RaftRequestType.of(request)) {
            case JOIN -> widen(role.onJoin((JoinRequest) request));
            case LEAVE -> widen(role.onLeave((LeaveRequest) request));
            case CONFIGURE -> widen(role.onConfigure((ConfigureRequest) request));
            case RECONFIGURE -> widen(role.onReconfigure((ReconfigureRequest) request));
            case INSTALL -> widen(role.onInstall((InstallRequest) request));
            case TRANSFER -> widen(role.onTransfer((TransferRequest) request));
            case POLL -> widen(role.onPoll((PollRequest) request));
            case VOTE -> widen(role.onVote((VoteRequest) request));
            case APPEND -> widen(role.onAppend((AppendRequest) request));
        };
    }

    private static CompletableFuture<RaftResponse> widen(CompletableFuture<? extends RaftResponse> narrow) {
        return narrow.thenApply(response -> response);
    }

    private static void settle(CompletableFuture<RaftResponse> future, RaftResponse answer, Throwable failure) {
        if (failure == null) {
            future.complete(answer);
        } else {
            RaftThreads.report(Thread.currentThread(), failure);
            future.completeExceptionally(failure);
        }
    }
}
