package dev.confab;

import dev.confab.format.ConfigFile;
import dev.confab.format.ConfigFormat;
import dev.confab.format.FormatLimits;
import dev.confab.history.Comparison;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastView;
import dev.confab.internal.findings.Force;
import dev.confab.internal.format.FileText;
import dev.confab.internal.format.ParsedFile;
import dev.confab.internal.replica.CandidateOverlay;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.EntryTable;
import dev.confab.internal.state.KeyOrder;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.PermanentValues;
import dev.confab.internal.state.State;
import dev.confab.internal.state.WholeList;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Condition;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import dev.confab.model.StaleViewException;
import dev.confab.model.VersionedValue;
import dev.confab.watch.Listener;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One namespace of the configuration. Reads take from this process's memory, at the revision that this node has reached,
 * without a lock; they fail only for a sealed value that this node cannot decrypt. Writes are agreed on and return futures; they fail with {@code NoQuorumException} if
 * nothing was written, with {@code IndeterminateWriteException} if that is not sure, and with {@code
 * LimitExceededException} if a limit forbids them or too many wait, with {@code InvalidValueException} if values break the namespace's {@linkplain
 * ConfigSchema rules}, and with {@code ClosedException} once the node is closed. Names, keys and
 * texts that no cluster takes (blank, with control characters, not well-formed) are refused at the call itself, by an {@code
 * IllegalArgumentException}. If a write's outcome {@linkplain Outcome.Committed#isVisible is visible}, this node reads what it wrote. Thread-safe.
 */
public final class ConfigMap extends ConfigView {

    private final CandidateOverlay readableState;
    private final String name;
    private final WriteContext context;
    private final @Nullable Duration bound;

    /** The last state that was read and its namespace; racy on purpose, for every value it can have is right. */
    private View view;

    private record View(@Nullable State state, Namespace namespace, EntryTable values, boolean isSealed) {

        static View of(State state, String name) {
            Namespace namespace = state.namespace(name);
            return new View(state, namespace, namespace.values(), state.seals().covers(name));
        }
    }

    private ConfigMap(String name, WriteContext context, @Nullable Duration bound) {
        super(context.instance(), Layers.of(name));
        this.readableState = instance.reads().readableState();
        this.name = name;
        this.context = context;
        this.bound = bound;
        this.view = new View(bound == null ? State.EMPTY : null, State.EMPTY.namespace(name), EntryTable.EMPTY, false);
    }

    static ConfigMap of(WriteContext context, String name) {
        requireNamespace(name);
        context.instance().reads().views().noteOpened(List.of(name));
        return new ConfigMap(name, context, null);
    }

    @Override
    public String name() {
        return name;
    }

    /** Returns this map, writing on behalf of that author. Default: the node's name. */
    public ConfigMap as(String newAuthor) {
        return new ConfigMap(name, context.as(newAuthor), bound);
    }

    /** Returns this map, giving that reason with each write. */
    public ConfigMap because(String newReason) {
        return new ConfigMap(name, context.because(newReason), bound);
    }

    /**
     * Returns a map that makes a write although it breaks a list, a flag or the like; see {@link BreakingWriteException}. The commit's reason says so.
     * Its imports also undo a rollback or {@code flag off}, so prefer {@link #force(String, String...)}.
     */
    public ConfigMap force() {
        return new ConfigMap(name, context.forced(Force.ALL), bound);
    }

    /**
     * As {@link #force()}, but only for the refusals with those {@linkplain dev.confab.model.Finding#code codes}.
     *
     * @throws IllegalArgumentException if one is no code
     */
    public ConfigMap force(String code, String... more) {
        return new ConfigMap(name, context.forced(Force.of(code, more)), bound);
    }

    /** Returns this map, its writes taking at most that long, as {@link ConfabOptions.Builder#writeDeadline} counts it. */
    public ConfigMap within(Duration newDeadline) {
        return new ConfigMap(name, context.within(newDeadline), bound);
    }

