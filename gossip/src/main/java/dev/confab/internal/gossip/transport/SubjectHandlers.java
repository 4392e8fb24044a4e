package dev.confab.internal.gossip.transport;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.TransportException.Kind;
import dev.confab.internal.gossip.wire.UnknownMessageException;
import dev.confab.internal.text.Log;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** The handlers of a node, by subject. What a handler throws stays here. Thread-safe. */
final class SubjectHandlers {

    private static final Log LOG = Log.of(SubjectHandlers.class);

    private final TransportOptions options;
    private final PeerId node;
    private final SubjectGuard guard;
    private final BiConsumer<Hello, String> onForbidden;
    private final Map<String, MessageHandler> messageHandlers = new ConcurrentHashMap<>();
    private final Map<String, RequestHandler> requestHandlers = new ConcurrentHashMap<>();
    private final Set<String> skipped = ConcurrentHashMap.newKeySet(); // kinds are single bytes, so there are few

    /** @param onForbidden told of each peer that uses a subject against its rule, and why it may not */
    SubjectHandlers(TransportOptions options, BiConsumer<Hello, String> onForbidden) {
        this.options = options;
        this.node = options.node();
        this.guard = options.subjectGuard();
        this.onForbidden = onForbidden;
    }

    SubjectGuard guard() {
        return guard;
    }

    void onMessage(String subject, MessageHandler handler) {
        add(messageHandlers, subject, handler);
    }

    void onRequest(String subject, RequestHandler handler) {
        add(requestHandlers, subject, handler);
    }

    /** Returns false, and drops it, if the subject is not for datagrams. */
    boolean deliverDatagram(Hello from, String subject, byte[] payload) {
        if (messageHandlers.containsKey(subject) && guard.ruleOf(subject) != SubjectRule.UNPROVEN) {
            return false;
        }
        deliver(from, subject, payload);
        return true;
    }

    void deliver(Hello from, String subject, byte[] payload) {
        MessageHandler handler = messageHandlers.get(subject);
        if (handler == null) {
            LOG.debug("[{}] dropped a message from {}: no handler for subject={}", node, from.node(), subject);
            return;
        }
        Optional<String> objection = guard.objectionToSender(subject, from);
        if (objection.isPresent()) {
            onForbidden.accept(from, objection.get());
            return;
        }
        try {
            handler.onMessage(from, payload);
        } catch (UnknownMessageException e) {
            skipped(from, e);
        } catch (RuntimeException | Error e) {
            if (!options.reportShortage(e)) {
                LOG.warn("[{}] the handler of subject={} failed on a message from {}", node, subject, from.node(), e);
            }
        }
    }

    /** Says so once for each kind: while a cluster is upgraded, many may come. */
    void skipped(Hello from, UnknownMessageException unknown) {
        if (skipped.add(String.valueOf(unknown.getMessage()))) {
            LOG.warn(
                    "[{}] skipped a message from {}: {}; upgrade this node. Further ones are skipped without a word",
                    node,
                    from.node(),
                    unknown.getMessage());
        }
    }

    /** Returns a future that fails with a {@link TransportException} of kind NO_HANDLER, REMOTE or, in a shortage, UNANSWERED. */
    CompletableFuture<byte[]> answer(Hello from, String subject, byte[] payload) {
        RequestHandler handler = requestHandlers.get(subject);
        if (handler == null) {
            return CompletableFuture.failedFuture(new TransportException(
                    Kind.NO_HANDLER, "node " + node + " has no handler for requests of subject " + subject));
        }
        Optional<String> objection = guard.objectionToSender(subject, from);
        if (objection.isPresent()) {
            onForbidden.accept(from, objection.get());
            return CompletableFuture.failedFuture(new TransportException(Kind.REMOTE, objection.get()));
        }
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        call(handler, from, payload).whenComplete((reply, failure) -> {
            if (failure == null && reply != null) {
                answer.complete(reply);
            } else {
                answer.completeExceptionally(remote(subject, failure));
            }
        });
        return answer;
    }

    private static CompletableFuture<byte[]> call(RequestHandler handler, Hello from, byte[] payload) {
        try {
            CompletableFuture<byte[]> reply = handler.onRequest(from, payload);
            return reply != null ? reply : CompletableFuture.failedFuture(new NullPointerException("no future"));
        } catch (RuntimeException | Error e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private TransportException remote(String subject, Throwable failure) {
        Throwable cause = FailureText.cause(failure);
        LOG.debug("[{}] a request of subject={} failed", node, subject, cause);
        String what = cause == null ? "it replied null" : FailureText.describe(cause);
        if (options.reportShortage(cause)) { // the handler may have done its work, and a retry may succeed
            return new TransportException(Kind.UNANSWERED, what);
        }
        return new TransportException(cause instanceof UnknownMessageException ? Kind.NO_HANDLER : Kind.REMOTE, what);
    }

    private <H> void add(Map<String, H> handlers, String subject, H handler) {
        Frame.requireSubject(subject);
        guard.ruleOf(subject);
        if (handlers.putIfAbsent(subject, handler) != null) {
            throw new IllegalStateException("subject " + subject + " has a handler already");
        }
    }
}
