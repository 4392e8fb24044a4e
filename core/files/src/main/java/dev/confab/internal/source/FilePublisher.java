package dev.confab.internal.source;

import dev.confab.access.PermissionDeniedException;
import dev.confab.internal.findings.Force;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.seal.Seals;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.Shortage;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.ClosedException;
import dev.confab.model.Finding;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.LimitExceededException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import dev.confab.source.FileSourceOptions;
import dev.confab.source.SourceProblem;
import dev.confab.source.SourceProblem.Kind;
import dev.confab.source.SourceStatus;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One source, step by step: looks at the files, and publishes what has come to rest if it is news. Has no thread and no clock of its
 * own. Confined to the source's thread, but for what says otherwise.
 */
public final class FilePublisher {

    /** All files are read that often, whatever their stamps say: not every file system says the truth. */
    static final long READ_ALL_NANOS = TimeUnit.SECONDS.toNanos(60);

    static final long BACKOFF_LEAST_NANOS = TimeUnit.SECONDS.toNanos(1);
    static final long BACKOFF_MOST_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** After so many lost conditions in a row the source waits before it tries again. */
    static final int CONFLICTS_MAX = 3;

    /** The pause between two questions to all nodes is a tenth of the time for which the files have differed, and at most this. */
    private static final long ASK_PAUSE_MOST_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final Log log = Log.of(FilePublisher.class);

    private final SourceOptions options;
    private final SourceOptions.Timing timing;
    private final PublicationTarget target;
    private final WatchedFiles disk;
    private final Runnable wake;
    private final FileDebouncer fileDebouncer;
    private final ProblemReports reports;
    private long readNanos;
    private boolean hasRead;
    private @Nullable LookFailure failing;

    /** Whether the files at rest are still to be decided on. */
    private boolean isOpen;

    private boolean isForced;
    private boolean isAsked;
    private int conflicts;

    /** The revision by which the last publication was planned, and whether a check refused it. Only another state or file can change that. */
    private long plannedRevision;

    private boolean isBreaking;

    private @Nullable Long notBeforeNanos;
    private long backoffNanos = BACKOFF_LEAST_NANOS;

    /** The id of the files at rest, where they make sense, and since when something else is published. */
    private volatile @Nullable String id;

    private @Nullable Long differsSinceNanos;

    /** The revision of the record when this source first saw the cluster. It takes over from no later publication. */
    private long startRevision = -1;

    private @Nullable CompletableFuture<Outcome> startSync;

    /** The question whether the nodes with the published files have closed. Each answer is used once. */
    private @Nullable CompletableFuture<Optional<String>> allClosed;

    private long askedNanos;
    private boolean mayTakeOver;

    /** What this node had when it last agreed with the cluster, or saw that it is behind. */
    private @Nullable String concluded;

    /** The sealed prefixes by which the files were last checked. */
    private Seals seals = Seals.NONE;

    /** Why a file that is published already would be held back at its next change, as after a rotation. */
    private @Nullable String sealingProblem;

    private Set<String> followed = Set.of();
    private @Nullable Publication underWay;

    /** A publication that may or may not be committed. The files may return to what was before it, so nothing is decided until a sync. */
    private @Nullable Publication inDoubt;

    private volatile CompletableFuture<Outcome> written = CompletableFuture.completedFuture(null);
    private volatile boolean isClosed;
    private volatile SourceStatus status;

    private record LookFailure(Kind kind, String message, long sinceNanos, boolean isReported) {}

    /** @param wake asks for another {@link #onTick} soon; called on any thread */
    public FilePublisher(FileSourceOptions given, PublicationTarget target, Runnable wake) {
        this.options = SourceOptions.OF.get().apply(given);
        this.target = target;
        this.disk = new WatchedFiles(options.location());
        this.wake = wake;
        this.timing = options.timing();
        this.fileDebouncer = new FileDebouncer(
                timing.debounce().toNanos(), timing.goneAfter().toNanos());
        this.reports = new ProblemReports(target, options.name(), options.onProblem());
        this.status = new SourceStatus(options.name(), Collections.emptySortedMap(), false, 0, Optional.empty());
    }

    /** One step. Blocks on the disk. */
    public void onTick(long nowNanos) {
        if (isClosed) {
            return;
        }
        try {
            onAnswer(nowNanos);
            look(nowNanos);
            act(nowNanos);
        } catch (SourceException e) {
            isForced = false;
            isAsked = false;
            isOpen &= e.kind() == Kind.UNREADABLE;
            reports.report(e.kind(), e.getMessage());
        } catch (OutOfMemoryError e) { // the next step reads and decides again
            hasRead = false;
            isOpen = true;
            throw e;
        }
        status = statusNow();
    }