    /**
     * Returns this map, its reads failing with a {@link StaleViewException} where this node's view is older than that, or of an age
     * that nobody knows; see {@link Freshness}. What it reads has all that was acknowledged longer ago. Writes, listeners and other
     * views of the namespace do not notice.
     *
     * @throws IllegalArgumentException where it is not positive
     */
    public ConfigMap bounded(Duration ageMax) {
        if (ageMax.isNegative() || ageMax.isZero()) {
            throw new IllegalArgumentException("the age of a view must be > 0, was " + ageMax);
        }
        return new ConfigMap(name, context, ageMax);
    }

    @Override
    public Optional<String> get(String key) {
        String present = readable(key);
        return present == null ? Optional.empty() : Optional.of(present); // a branch of our own: see LayeredMap
    }

    @Override
    public String get(String key, String fallback) {
        String present = readable(key);
        return present == null ? fallback : present;
    }

    @Override
    public Optional<VersionedValue> versioned(String key) {
        requireWithinBound();
        Optional<VersionedValue> shown =
                readableState.state().stable().namespace(name).get(key);
        return instance.reads().unopened(name, key).or(() -> shown);
    }

    @Override
    public SortedMap<String, String> toMap() {
        return namespace().toMap();
    }

    @Override
    public int size() {
        return namespace().size();
    }

    /** Whether this namespace is under a {@linkplain Sealing sealed} prefix, as far as this node knows. */
    public boolean isSealed() {
        return readableState.state().seals().covers(name);
    }

    /** Sets the key, whether it exists or not. */
    public CompletableFuture<Outcome.Committed> put(String key, String value) {
        return put(new Operation.Put(name, key, value));
    }

    /**
     * Sets the key for a time. After that the value before it comes back by itself, or the key is removed where there was none: as a
     * commit of its own, once, on behalf of this map's author. Any other change of the key meanwhile ends that, and nothing comes
     * back; a second temporary value in the place of the first leaves beneath what was beneath the first. {@link
     * Confab#pending} shows it, {@link Confab#cancel} makes the value permanent. The time is counted by the time that is written into
     * each commit; without a quorum the end comes late.
     *
     * @param expiresAfter 1 ms to 366 days, in whole milliseconds
     */
    public CompletableFuture<Outcome.Committed> put(String key, String value, Duration expiresAfter) {
        return put(new Operation.Put(name, key, value, Objects.requireNonNull(expiresAfter, "expiresAfter")));
    }

    /** Sets the key unless it has that value already; then nothing is committed, except the abort of a {@link Rollout} of it. Under a sealed prefix only a node with the private key can tell. */
    public CompletableFuture<Outcome> putIfChanged(String key, String value) {
        return update(List.of(), new Operation.Put(name, key, value), true);
    }

    /** Sets the key if it does not exist; otherwise the outcome is a {@code Conflict} with its present version. */
    public CompletableFuture<Outcome> putIfAbsent(String key, String value) {
        return compareAndSet(key, Condition.ABSENT, value);
    }

    /**
     * Sets the key if its version is still {@code expected}; otherwise the outcome is a {@code Conflict} with its present
     * version.
     *
     * @param expected {@link VersionedValue#version} as it was read; {@link Condition#ABSENT} for a key that must not exist
     */
    public CompletableFuture<Outcome> compareAndSet(String key, long expected, String value) {
        return update(List.of(new Condition.Version(name, key, expected)), new Operation.Put(name, key, value), false);
    }

    /** Removes the key; the outcome is {@code Unchanged} where it does not exist. For all items of a list, see {@link #list}. */
    public CompletableFuture<Outcome> remove(String key) {
        return update(List.of(), new Operation.Remove(name, key), false);
    }

    /** Removes the key if its version is still {@code expected}; otherwise the outcome is a {@code Conflict}. */
    public CompletableFuture<Outcome> removeIf(String key, long expected) {
        return update(List.of(new Condition.Version(name, key, expected)), new Operation.Remove(name, key), false);
    }

    /** Returns the list of that name, such as {@code hosts} or {@code routes[0].filters}; it need not exist yet. */
    public ConfigList list(String listName) {
        return new ConfigList(context, new WholeList(name, NameRules.requireKey(listName)), this::namespace);
    }

    @Override
    public Subscription listen(Watch watch, Listener listener) {
        return instance.reads().watches().listen(name, watch, listener);
    }

