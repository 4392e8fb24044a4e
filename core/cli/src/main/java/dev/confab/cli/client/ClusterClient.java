package dev.confab.cli.client;

import dev.confab.cli.ClusterCommand;
import dev.confab.cli.ConfabCommand;
import dev.confab.cli.Failure;
import dev.confab.cli.WarningFilter;
import dev.confab.cli.access.GrantScope;
import dev.confab.cli.sealing.PlaintextChecks;
import dev.confab.cli.write.Written;
import dev.confab.internal.api.message.AccessMessages.AccessView;
import dev.confab.internal.api.message.AccessMessages.GrantAdvice;
import dev.confab.internal.api.message.AccessMessages.PermissionView;
import dev.confab.internal.api.message.AccessMessages.SealList;
import dev.confab.internal.api.message.AccessMessages.SealView;
import dev.confab.internal.api.message.HistoryMessages.LabelsView;
import dev.confab.internal.api.message.NodeMessages.HeadView;
import dev.confab.internal.api.message.NodeMessages.SetupView;
import dev.confab.internal.api.message.PlanMessages.StepsBody;
import dev.confab.internal.api.message.PlanMessages.StepsView;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.RolloutMessages.EvidenceView;
import dev.confab.internal.api.message.RolloutMessages.RolloutList;
import dev.confab.internal.api.message.RolloutMessages.RolloutView;
import dev.confab.internal.api.message.ValueMessages.Contents;
import dev.confab.internal.api.message.ValueMessages.ListView;
import dev.confab.internal.api.message.ValueMessages.ListedNamespace;
import dev.confab.internal.api.message.ValueMessages.NamespacePage;
import dev.confab.internal.api.message.ValueMessages.NamespaceView;
import dev.confab.internal.api.message.ValueMessages.PendingList;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.api.message.ValueMessages.SchemaView;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.api.plan.ClusterReader;
import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import dev.confab.internal.http.Response;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.write.ClientSealing;
import dev.confab.sealing.PublicSealKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A cluster as the commands see it: the operations of the API, and what several commands ask of them. Confined to the command's thread. */
public final class ClusterClient implements ClusterReader {
    /** The size of the pages in which long lists are read. */
    public static final int PAGE_BYTES = 1 << 20;

    static final String PREFERENCE_APPLIED = "Preference-Applied";

    private final Endpoint endpoint;
    private final ConfabCommand program;
    private final Supplier<Optional<ClusterClient>> liveNode;
    private @Nullable Map<String, PublicSealKey> seals;
    private Force waiver = Force.NONE;
    private @Nullable HeadView lastHead;
    private boolean isSynced;
    private boolean hasWrittenSinceSync;
    private @Nullable Problem missedSync;
    private boolean hasSaidThatKeysNeedAMember;

    /**
     * The new values as they are sent, without the removals.
     *
     * @param refusal what their plaintext breaks, which the node cannot see
     */
    public record Outgoing(Map<String, String> values, Optional<Problem> refusal) {
        /** Throws the refusal, unless the values are only for a dry run, which reports it. */
        public Map<String, String> checked(boolean isDryRun) {
            if (refusal.isPresent() && !isDryRun) {
                throw refusal.get();
            }
            return values;
        }
    }

    public ClusterClient(Endpoint endpoint, ConfabCommand program) {
        this(endpoint, program, Optional::empty);
    }

    ClusterClient(Endpoint endpoint, ConfabCommand program, Supplier<Optional<ClusterClient>> liveNode) {
        this.endpoint = endpoint;
        this.program = program;
        this.liveNode = liveNode;
    }

    /** Returns a client of a live node among the command's URLs, or else this one. Only for a command that never writes. */
    public ClusterClient orLiveNode() {
        return liveNode.get().orElse(this);
    }

    /** The program whose command uses this client. */
    public ConfabCommand program() {
        return program;
    }

    /** The command's own node; empty if it goes through a URL. */
    public Optional<MemberEndpoint> member() {
        return endpoint instanceof MemberEndpoint member ? Optional.of(member) : Optional.empty();
    }

    /** From now on a write that is refused only for such findings is repeated by force. */
    public void waive(Force given, boolean isRaw) {
        waiver = isRaw ? given.and(Force.of(Code.PLACEHOLDER)) : given;
    }

    private boolean isWaived(ApiRequest request, Problem problem) {
        return !request.forcedBy(waiver).force().equals(request.force())
                && problem.type() == Problem.Type.BREAKING_WRITE
                && problem.findings().stream().allMatch(waiver::covers);
    }