    /** How long until the next step is needed. */
    public long pauseNanos() {
        long interval = timing.interval().toNanos();
        if (fileDebouncer.isPending() || failing != null) {
            return Math.min(interval, timing.debounce().toNanos());
        }
        return isOpen ? Math.min(interval, BACKOFF_LEAST_NANOS) : interval;
    }

    /** Lets the next steps publish, whatever was published last. */
    public void force() {
        isForced = true;
        isAsked = true;
        isOpen = true;
        isBreaking = false;
        notBeforeNanos = null;
    }

    /** Whether the first attempt since {@link #force} is not over yet. */
    public boolean isAsked() {
        return isAsked;
    }

    /** Thread-safe. */
    public SourceStatus status() {
        return status;
    }

    /** Whether it follows that source, and its files are another content or not known. Thread-safe. */
    public boolean mayHaveOtherThan(String source, String content) {
        String own = id;
        return !isClosed && options.name().equals(source) && (own == null || !own.equals(content));
    }

    /** Hands out nothing from now on. Thread-safe. */
    public void close() {
        isClosed = true;
    }

    /** Thread-safe. */
    public boolean isClosed() {
        return isClosed;
    }

    /** Completes when the last write that was handed out is answered, in whatever way. Thread-safe. */
    public CompletableFuture<?> written() {
        return written.handle((outcome, failure) -> null);
    }

    private void look(long nowNanos) throws SourceException {
        boolean isFresh =
                isForced || !hasRead || fileDebouncer.isDue(nowNanos) || nowNanos - readNanos >= READ_ALL_NANOS;
        SortedMap<String, String> seen;
        try {
            seen = disk.look(isFresh);
        } catch (SourceException e) {
            onLookFailed(e, nowNanos);
            return;
        }
        onLookSucceeded();
        if (isFresh) {
            hasRead = true;
            readNanos = nowNanos;
        }
        if (fileDebouncer.onLook(seen, nowNanos).isPresent()) {
            isOpen = true;
            isBreaking = false;
            notBeforeNanos = null;
            backoffNanos = BACKOFF_LEAST_NANOS;
        }
    }

    /** What lasts no longer than a file takes to be replaced is no problem. */
    private void onLookFailed(SourceException e, long nowNanos) {
        if (failing == null || !failing.message().equals(e.getMessage())) {
            failing = new LookFailure(e.kind(), e.getMessage(), nowNanos, false);
        }
        if (isForced || nowNanos - failing.sinceNanos() >= timing.debounce().toNanos()) {
            failing = new LookFailure(e.kind(), e.getMessage(), failing.sinceNanos(), true);
            isForced = false;
            isAsked = false;
            reports.report(e.kind(), e.getMessage());
        }
    }

    /** What was wrong before, if anything, is found out again. */
    private void onLookSucceeded() {
        if (failing != null && failing.isReported()) {
            reports.clear();
            isOpen = true;
            isBreaking = false;
        }
        failing = null;
    }

    /** A node is ready with the copy on its disk, which may be older than its start. */
    private void learnStartRevision() {
        if (startSync == null || startSync.isCompletedExceptionally()) {
            startSync = target.sync();
        }
        if (startSync.isDone() && !startSync.isCompletedExceptionally()) {
            startRevision = recordIn(target.state()).revision();
        }
    }

    private void act(long nowNanos) throws SourceException {
        if (startRevision < 0 && target.isReady()) {
            learnStartRevision();
        }
        SortedMap<String, String> files = fileDebouncer.settled();
        if (files == null || failing != null || fileDebouncer.isPending() || underWay != null || !target.isReady()) {
            return;
        }
        Seals present = target.state().seals();
        isOpen |= !present.equals(seals);
        seals = present;
        isBreaking &= target.state().revision() == plannedRevision;
        if (!isOpen) {
            compare(nowNanos);
        }
        if (isOpen && !isBreaking && (notBeforeNanos == null || nowNanos - notBeforeNanos >= 0)) {
            if (inDoubt == null) {
                decide(files, nowNanos);
            } else {
                send(inDoubt, target::sync);
            }
        }
    }