    /**
     * Writes a file of properties, YAML or JSON into this namespace as one commit. A list gets a key for each element, {@code servers[0]};
     * {@code setting("servers", ValueType.listOf(String.class), List.of())} reads it as a whole. Maps of settings and
     * of Spring, and {@link #export}, have the keys in the order of the file.
     *
     * <p>What a rollback or {@code flag off} took away is not written again until an import has lacked it once: {@link ImportResult#findings}
     * names those keys. If it reverts some of the values that files wrote and keeps others, the future fails with a {@link BreakingWriteException}. {@code
     * force("emergency-step")} writes the file as it is. A temporary value stays if the file has it, or the value that its expiry restores.
     *
     * @param profiles the active profiles: documents for others are left out
     * @return a future of what changed, by the commit itself
     * @throws dev.confab.format.ConfigFormatException if the file is not well-formed, or would empty the namespace. Also,
     *     unless that code is {@linkplain #force(String, String...) forced}, if a profile seems mistyped ({@code unknown-profile}) or
     *     forgotten ({@code missing-profile}), or a new value is YAML's unquoted {@code on}, {@code off}, {@code yes} or {@code no}
     *     ({@code yaml-boolean}) or has a default as in a shell ({@code shell-default}); nothing was written
     * @throws IllegalArgumentException where its extension names no format, or it is to be merged and has later elements of a list that is
     *     there without the first
     * @throws IllegalStateException where the library that reads the format is missing; the message names it
     * @throws java.io.UncheckedIOException where it cannot be read
     */
    public CompletableFuture<ImportResult> importFile(Path file, ImportMode mode, String... profiles) {
        return importFile(file, mode, FormatLimits.DEFAULTS, profiles);
    }

    /** As {@link #importFile(Path, ImportMode, String...)}, for files that pass the default limits; those of the cluster still apply. */
    public CompletableFuture<ImportResult> importFile(
            Path file, ImportMode mode, FormatLimits limits, String... profiles) {
        return importValues(read(file, StandardCharsets.UTF_8, mode, limits, profiles), mode);
    }

    /**
     * As {@link #importFile(Path, ImportMode, String...)}, for a file in another encoding than UTF-8, such as GBK or ISO-8859-1. A byte
     * order mark in the file takes precedence.
     */
    public CompletableFuture<ImportResult> importFile(
            Path file, Charset encoding, ImportMode mode, String... profiles) {
        return importValues(read(file, encoding, mode, FormatLimits.DEFAULTS, profiles), mode);
    }

    /**
     * Writes those values into this namespace as one commit; see {@link #importFile}. To replace all by none empties it. A map with an
     * order of its own, such as a {@code LinkedHashMap}, counts as a file; a {@code HashMap} or {@code TreeMap} leaves the order as it is.
     */
    public CompletableFuture<ImportResult> importValues(Map<String, String> values, ImportMode mode) {
        NamespaceImport imported = new NamespaceImport(context.node(), name, mode, values);
        return context.node()
                .calls()
                .answer(
                        () -> imported.write(context),
                        outcome -> ImportResult.of(context.node().replica(), outcome, imported));
    }

    /**
     * As {@link #importValues(Map, ImportMode)}, but only if nothing in this namespace has changed after that revision. With the
     * revision of a {@linkplain #dryRunImport dry run}, it writes exactly the differences of that dry run, or nothing.
     *
     * @return a future of {@code Committed}, {@code Unchanged} or {@code Conflict}
     */
    public CompletableFuture<Outcome> importIfRevision(Map<String, String> values, ImportMode mode, long revision) {
        return new NamespaceImport(context.node(), name, mode, values).commitIf(revision, context);
    }

    /** What an import of that file would change if it were committed now. Writes nothing. */
    public Difference previewImport(Path file, ImportMode mode, String... profiles) {
        return previewImport(file, StandardCharsets.UTF_8, mode, profiles);
    }

    /** As {@link #previewImport(Path, ImportMode, String...)}, for a file in another encoding than UTF-8. */
    public Difference previewImport(Path file, Charset encoding, ImportMode mode, String... profiles) {
        requireWithinBound();
        return new NamespaceImport(
                        context.node(), name, mode, read(file, encoding, mode, FormatLimits.DEFAULTS, profiles))
                .preview(instance.reads().stableState(), context);
    }

