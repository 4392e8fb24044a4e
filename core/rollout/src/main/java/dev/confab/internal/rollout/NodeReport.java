package dev.confab.internal.rollout;

import dev.confab.internal.gossip.wire.MessageReader;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.state.rollout.Rollouts;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a node says about the open rollouts when it is asked. Immutable.
 *
 * @param start differs with each start of the node
 * @param canVote whether it has a data directory, and is no agent
 * @param hasCheck whether its application has registered a check
 * @param keyPrefixes the prefixes for which it has a private key
 * @param quotedByRollout the namespaces of the applications whose values the texts of a finding may quote; absent if they are unknown
 * @param outsideLayers the rollouts that change none of its layers
 */
record NodeReport(
        long start,
        boolean canVote,
        Role role,
        boolean hasCheck,
        List<String> keyPrefixes,
        Map<String, Finding> byRollout,
        Map<String, List<String>> quotedByRollout,
        Set<String> outsideLayers) {

    static final String SUBJECT = "rollouts.report";

    /** Stands for the id of a rollout that has not started: its keys come with the question. A client uses it to say that it counts requests. */
    static final String PREVIEW = "";

    private static final int FORMAT = 1;
    private static final int TEXT_BYTES_MAX = 4 * Trial.FAULT_CHARS_MAX;

    NodeReport(
            long start,
            boolean canVote,
            Role role,
            boolean hasCheck,
            List<String> keyPrefixes,
            Map<String, Finding> byRollout) {
        this(start, canVote, role, hasCheck, keyPrefixes, byRollout, Map.of(), Set.of());
    }

    enum Role {
        /** Not sent: it stands for a node that has not answered. */
        UNKNOWN,
        FOLLOWER,
        VOTER,
        LEADER
    }

    /**
     * What it says about one.
     *
     * @param wellNanos for how long it has had the candidates and passed its checks; negative if it is pending
     * @param servedStep the last step at which it stayed well for the observation time after a request read a candidate
     * @param fault what went wrong; empty if nothing did
     * @param pendingReason why it does not count as well at present; empty if it does, or does not say
     * @param coverage what its requests have shown; in a preview, what they could show
     */
    record Finding(
            KeyUse keys, long wellNanos, int servedStep, String fault, String pendingReason, RequestCoverage coverage) {

        static final long NOT_APPLIED = -1;

        Finding(KeyUse keys, long wellNanos, int servedStep, String fault, String pendingReason) {
            this(keys, wellNanos, servedStep, fault, pendingReason, RequestCoverage.NOT_COUNTED);
        }

        static Finding preview(KeyUse keys, RequestCoverage coverage) {
            return new Finding(keys, NOT_APPLIED, 0, "", "", coverage);
        }

        static Finding without(KeyUse keys) {
            return new Finding(keys, NOT_APPLIED, 0, "", "");
        }

        /** Returns this as if the candidates were not applied yet. */
        Finding pending(RequestCoverage cause, String reason) {
            return new Finding(keys, NOT_APPLIED, servedStep, fault, reason, cause);
        }

        Finding with(RequestCoverage exact) {
            return new Finding(keys, wellNanos, servedStep, fault, pendingReason, exact);
        }

        Finding wellFor(long nanos) {
            return new Finding(keys, nanos, servedStep, fault, "", coverage);
        }

        /** Why no check vouches for its node; empty if one does. */
        String gap(boolean hasOwnCheck) {
            return wellNanos >= 0 && keys.needsRestartForAllRead() ? "restart needed" : coverage.gap(hasOwnCheck);
        }

        boolean hasText() {
            return !fault.isEmpty() || !pendingReason.isEmpty();
        }
    }

    /** Neither applied nor at fault if the node does not know that rollout yet. */
    Finding about(String rollout) {
        return byRollout.getOrDefault(rollout, Finding.without(KeyUse.NONE));
    }

    NodeRun.Reach reach(String rollout) {
        KeyUse keys = about(rollout).keys;
        if (!byRollout.containsKey(rollout)) {
            return NodeRun.Reach.UNKNOWN;
        } else if (!keys.read().isEmpty()) {
            return NodeRun.Reach.READER;
        }
        return keys.reached().isEmpty() && outsideLayers.contains(rollout)
                ? NodeRun.Reach.POSSIBLE
                : NodeRun.Reach.LAYER;
    }

    /** Why no check vouches for this node in that rollout; empty if one does. */
    String gap(String rollout) {
        return about(rollout).gap(hasCheck);
    }

    /** The second, fourth and fifth part have the findings in the order of the first. Two parts suffice, or the faults of a client of 0.10.0 would go unseen. */
    byte[] encode() {
        WireWriter writer = WireWriter.create()
                .writeByte(FORMAT)
                .writeLong(start)
                .writeBoolean(canVote)
                .writeCount(byRollout.size());
        byRollout.forEach((id, finding) -> writer.writeString(id)
                .writeBytes(finding.keys.reached().toByteArray())
                .writeLong(finding.wellNanos)
                .writeCount(finding.servedStep)
                .writeString(finding.fault));

        writer.writeBoolean(role == Role.VOTER)
                .writeBoolean(role == Role.LEADER)
                .writeBoolean(hasCheck)
                .writeList(keyPrefixes, WireWriter::writeString);
        byRollout.forEach((id, finding) -> writer.writeBytes(finding.keys.read().toByteArray())
                .writeBytes(finding.keys.needingRestart().toByteArray())
                .writeString(finding.pendingReason));
        writer.writeCount(quotedByRollout.size());
        quotedByRollout.forEach((id, quoted) -> writer.writeString(id).writeList(quoted, WireWriter::writeString));
        byRollout.forEach((id, finding) -> writer.writeByte(finding.coverage.olderCode())
                .writeBytes(finding.keys.surelyNeedingRestart().toByteArray()));
        byRollout.forEach((id, finding) -> writer.writeByte(finding.coverage.code()));
        return writer.writeList(outsideLayers, WireWriter::writeString).toBytes();
    }

    static NodeReport decode(byte[] bytes) {
        return MessageReader.read(WireReader.of(bytes), "reports on rollouts", FORMAT, reader -> {
            long start = reader.readLong();
            boolean canVote = reader.readBoolean();
            Map<String, Finding> findings = new LinkedHashMap<>();
            for (int left = reader.readCount(Rollouts.OPEN_MAX + 1); left > 0; left--) {
                findings.put(reader.readString(bytes.length), readFirstPart(reader));
            }

            Role unlessLeader = reader.readBoolean() ? Role.VOTER : Role.FOLLOWER;
            Role role = reader.readBoolean() ? Role.LEADER : unlessLeader;
            boolean hasCheck = reader.readBoolean();
            List<String> keyPrefixes = reader.readList(reader.remaining(), () -> reader.readString(reader.remaining()));
            findings.replaceAll((id, first) -> readSecondPart(reader, first));
            Map<String, List<String>> quoted = readQuoted(reader);
            if (reader.remaining() > 0) {
                findings.replaceAll((id, earlier) -> readFourthPart(reader, earlier));
            }
            if (reader.remaining() > 0) {
                findings.replaceAll((id, earlier) -> earlier.with(RequestCoverage.of(reader.readByte())));
            }
            Set<String> outsideLayers = reader.remaining() == 0
                    ? Set.of()
                    : Set.copyOf(reader.readList(Rollouts.OPEN_MAX + 1, () -> reader.readString(bytes.length)));
            return new NodeReport(start, canVote, role, hasCheck, keyPrefixes, findings, quoted, outsideLayers);
        });
    }

    private static Map<String, List<String>> readQuoted(WireReader reader) {
        Map<String, List<String>> quoted = new LinkedHashMap<>();
        for (int left = reader.remaining() == 0 ? 0 : reader.readCount(Rollouts.OPEN_MAX); left > 0; left--) {
            quoted.put(
                    reader.readString(reader.remaining()),
                    reader.readList(reader.remaining(), () -> reader.readString(reader.remaining())));
        }
        return quoted;
    }

    private static Finding readFirstPart(WireReader reader) {
        return new Finding(
                new KeyUse(readBits(reader), new BitSet(), new BitSet()),
                reader.readLong(),
                reader.readCount(Integer.MAX_VALUE),
                reader.readString(TEXT_BYTES_MAX),
                "");
    }

    private static Finding readSecondPart(WireReader reader, Finding first) {
        KeyUse keys = new KeyUse(first.keys.reached(), readBits(reader), readBits(reader));
        return new Finding(keys, first.wellNanos, first.servedStep, first.fault, reader.readString(TEXT_BYTES_MAX));
    }

    private static Finding readFourthPart(WireReader reader, Finding earlier) {
        RequestCoverage coverage = RequestCoverage.of(reader.readByte());
        KeyUse keys = new KeyUse(
                earlier.keys.reached(), earlier.keys.read(), earlier.keys.needingRestart(), readBits(reader));
        return new Finding(keys, earlier.wellNanos, earlier.servedStep, earlier.fault, earlier.pendingReason, coverage);
    }

    private static BitSet readBits(WireReader reader) {
        return BitSet.valueOf(reader.readBytes(reader.remaining()));
    }
}