    /** Returns the answer, or throws it if it is a {@link Problem}. */
    public Response exchange(ApiRequest request) {
        if (missedSync != null && request.isWrite()) {
            throw nothingWritten();
        }
        hasWrittenSinceSync |= request.isWrite();
        Response response = endpoint.send(request);
        if (response.status() >= 400) {
            Problem problem = Problem.read(JsonObject.parse(response.text()));
            if (isWaived(request, problem)) {
                return exchange(request.forcedBy(waiver));
            }
            throw explained(problem);
        }
        return response;
    }

    public <T extends Record> T send(ApiRequest request, Class<T> answer) {
        return JsonObject.parse(exchange(request).text()).as(answer);
    }

    /** As {@link #send}; empty if there is no such thing. */
    public <T extends Record> Optional<T> find(ApiRequest request, Class<T> answer) {
        try {
            return Optional.of(send(request, answer));
        } catch (Problem e) {
            if (e.type() != Problem.Type.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Makes a write in those namespaces. A conflict is an outcome. */
    public Written write(ApiRequest request, Collection<String> namespaces) {
        try {
            return new Written(namespaces, send(request, WriteView.class));
        } catch (Problem e) {
            if (!Written.isConflict(e)) {
                throw e;
            }
            return Written.conflict(
                    this, namespaces, e.details(Problem.Conflict.class).revision());
        }
    }

    public DryRunView dryRun(ApiRequest write) {
        DryRunView answer = send(write.with("dryRun", true), DryRunView.class);
        Optional<Problem> refusal = answer.refusal().map(Problem::read).map(this::explained);
        return refusal.filter(problem -> isWaived(write, problem)).isPresent()
                ? dryRun(write.forcedBy(waiver))
                : answer;
    }

    private Problem explained(Problem problem) {
        if (member().isEmpty() && Failure.needsKey(problem) && !hasSaidThatKeysNeedAMember) {
            hasSaidThatKeysNeedAMember = true;
            program.warn(
                    "this needs stored values decrypted, which the HTTP API never does; --key-file helps only as a member, with --seeds");
        }
        return problem;
    }

    /** As {@link #head}, and syncs with the same request if the node can do so at once. */
    public HeadView headPreferringSync() {
        Response response = exchange(ApiRequest.get("head").withHeader("prefer", "sync"));
        isSynced |= "sync".equals(response.headers().get(PREFERENCE_APPLIED));
        return remember(response);
    }

    /** Whether a leader has confirmed that the node had all that was committed before the command. */
    public boolean isSynced() {
        return isSynced;
    }

    /** Whether a sync has timed out. */
    public boolean hasMissedSync() {
        return missedSync != null;
    }

    /** As {@link #syncAgain}, unless this client has synced and tried no write since. */
    public void sync() {
        if (!isSynced || hasWrittenSinceSync || missedSync != null) {
            syncAgain();
        }
    }

    /** Waits until the node has all that was committed; throws a {@link Problem} if that takes longer than the command's timeout. */
    public void syncAgain() {
        if (missedSync != null) {
            throw missedSync;
        }
        remember(exchange(ApiRequest.get("head").with("sync", true)));
        isSynced = true;
        hasWrittenSinceSync = false;
    }

    /** As {@link #sync}, but returns false at the timeout. Reads then go on, while syncs and writes fail at once: the time is over. */
    public boolean trySync() {
        try {
            sync();
        } catch (Problem e) {
            if (e.type() != Problem.Type.NO_QUORUM) {
                throw e;
            }
            missedSync = e;
        }
        return isSynced;
    }

    /** Before a write: syncs unless this client has done so. */
    public void syncOnce() {
        if (!isSynced && !trySync()) {
            throw nothingWritten();
        }
    }

    private static Problem nothingWritten() {
        return new Problem(Problem.Type.NO_QUORUM, "nothing was written: no leader answered in time");
    }

    public List<RolloutView> rollouts() {
        return allRollouts(ApiRequest.get("rollouts")).rollouts();
    }

    public List<RolloutView> openRollouts() {
        return allRollouts(ApiRequest.get("rollouts").with("open", true)).rollouts();
    }

    /** The open ones, then the ended ones, each with the latest change first. */
    private RolloutList allRollouts(ApiRequest request) {
        List<RolloutList> pages = pages(request, RolloutList.class, RolloutList::next);
        return new RolloutList(
                pages.stream()
                        .flatMap(page -> page.rollouts().stream())
                        .sorted(Comparator.comparing(
                                        (RolloutView each) -> each.phase().isOpen())
                                .thenComparingLong(RolloutView::revision)
                                .reversed())
                        .toList(),
                pages.get(pages.size() - 1).aborted(),
                Optional.empty());
    }

    private <T extends Record> List<T> pages(ApiRequest list, Class<T> type, Function<T, Optional<String>> next) {
        List<T> pages = new ArrayList<>();
        Optional<String> after = Optional.of("");
        while (after.isPresent()) {
            T page = send(list.with("pageBytes", PAGE_BYTES).with("after", after.get()), type);
            pages.add(page);
            after = next.apply(page);
        }
        return pages;
    }

    public RolloutView rollout(String id) {
        return send(ApiRequest.get("rollouts", id), RolloutView.class);
    }

    public EvidenceView evidence(String id) {
        return send(ApiRequest.get("rollouts", id, "evidence"), EvidenceView.class);
    }

    /** The keys and values of a list. */
    public ListView list(String namespace, String name) {
        return send(ApiRequest.inNamespace("GET", "lists", namespace).withText("name", name), ListView.class);
    }

    public LabelsView labels(String namespace) {
        return send(ApiRequest.inNamespace("GET", "labels", namespace), LabelsView.class);
    }

    @Override
    public List<PendingView> pending() {
        return pages(ApiRequest.get("pending"), PendingList.class, PendingList::next).stream()
                .flatMap(page -> page.pending().stream())
                .sorted(Comparator.comparing(PendingView::due).thenComparingLong(PendingView::revision))
                .toList();
    }

    /** The temporary values, each with its {@code namespace} and {@code key}. */
    public Stream<PendingView> temporaryValues() {
        return pending().stream().filter(pending -> pending.key().isPresent());
    }

    public SchemaView schema(String namespace) {
        return send(ApiRequest.inNamespace("GET", "schemas", namespace), SchemaView.class);
    }

    /** The texts of a namespace's rules by their targets; none if the user may not read it. */
    public Map<String, String> readableRules(String namespace) {
        try {
            return schema(namespace).rules();
        } catch (Problem e) {
            if (e.type() != Problem.Type.DENIED) {
                throw e;
            }
            return Map.of();
        }
    }

    public SetupView setup() {
        return send(ApiRequest.get("setup"), SetupView.class);
    }

    public AccessView access() {
        return send(ApiRequest.get("access"), AccessView.class);
    }

    public PermissionView permission(String principal, String namespace) {
        return send(ApiRequest.grant("GET", principal, namespace), PermissionView.class);
    }

    public GrantAdvice advice(String principal, String namespace) {
        return send(
                ApiRequest.get("grants/advice").withText("principal", principal).withText("namespace", namespace),
                GrantAdvice.class);
    }

    /** How many namespaces at or below the prefix the user may read. */
    public int countNamespaces(String prefix) {
        return send(ApiRequest.get("namespaces").withText("in", prefix), NamespacePage.class)
                .namespaces()
                .size();
    }

    /** The namespaces at or below the prefix that the user may read, without their contents. */
    public List<ListedNamespace> namespaces(String prefix) {
        return pages(ApiRequest.get("namespaces").withText("in", prefix), NamespacePage.class, NamespacePage::next)
                .stream()
                .flatMap(page -> page.namespaces().stream())
                .toList();
    }

    public HeadView head() {
        return remember(exchange(ApiRequest.get("head")));
    }

    /** The head that this client got last; it asks only if it has none. */
    public HeadView lastHead() {
        return lastHead != null ? lastHead : head();
    }

    private HeadView remember(Response head) {
        lastHead = JsonObject.parse(head.text()).as(HeadView.class);
        return lastHead;
    }

    @Override
    public String position() {
        return head().position();
    }

    @Override
    public RolloutList rolloutsWithDigests() {
        return allRollouts(ApiRequest.get("rollouts").with("digests", true));
    }

    @Override
    public Set<String> sealedPrefixes() {
        return seals().keySet();
    }

    @Override
    public StepsView openSteps(StepsBody asked) {
        return send(ApiRequest.of("POST", "emergency-steps").withBody(asked), StepsView.class);
    }

    /** Warns if the namespace has had no key so far: its name may be misspelt. */
    public void warnIfUnknown(String namespace) {
        if (isUnknown(namespace)) {
            program.warn(ClusterCommand.unknown(namespace));
        }
    }

    /** Whether the namespace has had no key so far. If the user may not read it, the command's own request will say so. */
    public boolean isUnknown(String namespace) {
        Response response = endpoint.send(
                ApiRequest.inNamespace("GET", "namespaces", namespace).withHeader("if-none-match", "*"));
        return response.status() == 404;
    }

    /**
     * Passes on the namespaces that the user may read, in pages.
     *
     * @param path null for all, else only those at or below it
     */
    @Override
    public void forEachNamespace(@Nullable String path, BiConsumer<String, Contents> action) {
        Optional<String> after = Optional.of("");
        while (after.isPresent()) {
            NamespacePage page = send(
                    ApiRequest.get("namespaces")
                            .with("contents", true)
                            .with("pageBytes", PAGE_BYTES)
                            .withText("in", path)
                            .with("after", after.get()),
                    NamespacePage.class);
            page.namespaces().forEach(each -> action.accept(each.namespace(), each.contents()));
            after = page.next();
        }
    }

    /** The stored values of a namespace, sorted; none if it is unknown. */
    public NavigableMap<String, String> values(String namespace) {
        return new TreeMap<>(valuesInOrder(namespace));
    }

    /** The same in their order; a sorted map if they have none. */
    public Map<String, String> valuesInOrder(String namespace) {
        return find(ApiRequest.inNamespace("GET", "namespaces", namespace), NamespaceView.class)
                .map(NamespaceView::valuesInOrder)
                .orElseGet(TreeMap::new);
    }

    /** Waits for the history from before the node joined, and warns if some of it is missing. */
    public void awaitHistory() {
        if (!hasHistory()) {
            program.warn("the older history did not arrive in time and may be missing; try a longer --timeout");
        }
    }

    private boolean hasHistory() {
        return remember(exchange(ApiRequest.get("head").with("history", true)))
                .history()
                .orElse(false);
    }

    /** The sealed prefixes, with the keys of their pending values. */
    public List<SealView> sealsWithPending() {
        return send(ApiRequest.get("sealing").with("pending", true), SealList.class)
                .prefixes();
    }

    /** The sealed prefixes with their keys, as they were when this was first asked. */
    public Map<String, PublicSealKey> seals() {
        if (seals == null) {
            seals = send(ApiRequest.get("sealing"), SealList.class).prefixes().stream()
                    .collect(Collectors.toMap(
                            seal -> seal.prefix(),
                            seal -> PublicSealKey.raw(Base64.getDecoder().decode(seal.publicKey())),
                            (first, same) -> first,
                            TreeMap::new));
        }
        return seals;
    }

    /** Empty if the namespace is under no sealed prefix. */
    public Optional<PublicSealKey> sealKey(String namespace) {
        return seals().entrySet().stream()
                .filter(seal -> GrantScope.covers(seal.getKey(), namespace))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /**
     * Returns the texts to write for those values. The plaintext of a sealed namespace never leaves this process: a member's node encrypts it, and
     * otherwise this does.
     *
     * @param isReplacing whether the write removes all other keys
     */
    public Outgoing sealIfNeeded(
            String namespace, Map<String, ? extends @Nullable String> values, boolean isReplacing) {
        return sealIfNeeded(namespace, values, isReplacing, WarningFilter.NONE);
    }

    /** The same, with only those warnings about the plaintext that pass the filter. */
    public Outgoing sealIfNeeded(
            String namespace,
            Map<String, ? extends @Nullable String> values,
            boolean isReplacing,
            WarningFilter filter) {
        Optional<PublicSealKey> key = member().isPresent() ? Optional.empty() : sealKey(namespace);
        if (key.isEmpty()) {
            return new Outgoing(withoutNulls(values.keySet(), values), Optional.empty());
        }
        Map<String, String> stored = values(namespace);
        ClientSealing sealing = sealing(namespace, stored);
        Map<String, String> texts = withoutNulls(values.keySet(), sealing.seal(key.get(), values));
        PlaintextChecks checks = new PlaintextChecks(namespace, waiver, filter, program::warn);
        withoutNulls(values.keySet(), values)
                .forEach((name, value) -> checks.add(name, value, !Objects.equals(texts.get(name), stored.get(name))));
        Optional<Problem> breaking = checks.finish(this::readableRules);
        return new Outgoing(
                texts, sealing.refusal(values, isReplacing).map(Problem::of).or(() -> breaking));
    }

    /** Returns a checker of the namespace's plaintext, with the user's keys. */
    public ClientSealing sealing(String namespace) {
        return sealing(namespace, values(namespace));
    }

    private ClientSealing sealing(String namespace, Map<String, String> stored) {
        return new ClientSealing(
                namespace,
                stored,
                schema(namespace).rules(),
                program.keyFiles().keys().values());
    }

    private static Map<String, String> withoutNulls(Set<String> order, Map<String, ? extends @Nullable String> values) {
        Map<String, String> kept = new LinkedHashMap<>();
        order.forEach(key -> kept.computeIfAbsent(key, values::get));
        return kept;
    }
}
