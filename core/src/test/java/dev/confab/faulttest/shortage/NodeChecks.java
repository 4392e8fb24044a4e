package dev.confab.faulttest.shortage;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.Status;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.HistoryRange;
import dev.confab.internal.history.History;
import dev.confab.internal.replica.DiskCopy;
import dev.confab.internal.state.State;
import dev.confab.rollout.RolloutStatus;
import dev.confab.runtime.Connection;
import dev.confab.settings.Setting;
import dev.confab.settings.Subject;
import dev.confab.testing.TestCluster;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks, without writing, that each part of a node has caught up with the node's head. Takes one call at a time. */
final class NodeChecks {

    static final String FOR_NODES = Writer.PLAIN;
    static final String FOR_REQUESTS = "for-requests";
    static final String CANDIDATE = "candidate";

    private static final Pattern BACKUP = Pattern.compile(".*\\.r(\\d+)\\.\\w+\\.backup");

    private final Confab confab;
    private final Writer writer;
    private final Path home;
    private final String name;
    private final List<Readers> readers;
    private final Setting<String> forNodes;
    private final Setting<String> forRequests;
    private long roundRevision;

    NodeChecks(Confab confab, Writer writer, Path home) {
        this.confab = confab;
        this.writer = writer;
        this.home = home;
        this.name = confab.status().node();
        this.readers = List.of(new Readers(confab.map(Writer.PLAIN)), new Readers(confab.map(Writer.SEALED)));
        this.forNodes = confab.map(FOR_NODES).setting(CANDIDATE, String.class, "");
        this.forRequests = confab.map(FOR_REQUESTS).setting(CANDIDATE, String.class, "");
        confab.check("always", () -> true);
        beginRound();
    }

    /** Earlier commits and writes are not checked again. */
    void beginRound() {
        roundRevision = confab.head().revision();
        writer.forget();
    }

    /** Returns the head at which all checks pass, or throws for the first that fails. */
    Head checkAll() throws IOException {
        expect("reads: failure", Optional.empty(), writer.failure());
        expect("writes: all futures have ended", true, writer.haveAllEnded());
        Head head = confab.head();
        checkStatus(confab.status());
        expect("temporary values", Map.of(), confab.map(Writer.TEMPORARY).toMap());
        List<AuditEntry> commits = commitsUpTo(head.revision());
        expect("history: commits after " + roundRevision, head.revision() - roundRevision, (long) commits.size());
        checkWrites(commits);
        readers.forEach(each -> each.check(commits));
        checkRollouts();
        checkBackup(commits);
        expect("disk copy", head, headOnDisk());
        return head;
    }

    static void expect(String check, Object expected, Object found) {
        if (!expected.equals(found)) {
            throw new IllegalStateException(check + ": expected " + expected + ", found " + found);
        }
    }

    private void checkStatus(Status status) {
        expect("hasFailed", false, status.hasFailed());
        expect("connection", Connection.READY, status.connection());
        expect("problem", Optional.empty(), status.problem());
        expect("rejected values", 0L, status.rejectedValueCount());
        expect("isVoter", !name.equals(Application.FOLLOWER), status.isVoter());
    }

    /** Newest first. */
    private List<AuditEntry> commitsUpTo(long revision) {
        List<AuditEntry> commits = new ArrayList<>();
        Optional<HistoryRange> next = Optional.of(new HistoryRange(roundRevision, revision, 1000));
        while (next.isPresent()) {
            AuditPage page = confab.audit(next.get());
            page.entries().stream().filter(AuditEntry::isCommitted).forEach(commits::add);
            next = page.next();
        }
        return commits;
    }

    private void checkWrites(List<AuditEntry> commits) {
        Map<String, Long> revisions = new HashMap<>();
        for (AuditEntry commit : commits) {
            if (isWrite(commit)) {
                Long other = revisions.put(commit.reason(), commit.revision());
                expect("writes: second commit of " + commit.reason(), Optional.empty(), Optional.ofNullable(other));
            }
        }
        for (Writer.Write write : writer.writes()) {
            if (!write.outcome().isCompletedExceptionally()) {
                long acknowledged = write.outcome().join().revision();
                expect("writes: revision of the acknowledged " + write.id(), acknowledged, revisions.get(write.id()));
            }
        }
    }

