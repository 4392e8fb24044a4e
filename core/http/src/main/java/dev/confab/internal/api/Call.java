package dev.confab.internal.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.LayeredMap;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.history.AuditEntry;
import dev.confab.history.HistoryUnavailableException;
import dev.confab.internal.api.caller.ApiCaller;
import dev.confab.internal.api.message.BrowseMessages.Authorship;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.queue.AnswerBudget;
import dev.confab.internal.api.queue.Lane;
import dev.confab.internal.api.queue.ParallelSurveys;
import dev.confab.internal.api.queue.Tenants;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.frontend.AuthorAccess;
import dev.confab.internal.http.Request;
import dev.confab.internal.http.Response;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.node.Node;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.state.KeyOrder;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.OrderRecords;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.Timeline;
import dev.confab.internal.state.Tokens;
import dev.confab.internal.usage.KnownClient;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Token;
import dev.confab.rollout.RolloutStatus;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One request while it is answered: who asks for what, and the one state from which it is read. One thread at a time. */
public final class Call {
    /** About what an entry takes in a sorted map or a view, besides its texts. */
    private static final int ENTRY_BYTES = 100;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PREFERRED_SYNC_MAX = Duration.ofMillis(500);
    private static final Duration LEADER_WAIT_MAX = Duration.ofSeconds(2);

    private static final Pattern CHARSET = Pattern.compile("(?i)(?![^;]*json).*?;\\s*+charset=\"?([^\";\\s]++).*");

    /**
     * What the calls of one node share.
     *
     * @param bodies those that are being sent, by what was asked for
     */
    record Scope(
            Confab confab,
            Node node,
            Cache<String, byte[]> bodies,
            AnswerBudget budget,
            Cache<Token, Authorship> authors,
            Approvals approvals,
            Tenants tenants,
            ParallelSurveys surveys) {}

    /** When a request came, and when its token was accepted, by the node's clock. */
    record Arrival(long nanos, long acceptedNanos) {}

    private final Scope scope;
    private final Request request;
    private final Query query;
    private final ApiCaller caller;
    private final Lane lane;
    private final Duration queued;
    private final CallTime time;
    private final Optional<Masks> masks;

    /** By the layers of a client. A survey asks about each of thousands in each round, on a thread that all tenants share. */
    private final Map<List<String>, Boolean> seesClients = new ConcurrentHashMap<>();

    private State state = State.EMPTY;
    private Token position = Token.NOWHERE;
    private boolean isSynced;
    private boolean hasAppliedPreference;
    private long takenBytes;
    private byte[] body = new byte[0];
    private Runnable releaseBody = () -> {};

    Call(Scope scope, Request request, Query query, ApiCaller caller, Arrival arrival) {
        this.queued = Duration.ofNanos(scope.node.nanoTime() - arrival.acceptedNanos);
        this.scope = scope;
        this.request = request;
        this.query = query;
        this.caller = caller;
        this.lane = scope.tenants.laneOf(caller, scope.node.replica().state());
        this.masks = query.is("masked")
                ? Optional.of(new Masks(
                        query.find("reveal"),
                        query.find("revealIn"),
                        namespace -> state.seals().covers(namespace),
                        false))
                : Optional.empty();
        if (masks.isPresent() && query.find("format").isPresent()) {
            throw new IllegalArgumentException(
                    "a file cannot be masked, since it might be imported; leave out format, or use /v1/texts");
        }
        this.time = new CallTime(
                query.duration("timeout", caller.ownsNode() ? LocalApi.TIMEOUT_MAX : ApiLimits.TIMEOUT_MAX),
                arrival.nanos,
                scope.node::nanoTime,
                NodeAccess.CONFAB.get().writeDeadline(scope.confab));
        if (!scope.node.isReady() || scope.node.replica().state().revision() == 0) {
            throw new Problem(
                    Problem.Type.UNAVAILABLE, "this node has no configuration yet; ask another, or try again later");
        }
        refresh();
    }

