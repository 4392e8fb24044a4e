package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers those who are behind: with entries if it can, else with a snapshot. To a peer that believes only voters, a follower
 * sends only entries that end at a signature. Confined to the node loop.
 */
final class PullAnswers {

    private final EntryLog log;
    private final BroadcastHost host;
    private final BroadcastOptions options;
    private final FanoutLoad fanoutLoad;
    private final ServedSnapshots snapshots;
    private final RecentSignatures signatures;
    private final @Nullable VoterTrust trust;

    PullAnswers(
            EntryLog log,
            BroadcastHost host,
            BroadcastOptions options,
            FanoutLoad fanoutLoad,
            RecentSignatures signatures) {
        this.log = log;
        this.host = host;
        this.options = options;
        this.fanoutLoad = fanoutLoad;
        this.snapshots = new ServedSnapshots(log, options);
        this.signatures = signatures;
        this.trust = host.voterTrust();
    }

    BroadcastMessage answer(Sender from, BroadcastMessage.Pull pull, long nowNanos) {
        if (!pull.have().isBehind(log.head())) {
            boolean mayHaveItSoon = host.links().spansRegions() && host.links().isReceiving();
            return mayHaveItSoon
                    ? new BroadcastMessage.Later(pull.request())
                    : new BroadcastMessage.Range(pull.request(), log.head(), List.of());
        }
        if (trust != null && from.wantsSignatures()) {
            return trust.isVoter()
                    ? asVoter(pull.request(), () -> following(from, pull, nowNanos), nowNanos)
                    : asFollower(from.node(), pull, nowNanos);
        }
        return serves(from.node(), pull, nowNanos)
                ? following(from, pull, nowNanos)
                : new BroadcastMessage.Later(pull.request());
    }

    BroadcastMessage answer(Sender from, BroadcastMessage.PullChunk pull, long nowNanos) {
        if (trust != null && from.wantsSignatures()) {
            return trust.isVoter()
                    ? asVoter(pull.request(), () -> chunk(from.node(), pull, nowNanos), nowNanos)
                    : new BroadcastMessage.Later(pull.request());
        }
        return serves(from.node(), nowNanos)
                ? chunk(from.node(), pull, nowNanos)
                : new BroadcastMessage.Later(pull.request());
    }

    void onTick(long nowNanos) {
        snapshots.onTick(nowNanos);
    }

    int snapshotsKept() {
        return snapshots.size();
    }

    /** A range gets its signature if there is one, so that the receiver can pass it on. */
    private BroadcastMessage asVoter(long request, Supplier<BroadcastMessage> answering, long nowNanos) {
        if (!fanoutLoad.hasVoterBytesLeft(nowNanos)) {
            return new BroadcastMessage.Later(request);
        }
        BroadcastMessage answer = answering.get();
        if (answer instanceof BroadcastMessage.Range range) {
            fanoutLoad.sentAsVoter(range.bytes());
            return signatures.attachTo(range);
        }
        if (answer instanceof BroadcastMessage.Chunk chunk) {
            fanoutLoad.sentAsVoter(chunk.bytes().length);
        }
        return answer;
    }

    private BroadcastMessage asFollower(PeerId from, BroadcastMessage.Pull pull, long nowNanos) {
        List<Entry> signed = signatures.signedPart(
                entriesAfter(pull.have(), pull.bytesMax(), false).orElse(List.of()));
        return !signed.isEmpty() && serves(from, pull, nowNanos)
                ? signatures.attachTo(range(from, pull, signed, nowNanos))
                : new BroadcastMessage.Later(pull.request());
    }

    /** A snapshot that is gone is answered by another one, as if nothing were there yet. */
    private BroadcastMessage chunk(PeerId from, BroadcastMessage.PullChunk pull, long nowNanos) {
        BroadcastMessage.Chunk chunk = snapshots.chunk(pull, nowNanos);
        if (chunk != null) {
            if (pull.index() == pull.label().chunks() - 1 && pull.label().head().equals(log.head())) {
                fanoutLoad.sentLastPiece(from, chunk.bytes().length, nowNanos);
            }
            return chunk;
        }
        return pull.have().isBehind(log.head())
                ? new BroadcastMessage.SnapshotOffer(pull.request(), snapshots.offer(pull.have(), nowNanos))
                : new BroadcastMessage.Range(pull.request(), log.head(), List.of());
    }

    private BroadcastMessage.Range range(PeerId to, BroadcastMessage.Pull pull, List<Entry> entries, long nowNanos) {
        BroadcastMessage.Range range = new BroadcastMessage.Range(pull.request(), log.head(), entries);
        if (entries.get(entries.size() - 1).head().equals(log.head())) {
            fanoutLoad.sentLastPiece(to, range.bytes(), nowNanos);
        }
        return range;
    }

    /** The few entries after a snapshot are part of the download. */
    private boolean serves(PeerId from, BroadcastMessage.Pull pull, long nowNanos) {
        return Distance.isNear(pull.have(), log.head()) && !fanoutLoad.hasPlace(from, nowNanos)
                ? fanoutLoad.takesOneMore(nowNanos)
                : serves(from, nowNanos);
    }

    /** With two nodes there is nobody else to ask. */
    private boolean serves(PeerId from, long nowNanos) {
        return fanoutLoad.serves(from, host.broadcastTree().size() > 2, nowNanos);
    }

    private BroadcastMessage following(Sender from, BroadcastMessage.Pull pull, long nowNanos) {
        Head have = pull.have();
        return entriesAfter(have, pull.bytesMax(), true)
                .<BroadcastMessage>map(entries -> range(from.node(), pull, entries, nowNanos))
                .orElseGet(() -> new BroadcastMessage.SnapshotOffer(pull.request(), snapshots.offer(have, nowNanos)));
    }

    private Optional<List<Entry>> entriesAfter(Head have, int bytesMax, boolean mayCrossEpochs) {
        boolean isInRange = have.equals(Head.EMPTY)
                || have.epoch().equals(log.head().epoch())
                || (mayCrossEpochs && log.includes(have));
        if (!isInRange || log.head().revision() - have.revision() > options.rangeRevisionsMax()) {
            return Optional.empty();
        }
        return log.after(have.revision(), Math.min(bytesMax, options.rangeBytesMax()))
                .filter(entries -> !entries.isEmpty())
                .map(entries -> entries.subList(0, Math.min(entries.size(), BroadcastMessage.Range.ENTRIES_MAX)));
    }
}
