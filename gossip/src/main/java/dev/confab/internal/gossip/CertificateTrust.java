package dev.confab.internal.gossip;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.broadcast.VoterTrust;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.tls.VoterSignatures;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.MissingCode;
import dev.confab.internal.text.RateLimitedLog;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives the broadcast what TLS knows about voters. Signs and verifies on the thread {@code confab-<node>-signatures}, which ends after a
 * second without work. Called on the node loop.
 */
final class CertificateTrust implements VoterTrust {

    private static final Log log = Log.of(CertificateTrust.class);

    /** One signature to make and one to verify. */
    private static final int TASKS_MAX = 2;

    /** After this time a task counts as failed: an {@code Error} may have lost it or its result. */
    private static final long TASK_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private record Task(long startNanos, Runnable onTimeout) {}

    /** Receives the results, on the node loop. */
    interface Results {

        void onSigned(byte @Nullable [] signature);

        void onVerified(boolean isValid);
    }

    private final Transport transport;
    private final MembershipEndpoint membership;
    private final VoterFinder voterFinder;
    private final Results results;
    private final PeerId self;
    private final VoterSignatures signatures;
    private final ThreadPoolExecutor thread;
    private final Executor loop;
    private final List<Task> pending = new ArrayList<>(TASKS_MAX);
    private final RateLimitedLog warnings = new RateLimitedLog(System::nanoTime);

    /** Takes a transport with TLS and names of voters. */
    CertificateTrust(
            Transport transport,
            MembershipEndpoint membership,
            VoterFinder voterFinder,
            Results results,
            Executor loop) {
        this.loop = loop;
        this.transport = transport;
        this.membership = membership;
        this.voterFinder = voterFinder;
        this.results = results;
        this.self = membership.self().id();
        this.signatures = new VoterSignatures(
                transport.peerAt(transport.advertised()).orElseThrow().cluster(),
                transport.voters().names(),
                () -> transport.certificates().orElseThrow().current(),
                InstantSource.system());
        this.thread = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(TASKS_MAX), task -> {
            Thread daemon = new Thread(task, "confab-" + self + "-signatures");
            daemon.setDaemon(true);
            return daemon;
        });
        thread.allowCoreThreadTimeOut(true);
    }

    @Override
    public boolean isVoter() {
        return transport.voters().includes(transport.certificate());
    }

    @Override
    public List<PeerId> candidates() {
        return voterFinder.candidates().stream().map(Member::id).toList();
    }

    @Override
    public boolean wantsSignatures(PeerId peer) {
        return membership
                .addressOf(peer)
                .flatMap(transport::peerAt)
                .or(() -> transport.connected().named(peer)) // the connection to it may have been idle
                .map(Hello::wantsSignatures)
                .orElse(false);
    }

    @Override
    public void sign(Head head) {
        this.<Optional<byte[]>>start(Optional.empty(), signature -> results.onSigned(signature.orElse(null)), () -> {
            try {
                return Optional.of(signatures.sign(head));
            } catch (GeneralSecurityException | RuntimeException e) {
                warn("cannot sign commits with its TLS key", e, "Followers pull them from the voters; replace the key");
                return Optional.empty();
            }
        });
    }

    @Override
    public void verify(PeerId from, Head head, byte[] signature) {
        start(false, results::onVerified, () -> {
            try {
                signatures.verify(head, signature);
                return true;
            } catch (GeneralSecurityException | RuntimeException e) { // the JDK's parsers throw several kinds
                warn(
                        "refused the signature on commits from " + from,
                        e,
                        "It asks a voter instead; check that node, and that all nodes have the same voters and"
                                + " authorities");
                return false;
            }
        });
    }

    void onTick() {
        if (!pending.isEmpty() && System.nanoTime() - pending.get(0).startNanos() > TASK_NANOS_MAX) {
            pending.remove(0).onTimeout().run();
        }
    }

    /** Delivers exactly one result, or none if it throws: a second one would be taken for that of the next message. */
    private <T> void start(T failed, Consumer<T> onResult, Supplier<T> work) {
        Task task = new Task(System.nanoTime(), () -> onResult.accept(failed));
        Consumer<T> deliver = result -> loop.execute(() -> {
            if (pending.remove(task)) {
                onResult.accept(result);
            }
        });
        try {
            var unused = thread.submit(() -> deliver.accept(work.get()));
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            deliver.accept(failed);
        }
        pending.add(task);
    }

    private void warn(String what, Exception cause, String advice) {
        warnings.say(count -> {
            String reason = MissingCode.explain(cause).orElse(cause.getMessage() + ". " + advice);
            log.warn("[{}] {}: {} (logged at most once a minute)", self, what, reason);
        });
    }
}
