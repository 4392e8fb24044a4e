package dev.confab.internal.gossip.membership;

import dev.confab.internal.gossip.membership.MembershipMessage.Sketch;
import dev.confab.internal.gossip.membership.MembershipMessage.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes two tables alike where their digests differ: anti-entropy by push and pull (Demers et al. 1987, §1.3), in the parts
 * that differ only. The one that hears of another digest sends a {@link Sketch}; the other answers with what it knows in the
 * parts that differ, as {@link Table} messages; and gets back what it does not know there. A newcomer differs in all parts,
 * so this is also how it gets the whole table. Confined to the node loop.
 */
final class AntiEntropy {

    /** How many sketches and tables a node sends per probe interval: what a flood of requests can cost it. */
    static final int MESSAGES_PER_INTERVAL_MAX = 64;

    /** To how many members a table's word of their death is passed on, per table message; the next exchange has the others. */
    static final int WORDS_MAX = 64;

    /** The pause between two comparisons while tables differ anyway, by a few news that are on their way. */
    static final long NEWS_PAUSE_NANOS = 30_000_000_000L;

    private final MemberStates memberStates;
    private final PiggybackBatch piggybackBatch;
    private long lastSketchNanos = -NEWS_PAUSE_NANOS;
    private long windowEndNanos;
    private int sentInWindow;

    AntiEntropy(MemberStates memberStates, PiggybackBatch piggybackBatch) {
        this.memberStates = memberStates;
        this.piggybackBatch = piggybackBatch;
    }

    /** Compares the tables where the probe says how the other's is, or where its sender is unknown here. */
    void onProbe(Member from, @Nullable TableDigest digest, ClockReading at) {
        boolean isOther = digest == null
                ? memberStates.table().get(from.id()) == null
                : !digest.equals(memberStates.table().digest());
        boolean isNewcomer = digest == null || digest.count() == 1;
        if (isOther && (isNewcomer || at.livedNanos() - lastSketchNanos >= pauseNanos()) && mayServe(at)) {
            lastSketchNanos = at.livedNanos();
            piggybackBatch.send(from.address(), memberStates.table().sketch());
            if (digest != null && digest.count() == 1) {
                sendVanished(from, at);
            }
        }
    }

    /** Each comparison opens two connections. With TLS, those of a deployment or an overload would fill the processors. */
    private long pauseNanos() {
        return memberStates.news().isEmpty() || memberStates.news().hasBacklog()
                ? (memberStates.overload().timeoutFactor() - 1) * MembershipOptions.PROBE_INTERVAL_NANOS
                : NEWS_PAUSE_NANOS;
    }

    /** No digest covers the dead, so a newcomer would not learn that nodes are cut off. */
    private void sendVanished(Member newcomer, ClockReading at) {
        List<Update> vanished = memberStates.table().vanished(at.nowNanos());
        if (!vanished.isEmpty() && mayServe(at)) {
            piggybackBatch.send(newcomer.address(), new Table(List.of(), vanished, false));
        }
    }

    /** Looks at what may be sent before it looks for it: that is work over the whole table. */
    void onSketch(Member from, Sketch sketch, ClockReading at) {
        if (!hasBudget(at)) {
            return;
        }
        List<Integer> buckets = memberStates.table().differing(sketch);
        for (Table part : parts(buckets, at)) {
            if (mayServe(at)) {
                piggybackBatch.send(from.address(), part);
            }
        }
    }

    void onTable(Member from, Table table, ClockReading at) {
        boolean isToldOn = !MembershipOptions.isNew(at);
        int words = 0;
        for (Update update : table.updates()) {
            Update word =
                    memberStates.hearFromTable(update, from.id(), at, isToldOn).orElse(null);
            if (word != null && words++ < WORDS_MAX) {
                passOn(word);
            }
        }
        if (table.isAnswerWanted() && hasBudget(at)) {
            answer(from, table, at);
        }
    }

    /** The record has an address, but the table's is newer where they differ. */
    private void passOn(Update word) {
        MemberView row = memberStates.table().get(word.member().id());
        if (row != null) {
            piggybackBatch.word(row.member().address(), word);
        }
    }

    private void answer(Member from, Table theirs, ClockReading at) {
        Set<Member> known = new HashSet<>();
        theirs.updates().forEach(update -> known.add(update.member()));
        List<Update> unknown = new ArrayList<>();
        memberStates.table().contents(theirs.buckets(), at.nowNanos()).values().forEach(unknown::addAll);
        unknown.removeIf(update -> known.contains(update.member()));
        for (int begin = 0; begin < unknown.size() && mayServe(at); begin += Table.MEMBERS_MAX) {
            int to = Math.min(unknown.size(), begin + Table.MEMBERS_MAX);
            piggybackBatch.send(from.address(), new Table(List.of(), unknown.subList(begin, to), false));
        }
    }

    /** Whole buckets, as many per message as it has room for, so that each message can be answered by itself. */
    private List<Table> parts(List<Integer> buckets, ClockReading at) {
        List<Table> parts = new ArrayList<>();
        List<Integer> numbers = new ArrayList<>();
        List<Update> updates = new ArrayList<>();
        Map<Integer, List<Update>> contents = memberStates.table().contents(buckets, at.nowNanos());
        contents.forEach((number, bucket) -> {
            if (updates.size() + bucket.size() > Table.MEMBERS_MAX) {
                parts.add(new Table(numbers, updates, true));
                numbers.clear();
                updates.clear();
            }
            numbers.add(number);
            updates.addAll(bucket);
        });
        if (!numbers.isEmpty()) {
            parts.add(new Table(numbers, updates, true));
        }
        return parts;
    }

    private boolean mayServe(ClockReading at) {
        return hasBudget(at) && sentInWindow++ < MESSAGES_PER_INTERVAL_MAX;
    }

    private boolean hasBudget(ClockReading at) {
        if (at.livedNanos() >= windowEndNanos) {
            windowEndNanos = at.livedNanos() + MembershipOptions.PROBE_INTERVAL_NANOS;
            sentInWindow = 0;
        }
        return sentInWindow < MESSAGES_PER_INTERVAL_MAX;
    }
}