    private Map<String, String> read(
            Path file, Charset encoding, ImportMode mode, FormatLimits limits, String... profiles) {
        return NamespaceImport.read(context.node(), name, () -> {
            ConfigFormat format = ConfigFormat.of(file);
            String source = String.valueOf(file.getFileName());
            String text = FileText.decode(
                    source,
                    ConfigFile.bytes(file, limits),
                    encoding,
                    ", or name its encoding with importFile(file, charset, mode)");
            Map<String, String> values = format.parse(source, text, new LinkedHashSet<>(List.of(profiles)), limits);
            if (mode == ImportMode.REPLACE) {
                FileText.requireKeys(source, values, profiles);
            }
            ParsedFile parsed = ParsedFile.read(source, text, format, limits);
            new ImportChecks(context, name, mode).require(source, parsed, List.of(profiles));
            return values;
        });
    }

    /** What {@link #importValues} would do, by what this node has now, its rules included. Writes nothing, but may read the history. */
    public DryRun dryRunImport(Map<String, String> values, ImportMode mode) {
        return new NamespaceImport(context.node(), name, mode, values).dryRun(context);
    }

    /**
     * All keys and their stable values as the text of a file, in that format; reading it again gives the same map. They
     * are in the order of the imported file, or else sorted. Sealed values stay sealed. In place of a temporary value it has the
     * one beneath, except on a client, which does not know that.
     */
    public String export(ConfigFormat format) {
        return format.renderInOrder(KeyOrder.values(PermanentValues.of(stable()), name));
    }

    /**
     * Writes all keys and values to a file in the format of its extension, in place of what was there. Blocks on the disk.
     *
     * @throws java.io.UncheckedIOException where it cannot be written; then the old file is still there
     */
    public void exportFile(Path file) {
        byte[] text = export(ConfigFormat.of(file)).getBytes(StandardCharsets.UTF_8);
        ConfigFile.replace(file, text);
    }

    /**
     * This namespace as it was at that revision, from this node's history. Reads files where the node has a disk, and costs time
     * in proportion to the keys that changed since. With the history on demand, it may block while it fetches commits from peers.
     *
     * @throws dev.confab.history.HistoryUnavailableException if the history is on demand, and no peer sends it
     * @throws dev.confab.history.HistoryGoneException where that does not reach back so far; it says how far it does
     * @throws IllegalArgumentException where this node has not come to that revision
     * @throws IllegalStateException where the history is off on this node
     * @throws UncheckedIOException where a file cannot be read
     */
    public PastView at(long revision) {
        return context.node().decryptor().open(context.node().history().at(name, revision));
    }

    /** As {@link #at(long)}: as it was at that moment, by the time that is written into each commit. */
    public PastView at(Instant time) {
        return context.node().decryptor().open(context.node().history().at(name, time));
    }

    /**
     * As {@link #at(long)}: as it was at the revision that this label marks.
     *
     * @throws IllegalArgumentException where there is no such label, as far as this node sees
     */
    public PastView at(String label) {
        return at(ownLabels().revision(label));
    }

    /**
     * Marks the present revision of the namespace by a name: it has this node's earlier writes, joined or not, and all that was committed
     * before the call. To mark exactly what you have read, use {@link #label(String, long)}, which also says what is thrown.
     *
     * @return a future of {@code Committed}, or of {@code Conflict} where there is a label of that name already
     */
    public CompletableFuture<Outcome> label(String label) {
        return ownLabels().addPresent(label, context);
    }

    /**
     * Marks a revision of this namespace by a name, for {@link #at(String)} and {@link Rollback#to(String)}. A name is given once;
     * {@link #moveLabel} moves it. Of 1 to {@value Labels#NAME_CHARS_MAX} letters a to z and A to Z, digits and {@code . - _ / +}, and no
     * number.
     *
     * @return a future of {@code Committed}, or of {@code Conflict} where there is a label of that name already
     * @throws dev.confab.history.HistoryGoneException where this node does not remember that revision
     * @throws IllegalArgumentException where this node has not come to that revision, or the name is none
     * @throws dev.confab.replica.BoundExceededException where the namespace has {@value Labels#LABELS_MAX} labels already
     */
    public CompletableFuture<Outcome> label(String label, long revision) {
        return context.commit(ownLabels().add(label, revision));
    }