    /**
     * Runs an operation as a part of this one, for another caller and with only those parameters and headers. It has a timeout of its own,
     * and goes on if the client leaves.
     */
    public Record nested(
            ApiCaller other,
            Map<String, String> parameters,
            Map<String, String> headers,
            Function<Call, Record> operation) {
        long now = node().nanoTime();
        Request inner = Request.of(request.method(), request.target(), headers, new byte[0]);
        Call call = new Call(scope, inner, query.withOnly(parameters), other, new Arrival(now, now));
        call.isSynced = isSynced;
        try {
            return operation.apply(call);
        } finally {
            call.onAnswered(null);
            refreshWithoutTokenCheck();
        }
    }

    public Approvals approvals() {
        return scope.approvals;
    }

    /** Reads the node's current state, and checks that the caller's token is still good. */
    void refresh() {
        refreshWithoutTokenCheck();
        if (!query.route().path().equals(Routes.CALLER)) {
            caller.requireAccepted(state);
        }
        caller.requireValid(state);
    }

    /** For after a write, which must be answered even if the token has ended meanwhile. */
    void refreshWithoutTokenCheck() {
        State present = node().replica().state();
        if (present != state) {
            state = present;
            seesClients.clear();
            position = Tokens.of(present);
        }
    }

    public Confab confab() {
        return scope.confab;
    }

    public Node node() {
        return scope.node;
    }

    public Request request() {
        return request;
    }

    public Query query() {
        return query;
    }

    public ApiCaller caller() {
        return caller;
    }

    Lane lane() {
        return lane.in(query.namespace().orElse(""));
    }

    /** Runs a survey for each question, as many at a time as its share allows. Blocks until all have ended. */
    <Q, A> List<A> askAll(List<Q> questions, Function<Q, CompletableFuture<A>> survey) {
        return scope.surveys.ask(lane(), questions, survey);
    }

    /** How long the request waited for a thread. */
    Duration queued() {
        return queued;
    }

    /** The stored state: sealed, and without candidates and overrides. */
    public State state() {
        return state;
    }

    /** The position of {@link #state}. */
    public Token position() {
        return position;
    }

    /** Returns the position of that revision in the present epoch. */
    public Token position(long revision) {
        return new Token(position.cluster(), position.epochCounter(), position.epochMark(), revision);
    }

    /** Whether the revision of that position counts in this cluster and epoch. */
    boolean isOfThisEpoch(Token other) {
        return other.equals(position(other.revision()));
    }

    /** Blocks until {@link #state} has all that was committed before. The settings of the node's application do not count. */
    public void sync() {
        if (!trySync(time.forStep())) {
            throw new Problem(
                    Problem.Type.NO_QUORUM,
                    (query.isRead() ? "" : "nothing was written: ")
                            + "this node could not catch up with a leader in time; try again, or ask another node");
        }
        isSynced = true;
    }

    /** Blocks for a moment while a follower asks who leads: clients take an answer without a leader for an outage. */
    void awaitLeader() {
        awaitOrCancel(node().cluster().findLeader(), atMostLeft(LEADER_WAIT_MAX).toNanos());
    }