    private void decide(SortedMap<String, String> files, long nowNanos) throws SourceException {
        id = null;
        requireAny(files);
        PublicationPlan plan = new PublicationPlan(options, target, files, new SealedFiles(seals, target.keyring()));
        id = plan.id();
        // One state for the verdict and the condition, or a commit between them would be missed.
        State state = target.state();
        plannedRevision = state.revision();
        PublicationRecord publicationRecord = recordIn(state);
        PublicationRecord.Verdict verdict = publicationRecord.verdict(id, concluded, target.node());
        sealingProblem = verdict == PublicationRecord.Verdict.WAS_REPLACED ? null : plan.sealingProblem(disk);
        boolean isTakeover = mayTakeOver
                && verdict == PublicationRecord.Verdict.WAS_REPLACED
                && publicationRecord.revision() == startRevision;
        mayTakeOver = false;
        if (!isForced && !isTakeover && verdict != PublicationRecord.Verdict.IS_NEWS) {
            conclude(id, files.keySet());
            compare(nowNanos);
            return;
        }
        try {
            plan.publication(state, conflicts >= CONFLICTS_MAX, isForced, isTakeover, followed, git(), disk)
                    .ifPresent(this::write);
        } catch (BreakingWriteException | NoQuorumException e) {
            isBreaking = e instanceof BreakingWriteException;
            onFailure(e, nowNanos);
        }
    }

    private void requireAny(SortedMap<String, String> files) throws SourceException {
        SourceOptions.Location location = options.location();
        boolean mayBeEmpty = !location.isDirectory() && options.content().isEmptyAllowed() && !followed.isEmpty();
        if (files.isEmpty() && !mayBeEmpty) {
            throw new SourceException(
                    Kind.EMPTY,
                    (location.isDirectory() ? "a configuration file must be in " : "the file must be there: ")
                            + location.path().toAbsolutePath() + ", none is; what was published stays");
        }
    }

    private Optional<String> git() {
        try {
            return PublicationReason.word(options.gitRevision().get());
        } catch (RuntimeException | Error e) { // an application's code, which may throw anything
            reports.report(Kind.CALLBACK, "the git revision must be told, failed: " + e + "; it is left out");
            return Optional.empty();
        }
    }

    private void write(Publication publication) {
        send(
                publication,
                () -> target.write(options.author(), publication.reason(), publication.command(), options.force()));
    }

    private void send(Publication publication, Supplier<CompletableFuture<Outcome>> call) {
        if (isClosed) {
            return;
        }
        try {
            written = call.get();
        } catch (RuntimeException e) {
            written = CompletableFuture.failedFuture(e);
        }
        underWay = publication;
        written.whenComplete((outcome, failure) -> wake.run());
    }