    private static boolean isWrite(AuditEntry commit) {
        return commit.reason().startsWith(Writer.ID_PREFIX);
    }

    private void checkRollouts() {
        String check = "candidate of the rollouts " + confab.rollouts();
        expect(check, name.equals(Application.FOLLOWER) ? candidateIn(FOR_NODES) : "", forNodes.get());
        expect(check, candidateIn(FOR_REQUESTS), forRequests.get(Subject.of("ann")));
    }

    /** The leader cannot tell a long stall of a holder from its death. No other reason for an abort is right. */
    private String candidateIn(String namespace) {
        return confab.rollouts().stream()
                .filter(rollout -> rollout.namespaces().contains(namespace))
                .max(Comparator.comparingLong(RolloutStatus::revision))
                .filter(newest -> !newest.phase().isOpen() && newest.note().contains("it died"))
                .map(aborted -> "")
                .orElse(CANDIDATE);
    }

    private void checkBackup(List<AuditEntry> commits) throws IOException {
        long granted = commits.stream()
                .filter(commit -> commit.changes().stream()
                        .anyMatch(change -> change.what().equals("grant")))
                .mapToLong(AuditEntry::revision)
                .max()
                .orElse(0);
        boolean isBackedUp = filesIn(home.resolve("backups")).stream()
                .map(file -> BACKUP.matcher(file.getFileName().toString()))
                .anyMatch(file -> file.matches() && Long.parseLong(file.group(1)) >= granted);
        expect("backup of revision " + granted, true, isBackedUp);
    }

    /** What a start would find. It reads copies, because a start may move files. */
    private Head headOnDisk() throws IOException {
        Path copy = Files.createTempDirectory(home, "copy");
        try {
            Path history = Files.createDirectory(copy.resolve("history"));
            Files.copy(home.resolve(name).resolve("replica.snapshot"), copy.resolve("replica.snapshot"));
            for (Path file : filesIn(home.resolve(name).resolve("history"))) {
                Files.copy(file, history.resolve(file.getFileName()));
            }
            PeerId reader = PeerId.of("copy-of-" + name);
            State state = DiskCopy.in(reader, copy, (task, delay) -> {}, DiskCopy.INTERVAL, System::nanoTime)
                    .load(any -> false);
            return History.follow(state, history, reader).head();
        } finally {
            TestCluster.delete(copy);
        }
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    /** The ways to follow one key. The callbacks allocate nothing, so a missed change is the node's fault. */
    private static final class Readers {

        private final ConfigMap map;
        private final Setting<String> setting;
        private final Setting<String> derived;
        private volatile String changedTo;
        private volatile WatchEvent event;

        Readers(ConfigMap map) {
            this.map = map;
            this.setting = map.setting(Writer.KEY, String.class, "");
            this.derived = setting.map(value -> value);
            setting.onChange((before, after) -> changedTo = after);
            map.listen(Watch.key(Writer.KEY), latest -> event = latest);
        }

        void check(List<AuditEntry> commits) {
            commits.stream()
                    .filter(commit -> isWrite(commit)
                            && commit.changes().get(0).namespace().equals(map.name()))
                    .findFirst()
                    .ifPresent(last -> checkValue(last.reason()));
        }

        private void checkValue(String last) {
            expect(map.name() + " value", last, map.get(Writer.KEY, ""));
            expect(map.name() + " setting", last, setting.get());
            expect(map.name() + " derived setting", last, derived.get());
            expect(map.name() + " listener of the setting", last, changedTo);
            expect(
                    map.name() + " listener",
                    Optional.of(last),
                    Optional.ofNullable(event)
                            .flatMap(latest -> latest.changes().get(0).newValue()));
        }
    }
}