    /**
     * Moves a label, if it still marks the revision that is expected.
     *
     * @return a future of {@code Committed}, or of {@code Conflict} where it marks another, or is gone: see {@link #labels}
     */
    public CompletableFuture<Outcome> moveLabel(String label, long expectedRevision, long newRevision) {
        return ownLabels().move(label, expectedRevision, newRevision, context);
    }

    /** Removes a label; the outcome is {@code Unchanged} where it does not exist. */
    public CompletableFuture<Outcome> removeLabel(String label) {
        return context.commit(ownLabels().remove(label));
    }

    /** The labels of this namespace by name, and the revisions that they mark, as far as this node sees. */
    public SortedMap<String, Long> labels() {
        return ownLabels().all();
    }

    /** Begins a rollback of this namespace, by this author and for this reason; say {@code to(...)} and {@code commit()}. */
    public Rollback rollback() {
        return new Rollback(context.onNode()).namespace(name);
    }

    /**
     * The commits that changed this namespace, newest first; see {@link #at(long)} for what it reads and throws. Sealed values are
     * decrypted if this node can, and are sealed text otherwise.
     */
    public HistoryPage history(HistoryRange range) {
        return context.node().decryptor().open(name, context.node().history().page(name, null, range));
    }

    /** The commits that changed that key, newest first, with what they did to it and nothing else. */
    public HistoryPage history(String key, HistoryRange range) {
        return context.node()
                .decryptor()
                .open(name, context.node().history().page(name, Objects.requireNonNull(key, "key"), range));
    }

    /** What differs between two moments of this namespace; the second may be the earlier one. As {@link #at(long)}. */
    public Comparison diff(long from, long to) {
        return Comparison.of(at(from), at(to));
    }

    /** What differs between a labelled revision of this namespace and what it is now. As {@link #at(String)}. */
    public Comparison diff(String label) {
        return Comparison.of(at(label), at(context.node().replica().state().revision()));
    }

    /** The namespace's name, without its values. */
    @Override
    public String toString() {
        return "ConfigMap[" + name + "]";
    }

    private Labels ownLabels() {
        return new Labels(context.node(), name);
    }

    private CompletableFuture<Outcome.Committed> put(Operation.Put put) {
        Command command = new Command.Update(List.of(), List.of(put), false);
        return context.node().calls().answer(() -> context.write(command).thenApply(Writes::committed));
    }

    private CompletableFuture<Outcome> update(List<Condition> conditions, Operation operation, boolean onlyIfChanged) {
        return context.commit(new Command.Update(conditions, List.of(operation), onlyIfChanged));
    }

    private @Nullable String readable(String key) {
        View seen = view();
        String value = seen.values.value(key);
        if (seen.isSealed && value != null && SealedText.isSealed(value)) {
            throw instance.reads().keyring().failure(name, key, value);
        }
        return value;
    }

    private Namespace namespace() {
        return view().namespace;
    }

    private View view() {
        State state = readableState.state();
        View seen = view;
        return seen.state == state ? seen : look(state);
    }

    /** A bounded view keeps none, so that it comes here each time; the state is read after the age, and can only be newer. */
    private View look(State state) {
        if (bound != null) {
            requireWithinBound();
            return View.of(readableState.state(), name);
        }
        View seen = View.of(state, name);
        view = seen;
        return seen;
    }

    /** As stored, without candidates: what writes compare with, and replace. */
    private State stable() {
        requireWithinBound();
        return instance.reads().stableState();
    }

    private void requireWithinBound() {
        if (bound == null) {
            return;
        }
        Optional<Duration> age = instance.health().viewAge();
        if (age.filter(known -> known.compareTo(bound) <= 0).isEmpty()) {
            String found = age.map(known -> "it is up to " + known.toMillis() + " ms old")
                    .orElse(
                            "its age is not known: neither the leader nor a peer has confirmed it since this process began");
            throw new StaleViewException(
                    "the view must be at most " + bound.toMillis() + " ms old, " + found
                            + "; read without the bound, or wait with awaitLive or sync",
                    age.orElse(null));
        }
    }
}
