package dev.confab.internal.state.codec;

import dev.confab.gossip.wire.Chain;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Limits;
import dev.confab.internal.state.State;
import dev.confab.model.ChainMismatchException;
import dev.confab.model.Limit;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a commit over which the chain is computed. It never changes, whatever becomes of the wire format; a golden
 * file pins it. Lengths are variable-length counts, texts UTF-8, numbers big-endian.
 */
public final class Canonical {

    private static final ThreadLocal<MessageDigest> sha256 = ThreadLocal.withInitial(Sha256::digest);

    private Canonical() {}

    /** Returns the commit that follows {@code before}, with its chain. */
    public static Commit commit(
            State before,
            Epoch epoch,
            Instant time,
            Cause cause,
            List<Change> changes,
            @Nullable ClusterSettings settings) {
        long revision = before.revision() + 1;
        Chain chain = next(before.head().chain(), epoch, revision, time, cause, changes, settings);
        return new Commit(new Head(epoch, revision, chain), time, cause, changes, settings);
    }

    public static void requireFollows(Head before, Commit commit) {
        boolean isSameEpoch = commit.head().epoch().equals(before.epoch());
        boolean isFounding = commit.settings().isPresent()
                && (before.revision() == 0 || commit.head().epoch().counter() == 1); // the latter from a backup
        boolean isRecovery =
                commit.settings().isPresent() && commit.head().epoch().compareTo(before.epoch()) > 0;
        if (commit.revision() != before.revision() + 1 || !(isSameEpoch || isFounding || isRecovery)) {
            throw new ChainMismatchException("commit " + commit.head() + " does not follow " + before
                    + "; expected revision " + (before.revision() + 1) + " of the same epoch");
        }
        Chain expected = next(before.chain(), commit);
        if (!expected.equals(commit.head().chain())) {
            throw new ChainMismatchException("commit " + commit.head() + " is of another timeline than " + before
                    + "; expected chain " + expected);
        }
    }

    private static Chain next(Chain previous, Commit commit) {
        return next(
                previous,
                commit.head().epoch(),
                commit.revision(),
                commit.time(),
                commit.cause(),
                commit.changes(),
                commit.newSettings());
    }

    private static Chain next(
            Chain previous,
            Epoch epoch,
            long revision,
            Instant time,
            Cause cause,
            List<Change> changes,
            @Nullable ClusterSettings settings) {
        WireWriter writer = WireWriter.create().writeRaw(previous.bytes());
        writer.writeLong(epoch.counter()).writeLong(epoch.id()).writeLong(revision);
        writer.writeLong(time.toEpochMilli());
        writer.writeString(cause.author()).writeString(cause.node()).writeString(cause.reason());
        writer.writeBoolean(settings != null);
        if (settings != null) {
            writeSettings(writer, settings);
        }
        writer.writeCount(changes.size());
        for (Change change : changes) {
            writer.writeString(change.namespace()).writeString(change.key()).writeLong(change.version());
            String value = change.newValue();
            writer.writeBoolean(value != null);
            if (value != null) {
                writer.writeString(value);
            }
        }
        return Chain.of(writer.toHash(sha256.get()));
    }

    /** Not shared with {@link CommitCodec}, whose format may change: this one must never follow it. */
    private static void writeSettings(WireWriter writer, ClusterSettings settings) {
        writer.writeLong(settings.clusterId().getMostSignificantBits());
        writer.writeLong(settings.clusterId().getLeastSignificantBits());
        writer.writeInt(settings.version());
        writer.writeCount(Limits.SETTABLE.size());
        for (Limit limit : Limits.SETTABLE) {
            LimitCodec.write(writer, limit).writeLong(settings.limits().max(limit));
        }
    }
}
