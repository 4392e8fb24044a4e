package dev.confab.internal.usage;

import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.usage.ClientReports.Held;
import dev.confab.internal.usage.Question.Detail;
import dev.confab.internal.usage.RecentPolls.Poll;
import dev.confab.internal.usage.RecentPolls.Sender;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Writes, reads and merges the answers to a {@link ClientSurvey}. A part that reports share is sent and decoded once. */
@SuppressWarnings({"ByteBufferBackingArray", "IdentityHashMapUsage"}) // each part wraps a whole array, and is shared
final class ClientAnswers {

    /**
     * What one node knows of clients.
     *
     * @param refused the namespaces of recently refused polls
     * @param polls the recent polls during a rollout
     */
    record Answer(List<Held> reports, List<String> refused, List<Poll> polls) {}

    private ClientAnswers() {}

    /** @param namespaces selects the clients by their layers; all if it is empty */
    static byte[] encode(Answer own, Set<String> namespaces, Detail detail) {
        Map<ByteBuffer, Boolean> isWanted = new IdentityHashMap<>();
        List<Held> wanted = own.reports().stream()
                .filter(held -> namespaces.isEmpty()
                        || isWanted.computeIfAbsent(
                                held.report().summary(),
                                part -> !Collections.disjoint(
                                        ClientSummary.decode(part).layers(), namespaces)))
                .toList();
        ByteBuffer noKeys = ClientKeys.NONE.encode();
        Map<ByteBuffer, Integer> numbers = new IdentityHashMap<>();
        return WireWriter.create()
                .writeList(wanted, (writer, held) -> {
                    ClientReport report = held.report();
                    writer.writeString(held.principal()).writeVarLong(held.age().toMillis());
                    report.withParts(report.summary(), detail == Detail.WITH_KEYS ? report.keys() : noKeys)
                            .write(writer, (same, part) -> writePart(same, part, numbers));
                })
                .writeList(own.refused(), WireWriter::writeString)
                .writeList(own.polls(), ClientAnswers::writePoll)
                .writeList(wanted, (writer, held) -> writer.writeString(held.tokenId()))
                .toBytes();
    }

    /** Writes the number of a part, and at its first use also its bytes. */
    private static void writePart(WireWriter writer, ByteBuffer part, Map<ByteBuffer, Integer> numbers) {
        Integer known = numbers.putIfAbsent(part, numbers.size());
        if (known == null) {
            writer.writeCount(numbers.size() - 1).writeBytes(part.array());
        } else {
            writer.writeCount(known);
        }
    }

    static Answer decode(byte[] answer) {
        WireReader reader = WireReader.of(answer);
        List<ByteBuffer> parts = new ArrayList<>();
        List<Held> reports = reader.readList(answer.length, () -> {
            String principal = reader.readString(answer.length);
            Duration age = Duration.ofMillis(reader.readVarLong());
            return new Held(principal, "", ClientReport.read(reader, () -> readPart(reader, parts)), age);
        });
        int max = answer.length;
        List<String> refused = reader.readList(max, () -> reader.readString(max));
        List<Poll> polls = reader.readList(max, () -> readPoll(reader, max));
        return new Answer(withTokenIds(reports, reader), refused, polls);
    }

    private static List<Held> withTokenIds(List<Held> reports, WireReader reader) {
        Iterator<String> ids = reader.readList(reports.size(), () -> reader.readString(reader.remaining()))
                .iterator();
        return reports.stream()
                .map(held -> new Held(held.principal(), ids.hasNext() ? ids.next() : "", held.report(), held.age()))
                .toList();
    }

    private static void writePoll(WireWriter writer, Poll poll) {
        writer.writeString(poll.sender().namespace())
                .writeString(poll.sender().name())
                .writeString(poll.principal())
                .writeVarLong(poll.age().toMillis());
    }

    private static Poll readPoll(WireReader reader, int max) {
        return new Poll(
                new Sender(reader.readString(max), reader.readString(max)),
                reader.readString(max),
                Duration.ofMillis(reader.readVarLong()));
    }

    private static ByteBuffer readPart(WireReader reader, List<ByteBuffer> parts) {
        int number = reader.readCount(parts.size());
        if (number == parts.size()) {
            parts.add(ByteBuffer.wrap(reader.readBytes(ClientReport.BYTES_MAX)));
        }
        return parts.get(number);
    }

    /** Returns the clients, sorted by name. Those that share a name get a hash of their principal and id added. */
    static List<KnownClient> merge(List<Held> all) {
        Decoder decoder = new Decoder();
        List<KnownClient> clients = new ArrayList<>();
        byName(latest(all)).forEach((name, namesakes) -> {
            for (Held held : namesakes) {
                String suffix = namesakes.size() == 1
                        ? ""
                        : "#" + Integer.toHexString(held.key().hashCode());
                decoder.client(name + suffix, held).ifPresent(clients::add);
            }
        });
        return clients;
    }

    /** Returns those of one node's reports whose clients take part in rollouts. */
    static List<ClientRun> runs(List<Held> all) {
        Decoder decoder = new Decoder();
        List<ClientRun> runs = new ArrayList<>();
        for (Held held : all) {
            ClientReport report = held.report();
            decoder.client(report.name().name(), held)
                    .filter(client -> client.summary().participation().isPresent())
                    .ifPresent(client -> runs.add(new ClientRun(client, report.id(), report.counter())));
        }
        return runs;
    }

    /** Behind a load balancer, several nodes have reports of one client. */
    private static Collection<Held> latest(List<Held> all) {
        Map<ClientReports.Key, Held> latest = new HashMap<>();
        Comparator<Held> byCounter =
                Comparator.comparingLong(held -> held.report().counter());
        all.forEach(held -> latest.merge(held.key(), held, BinaryOperator.maxBy(byCounter)));
        latest.values().removeIf(held -> held.report().counter() == ClientReport.GOODBYE);
        return latest.values();
    }

    /** A silent client is left out if one with its name and principal has reported since: it was killed and started again. */
    private static Map<String, List<Held>> byName(Collection<Held> latest) {
        Map<String, List<Held>> byName = new TreeMap<>();
        Set<List<String>> seen = new HashSet<>();
        for (Held held : latest.stream().sorted(Comparator.comparing(Held::age)).toList()) {
            String name = held.report().name().name();
            if (seen.add(List.of(held.principal(), name)) || held.age().compareTo(ClientReports.SILENT_AFTER) <= 0) {
                byName.computeIfAbsent(name, first -> new ArrayList<>()).add(held);
            }
        }
        return byName;
    }

    private static final class Decoder {
        private final Map<ByteBuffer, ClientSummary> summaries = new IdentityHashMap<>();
        private final Map<ByteBuffer, ClientKeys> keys = new IdentityHashMap<>();

        /** Empty if it is malformed. Only a faulty node passes such a report on, and it must not fail the survey. */
        Optional<KnownClient> client(String name, Held held) {
            ClientReport report = held.report();
            try {
                return Optional.of(new KnownClient(
                        name,
                        held.principal(),
                        held.tokenId(),
                        held.age(),
                        report.received(),
                        report.finished(),
                        summaries.computeIfAbsent(report.summary(), ClientSummary::decode),
                        keys.computeIfAbsent(report.keys(), ClientKeys::decode)));
            } catch (MalformedException e) {
                return Optional.empty();
            }
        }
    }
}