    private void onAnswer(long nowNanos) {
        Publication publication = underWay;
        if (publication == null || !written.isDone()) {
            return;
        }
        underWay = null;
        Throwable failure = written.handle((outcome, thrown) -> thrown).join();
        if (failure != null) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            inDoubt = cause instanceof IndeterminateWriteException ? publication : inDoubt;
            isBreaking = cause instanceof BreakingWriteException
                    && publication.files().equals(fileDebouncer.settled());
            onFailure(cause, nowNanos);
        } else if (inDoubt != null) {
            onSynced(publication);
        } else if (written.join() instanceof Outcome.Conflict) {
            onConflict(nowNanos);
        } else {
            onPublished(publication, written.join());
        }
    }

    private void onSynced(Publication doubted) {
        inDoubt = null;
        if (publishedId().equals(doubted.id())) {
            concluded = doubted.id();
            followed = Set.copyOf(doubted.files().keySet());
        }
    }

    private PublicationRecord recordIn(State state) {
        return PublicationRecord.of(state.namespace(SystemNamespaces.source(options.name())));
    }

    private String publishedId() {
        return PublicationRecord.contentOf(target.state().namespace(SystemNamespaces.source(options.name())));
    }

    /** Another node was faster: the next step looks at what it published. Many in a row mean that this node does not see it. */
    private void onConflict(long nowNanos) {
        log.debug("[{}] source {} was published by another node meanwhile", target.node(), options.name());
        if (++conflicts > CONFLICTS_MAX) {
            backOff(nowNanos);
        }
    }

    private void backOff(long nowNanos) {
        notBeforeNanos = nowNanos + backoffNanos;
        backoffNanos = Math.min(2 * backoffNanos, BACKOFF_MOST_NANOS);
    }

    private void onPublished(Publication publication, Outcome outcome) {
        log.info(
                "[{}] published revision={} source={} files={}",
                target.node(),
                outcome.revision(),
                options.name(),
                publication.files().size());
        Stream.concat(publication.warnings().stream().map(Finding::message), outcome.warnings().stream())
                .forEach(warning -> log.warn("[{}] source {}: {}", target.node(), options.name(), warning));
        boolean isStillWanted = publication.files().equals(fileDebouncer.settled());
        concluded = publication.id();
        followed = Set.copyOf(publication.files().keySet());
        if (isStillWanted) {
            conclude(publication.id(), publication.files().keySet());
        }
    }

    private void conclude(String newId, Set<String> files) {
        concluded = newId;
        followed = Set.copyOf(files);
        isOpen = false;
        isForced = false;
        isAsked = false;
        conflicts = 0;
        backoffNanos = BACKOFF_LEAST_NANOS;
        reportPublished();
    }

    private void reportPublished() {
        if (sealingProblem == null) {
            reports.clear();
        } else {
            reports.report(Kind.REFUSED, sealingProblem);
        }
    }

    private void onFailure(@Nullable Throwable failure, long nowNanos) {
        isAsked = false;
        if (failure instanceof ClosedException) {
            isClosed = true;
        } else if (Shortage.of(failure) != null) {
            notBeforeNanos = nowNanos + BACKOFF_LEAST_NANOS;
            reports.report(Kind.NO_QUORUM, Shortage.textOr(failure, "") + "; the source tries again by itself");
        } else if (failure instanceof NoQuorumException
                || failure instanceof IndeterminateWriteException
                || failure instanceof LimitExceededException excess && excess.isTemporary()) {
            backOff(nowNanos);
            reports.report(Kind.NO_QUORUM, "a leader must answer, none did; the source tries again by itself");
        } else if (failure instanceof BreakingWriteException breaking) {
            isForced = false;
            backOff(nowNanos);
            reports.report(
                    Kind.REFUSED,
                    breaking.findings().stream()
                            .map(finding -> finding.message() + " [" + finding.code() + "]. ")
                            .collect(Collectors.joining(
                                    "",
                                    "nothing was published: ",
                                    "The source tries again when the files or the cluster change; force(\""
                                            + Force.textFor(breaking.findings()).replace(",", "\", \"")
                                            + "\") in its options publishes them as they are")));
        } else if (failure instanceof PermissionDeniedException) {
            backOff(nowNanos);
            reports.report(Kind.REFUSED, failure.getMessage() + "; the source tries again by itself");
        } else {
            isOpen = false;
            isForced = false;
            reports.report(Kind.REFUSED, String.valueOf(failure == null ? "no outcome" : failure.getMessage()));
        }
    }

    /** At rest: whether what is published is still what this node has. */
    private void compare(long nowNanos) {
        if (id == null) {
            return;
        }
        if (publishedId().equals(id)) {
            differsSinceNanos = null;
            concluded = id;
            reportPublished();
            return;
        }
        if (differsSinceNanos == null) {
            differsSinceNanos = nowNanos;
            askedNanos = nowNanos;
        }
        if (reports.current().map(SourceProblem::kind).orElse(Kind.OTHER_CONTENT) != Kind.OTHER_CONTENT) {
            return;
        }
        PublicationRecord published = recordIn(target.state());
        if (published.displaced().equals(id)) { // this node came too late for the question of the one that took over
            isOpen = true;
        } else if (nowNanos - differsSinceNanos >= timing.patience().toNanos()) {
            if (published.revision() == startRevision && published.replaced().contains(id)) {
                awaitAllClosed(id, published.node(), nowNanos - differsSinceNanos, nowNanos);
            } else {
                reportBehind("this node was already running when the later files were published");
            }
        }
    }

    /** A node that starts with earlier files is behind, or its deployment was rolled back. Only the end of the later nodes tells which. */
    private void awaitAllClosed(String own, String publisher, long differsNanos, long nowNanos) {
        long pauseNanos = Math.max(BACKOFF_LEAST_NANOS, Math.min(differsNanos / 10, ASK_PAUSE_MOST_NANOS));
        if (allClosed == null && nowNanos - askedNanos >= pauseNanos) {
            askedNanos = nowNanos;
            allClosed = target.askAllClosed(options.name(), own, publisher);
            allClosed.thenRun(wake); // the answer holds only until a node starts
        }
        if (allClosed != null && allClosed.isDone()) {
            Optional<String> doubt = allClosed
                    .exceptionally(failure -> Optional.of("the other nodes could not be asked"))
                    .join();
            allClosed = null;
            doubt.ifPresent(this::reportBehind);
            mayTakeOver = doubt.isEmpty();
            isOpen = mayTakeOver;
        }
    }

    private void reportBehind(String why) {
        reports.report(
                Kind.OTHER_CONTENT,
                "the files of this node were published once and replaced since, and are not published now because "
                        + why
                        + "; find out which node is behind, and change its files, or call publishNow() here if they are right");
    }

    private SourceStatus statusNow() {
        PublicationRecord publicationRecord = recordIn(target.state());
        SortedMap<String, String> files = fileDebouncer.settled();
        return new SourceStatus(
                options.name(),
                files == null ? Collections.emptySortedMap() : files,
                !isOpen && publicationRecord.content().equals(id),
                publicationRecord.revision(),
                reports.current());
    }
}
