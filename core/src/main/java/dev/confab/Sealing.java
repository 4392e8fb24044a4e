package dev.confab;

import dev.confab.internal.node.Node;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.seal.Prefixes;
import dev.confab.internal.state.seal.Seals;
import dev.confab.model.Outcome;
import dev.confab.sealing.PublicSealKey;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * The encryption of a prefix: a namespace and all below it. Once it is sealed to a public key, every node encrypts what it writes there, and
 * only nodes with the {@linkplain ConfabOptions.Builder#unseal private key} can read it. Prefixes do not nest and are never unsealed. Immutable.
 */
public final class Sealing {

    private final WriteContext context;
    private final Node node;
    private final String prefix;

    Sealing(WriteContext context, String prefix) {
        this.context = context;
        this.node = context.node();
        this.prefix = Prefixes.require(prefix);
    }

    /** Returns this, giving that reason with each change. */
    public Sealing because(String reason) {
        return new Sealing(context.because(reason), prefix);
    }

    /** As {@link #to(PublicSealKey)}, with {@link PublicSealKey#pem(Path)}. */
    public CompletableFuture<Outcome> to(Path publicKey) {
        return to(PublicSealKey.pem(publicKey));
    }

    /** Seals the prefix to that key, or rotates its key. Needs {@link dev.confab.access.Right#ADMIN} on the prefix. */
    public CompletableFuture<Outcome> to(PublicSealKey key) {
        Command seal = Seals.seal(prefix, key.toRaw());
        return context.answer(by -> node.permissions()
                .requireGrantRules(context.deadline(), () -> node.write(by, seal, context.deadline())));
    }

    @Override
    public String toString() {
        return "Sealing[" + prefix + "]";
    }
}
