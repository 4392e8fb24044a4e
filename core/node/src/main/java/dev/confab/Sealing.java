package dev.confab;

import dev.confab.internal.findings.Force;
import dev.confab.internal.state.seal.Prefixes;
import dev.confab.sealing.PublicSealKey;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * The encryption of a prefix: a namespace and all below it. Once it is sealed to a public key, every node encrypts what it writes there, and
 * only nodes with the {@linkplain ConfabOptions.Builder#unseal private key} can read it. Prefixes do not nest and are never unsealed. Immutable.
 */
public final class Sealing {

    private final WriteContext context;
    private final String prefix;

    Sealing(WriteContext context, String prefix) {
        this.context = context;
        this.prefix = Prefixes.require(prefix);
    }

    /** Returns this, giving that reason with each change. */
    public Sealing because(String reason) {
        return new Sealing(context.because(reason), prefix);
    }

    /** Returns this, sealing also to a key that running readers lack. The commit's reason says so. */
    public Sealing force() {
        return new Sealing(context.forced(Force.ALL), prefix);
    }

    /**
     * As {@link #force()}, but only for the refusals with those {@linkplain dev.confab.model.Finding#code codes}.
     *
     * @throws IllegalArgumentException if one is no code
     */
    public Sealing force(String code, String... more) {
        return new Sealing(context.forced(Force.of(code, more)), prefix);
    }

    /** As {@link #to(PublicSealKey)}, with {@link PublicSealKey#pem(Path)}. */
    public CompletableFuture<SealResult> to(Path publicKey) {
        return to(PublicSealKey.pem(publicKey));
    }

    /**
     * Seals the prefix to that key, or rotates its key. Present values stay as they are. With TLS it needs a voter's certificate or {@link
     * dev.confab.access.Right#ADMIN} on the prefix, also while grants are not enforced; without TLS every node may do it.
     *
     * @return a future of what is left to do. Unless it is {@linkplain #force forced}, it fails with a {@link
     *     dev.confab.model.BreakingWriteException} if running readers lack the key. It fails with an {@link IllegalStateException} if the prefix lies above or below a sealed one, or is
     *     not sealed yet and has a scheduled change, a temporary value or an open rollout; else as a write does. After a
     *     failure the call can be repeated
     * @throws IllegalArgumentException if it is a weak key, to which nothing can be encrypted
     */
    public CompletableFuture<SealResult> to(PublicSealKey key) {
        PrefixSealer sealer = new PrefixSealer(context.node(), prefix, Objects.requireNonNull(key, "key"));
        return context.answer(by -> sealer.seal(by, context.deadline()));
    }

    /**
     * Writes the present values again that are plaintext or sealed to an earlier key, in all namespaces of the prefix; for the latter this
     * node needs that private key. It writes in batches and by compare-and-set, so no other write is lost, and it can be repeated after a
     * failure. Keys with a temporary value or a candidate are skipped. Rules are not checked, since no value changes.
     *
     * @return a future that fails as those of {@link ConfigMap} do, or with {@link IllegalStateException} if the prefix is not sealed
     */
    public CompletableFuture<ResealResult> reseal() {
        return Resealer.reseal(context, prefix);
    }

    @Override
    public String toString() {
        return "Sealing[" + prefix + "]";
    }
}