    /** Waits for a result that an answer can do without. Returns whether the future succeeded in time. */
    static boolean awaitOrCancel(CompletableFuture<?> future, long atMostNanos) {
        try {
            future.get(atMostNanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } finally {
            future.cancel(false);
        }
    }

    /** That time, or what is left of the request's timeout if that is less. */
    Duration atMostLeft(Duration atMost) {
        return time.leftForStep().filter(left -> left.compareTo(atMost) < 0).orElse(atMost);
    }

    /**
     * Follows {@code Prefer: sync} (RFC 7240) if a leader is known and answers soon. Unlike a parameter, the header does no harm on a node
     * that does not know it. The answer says whether it was followed.
     */
    void syncIfPreferred() {
        hasAppliedPreference =
                request.header("prefer").filter("sync"::equalsIgnoreCase).isPresent()
                        && confab().leader().isPresent()
                        && trySync(PREFERRED_SYNC_MAX);
    }

    /**
     * Before a write is decided by {@link #state}: blocks until that has all that was committed before the request. Does nothing in a read or
     * a dry run, which must work without a leader, or if it was called before.
     */
    void syncForWrite() {
        if (!isSynced && !query.isRead()) {
            sync();
        }
    }

    /** Syncs and refreshes. Returns false if that takes longer than this, or than the request's timeout. */
    boolean trySync(Duration atMost) {
        Duration deadline = atMostLeft(atMost);
        boolean isReached = !deadline.isZero() && awaitSync(deadline);
        refresh();
        return isReached;
    }

    private boolean awaitSync(Duration deadline) {
        try {
            node().syncs().ofReplica(deadline).join();
            return true;
        } catch (CompletionException e) {
            if (!(Failures.unwrap(e) instanceof NoQuorumException)) {
                throw e;
            }
            return false;
        }
    }

    public CallTime time() {
        return time;
    }

    /** Returns a future that completes when this node has reached that position. */
    CompletableFuture<Long> whenAtLeast(Token other) {
        if (other.cluster() != position.cluster()) {
            throw otherEpoch(other);
        }
        return node().calls()
                .answer(() -> awaitReplica(other))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Failures.unwrap(failure) instanceof IndeterminateWriteException ? otherEpoch(other) : failure));
    }

    /** A write stops waiting when its client has gone. A position that this node has does not fail because the timeout is over. */
    private CompletableFuture<Long> awaitReplica(Token other) {
        boolean isAhead = new Timeline(state).locate(other).isYetToCome();
        boolean endsWithClient = isAhead && !query.isRead();
        Duration left = timeout();
        CompletableFuture<Long> reached =
                node().awaitReplica(other, isAhead || left.compareTo(TIMEOUT) > 0 ? left : TIMEOUT);
        if (endsWithClient) {
            var unused = request.client().gone().thenRun(() -> reached.completeExceptionally(CallTime.clientGone()));
        }
        return reached;
    }

    /** Blocks until {@link #state} has reached that position, whose revision can then be a condition. A new epoch may begin meanwhile. */
    public void reach(Token other) {
        whenAtLeast(other).join();
        refresh();
        if (!isOfThisEpoch(other)) {
            throw otherEpoch(other);
        }
    }

    private Problem otherEpoch(Token other) {
        String origin = other.cluster() == position.cluster()
                ? "an epoch before the cluster was restored, recovered or continued"
                : "another cluster";
        return new Problem(
                Problem.Type.OTHER_EPOCH, "the position is of " + origin + ", so nothing was done; read again");
    }

    /** How long it may still wait for the cluster; may be zero. */
    Duration timeout() {
        return time.left().orElse(TIMEOUT);
    }

    /** After about so many bytes a list goes on with the next page; without a limit unless the client asks for pages. */
    long pageBytes() {
        return query.number("pageBytes").orElse(Long.MAX_VALUE);
    }

    /** The namespace of the path, which the caller may read. */
    String readableNamespace() {
        return requireReadable(query.part("namespace"));
    }

    /** Returns the name if a namespace can have it. */
    public static String namespace(String name) {
        return SystemNamespaces.requireFree(NameRules.requireNamespace(name));
    }

    /** Takes a namespace, or {@link Grant#EVERYTHING}. */
    public boolean mayRead(String namespace) {
        return caller.denial(state, Right.READ, namespace).isEmpty();
    }

    /** Whether it may also read all below it, as an exact read does not allow. */
    boolean mayReadBelow(String namespace) {
        return mayRead(namespace + "/");
    }

    /** Whether it may learn which applications read that layer. Those of a shared one are other tenants too. */
    boolean maySeeReadersOf(String layer) {
        return layer.equals(LayeredMap.GLOBAL) ? mayRead(Grant.EVERYTHING) : mayReadBelow(layer);
    }

    /** Whether it may learn of that client: it may read the client's own namespace, or its writes can reach the client. */
    boolean maySee(KnownClient client) {
        return seesClients.computeIfAbsent(client.layers(), this::maySeeClientWith);
    }

    boolean maySeeClientWith(List<String> layers) {
        return mayRead(layers.get(0))
                || layers.stream()
                        .anyMatch(layer ->
                                caller.denial(state, Right.WRITE, layer).isEmpty());
    }

    /** An exact read counts for a rollout only if the caller may read all its namespaces. */
    boolean maySee(RolloutStatus rollout) {
        return rollout.namespaces().stream().anyMatch(this::mayReadBelow)
                || rollout.namespaces().stream().allMatch(this::mayRead);
    }

    /** Returns why the caller lacks that right. A write syncs before it is denied, since this node may lack a new grant. */
    public Optional<Problem> denial(Right right, String namespace) {
        Optional<Problem> denial = caller.denial(state, right, namespace);
        if (denial.isEmpty() || query.isRead() || !caller.canBeGranted(right, namespace)) {
            return denial;
        }
        isSynced = isSynced || trySync(time.forStep()); // without a leader, the denial stands
        return caller.denial(state, right, namespace);
    }

    public String requireReadable(String namespace) {
        Optional<Problem> denial = denial(Right.READ, namespace(namespace));
        if (denial.isPresent()) {
            throw denial.get();
        }
        return namespace;
    }

    /** Tries the request's namespace first, since the other way goes through all grants. */
    boolean hasAnyRight() {
        return query.namespace().filter(this::mayRead).isPresent() || caller.hasAnyRight(state);
    }

    void requireAnyRight() {
        if (!hasAnyRight()) {
            throw new Problem(
                    Problem.Type.DENIED,
                    "no grant names " + String.join(" or ", caller.principals())
                            + "; an administrator can give one with: confab access grant");
        }
    }

    /**
     * The author of its writes, with the reason of the request and what is left of its timeout. Call it after all that may wait, such as
     * checks of rights and conditions, and write at once.
     *
     * @throws Problem if this is a write whose timeout has ended, or whose client has gone
     */
    Author author() {
        Duration deadline =
                query.isRead() ? null : time.forWrite(request.client().gone().isDone());
        Author author = AuthorAccess.AUTHOR
                .get()
                .forCall(
                        caller.author(query.find("as")),
                        query.find("because").orElse(""),
                        deadline,
                        new AuthorAccess.Rights(caller.ownsNode(), this::mayRead));
        return AuthorAccess.AUTHOR.get().forced(author, query.force());
    }

    /** The upload does not count towards the timeout. */
    CompletableFuture<Void> readBody() {
        if (!request.header("content-encoding").orElse("identity").equalsIgnoreCase("identity")) {
            throw new IllegalArgumentException("the body must not be compressed");
        }
        if (request.header("content-range").isPresent()) { // RFC 9110, section 14.5
            throw new IllegalArgumentException("the body must be whole, but has a Content-Range; nothing was written");
        }
        long askedNanos = node().nanoTime();
        return request.body().apply(lane.tenant()).thenAccept(bytes -> {
            body = bytes;
            time.exclude(node().nanoTime() - askedNanos);
        });
    }

    byte[] bodyBytes() {
        return body;
    }

    /** The body in the charset that it names, else in UTF-8. JSON has no such parameter (RFC 8259, section 11). */
    String bodyText() {
        Matcher named = CHARSET.matcher(request.header("content-type").orElse(""));
        try {
            return Query.text("the body", body, named.matches() ? Charset.forName(named.group(1)) : UTF_8);
        } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
            throw Problem.ofServer(415, "the charset " + JsonObject.quoted(named.group(1)) + " is unknown; send UTF-8");
        }
    }

    /** The body, which may have no other members than that record. Call it once. */
    public <T extends Record> T body(Class<T> type) {
        String text = Query.text("the body", body, UTF_8);
        if (!caller.ownsNode()) {
            BodySize size = new BodySize(text, type);
            if (size.excess(state).isPresent()) {
                syncForWrite(); // the limit may just have been raised
                size.excess(state).ifPresent(refusal -> {
                    throw refusal;
                });
            }
            releaseBody = size.reserve(lane.tenant());
        }
        return JsonObject.parse(text).asExactly(type);
    }

    /** Takes that much of the {@link AnswerBudget} until the answer is made, or throws the refusal. */
    public void reserve(long bytes) {
        scope.budget.take(lane.tenant(), bytes, takenBytes);
        takenBytes += bytes;
    }

    /** Reserves what a list of so many entries takes; their texts are shared with the state. */
    public void reserveEntries(long count) {
        reserve(count * ENTRY_BYTES);
    }

    /** Whether the cluster's rules store the order of keys. */
    boolean keepsOrder() {
        return state.settings().version() >= Rules.ORDER;
    }

    boolean isOrdered(String namespace) {
        return OrderRecords.of(state, namespace).size() > 0;
    }

    /** Returns a copy of the values of a namespace, within the budget. */
    SortedMap<String, String> values(String namespace) {
        reserveEntries(state.namespace(namespace).size());
        return state.namespace(namespace).toMap();
    }

    /** The same in the order of their file. */
    Map<String, String> valuesInOrder(String namespace) {
        reserveEntries(state.namespace(namespace).size());
        return KeyOrder.values(state, namespace);
    }

    /** Gives back all that was reserved. From now on only the body counts, if there is one. */
    void onAnswered(@Nullable Response response) {
        if (response != null) {
            scope.budget.keepUntil(
                    lane.tenant(), response.body(), request.client().served());
        }
        scope.budget.release(lane.tenant(), takenBytes);
        takenBytes = 0;
        releaseBody.run();
    }

    /** The answer to a write is never refused, since the client would take the write for failed. */
    Response ok(Record view) {
        return query.isRead()
                ? new Response(200, Map.of("Content-Type", Response.JSON), json(view))
                : Response.of(200, Response.JSON, Json.line(shown(view)));
    }

    Optional<Masks> masks() {
        return masks;
    }

    /** Returns a stored value as the answer may have it. */
    public String shown(String namespace, String key, String value) {
        return masks.map(all -> all.in(namespace).value(key, value)).orElse(value);
    }

    private Object shown(Record view) {
        return masks.map(hiding -> hiding.apply(view)).orElse(view);
    }

    /** May block on the disk. A commit is read only once for all who browse, since it may be large. */
    Authorship authorship(long revision) {
        Authorship known = scope.authors.getIfPresent(position(revision));
        if (known != null) {
            return known;
        }
        Optional<AuditEntry> commit = header(revision);
        Authorship found = new Authorship(revision, commit.map(AuditEntry::author), commit.map(AuditEntry::time));
        commit.ifPresent(any -> scope.authors.put(position(revision), found));
        return found;
    }

    /** The present values can be browsed in an outage too. */
    private Optional<AuditEntry> header(long revision) {
        try {
            return node().history().header(revision);
        } catch (HistoryUnavailableException e) {
            return Optional.empty();
        }
    }

    /** Measures the JSON first, so that it is refused before it takes the heap, and is allocated once. */
    byte[] json(Record answer) {
        Object view = shown(answer);
        long length = Json.utf8Bytes(view) + 1;
        reserve(length);
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(length));
        Json.write(view, piece -> bytes.put(piece.getBytes(UTF_8)));
        return bytes.put((byte) '\n').array();
    }

    /**
     * Returns an answer whose body is made once for all who get it at the same time. The caller's rights must have been checked.
     *
     * @param version what the body depends on besides the URL
     */
    Response shared(String contentType, Object version, Supplier<byte[]> content) {
        return sharedAs(version + " " + request.target(), contentType, content);
    }

    /** As {@link #shared}, also for different URLs. The key must name all that the body depends on. */
    Response sharedAs(String key, String contentType, Supplier<byte[]> content) {
        byte[] bytes = scope.bodies.get(key, absent -> content.get());
        return new Response(200, Map.of("Content-Type", contentType), bytes);
    }

    /** Adds how far the node was, and whether it is in touch with the cluster. */
    Response withHeaders(Response response) {
        return (hasAppliedPreference ? response.with("Preference-Applied", "sync") : response)
                .with("Confab-Position", position.toString())
                .with(
                        "Confab-Connection",
                        node().nodeHealth().connection().name().toLowerCase(Locale.ROOT));
    }
}
