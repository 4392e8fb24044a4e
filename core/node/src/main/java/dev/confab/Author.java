package dev.confab;

import dev.confab.access.Credential;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import dev.confab.internal.frontend.AuthorAccess;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.node.Node;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.StrandedData;
import dev.confab.internal.voters.VoterChangeRequest;
import dev.confab.internal.write.Outcomes;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Limit;
import dev.confab.model.Outcome;
import dev.confab.model.Pending;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Somebody on whose behalf a node writes: its commits name them, and beside them the node. A name is not checked: the application says so.
 * A {@link Credential} is verified by the leader, and then only the grants of its user and groups count. Immutable.
 */
public final class Author {

    static {
        AuthorAccess.AUTHOR.register(new AuthorAccess() {
            @Override
            public Author forCall(Author author, String reason, @Nullable Duration deadline, Rights rights) {
                WriteContext context = author.context.because(reason).forCall(rights.usesKeys(), rights.mayRead());
                return new Author(deadline == null ? context : context.within(deadline));
            }

            @Override
            public Author forced(Author author, Force force) {
                return new Author(author.context.forced(force));
            }

            @Override
            public Author forUndo(Author author) {
                return new Author(author.context.unchecked());
            }

            @Override
            public void arrange(Transaction transaction, String namespace, List<String> keys) {
                transaction.arrange(namespace, keys);
            }

            @Override
            public void add(Transaction transaction, List<Operation> operations) {
                transaction.operations.addAll(operations);
            }

            @Override
            public void ifSameRollout(Transaction transaction, String namespace, long revision) {
                transaction.ifSameRollout(namespace, revision);
            }

            @Override
            public void ifSameRollouts(Rollback rollback) {
                rollback.ifSameRollouts();
            }

            @Override
            public void ifAlsoUnchanged(Rollback rollback, String namespace) {
                rollback.ifAlsoUnchanged(namespace);
            }

            @Override
            public void markAsFromPlan(Rollout rollout) {
                rollout.markAsFromPlan();
            }

            @Override
            public DryRun dryRun(Author author, Command.Assign command) {
                return author.context.dryRun(command);
            }

            @Override
            public CompletableFuture<Outcome> write(Author author, Command.Assign command) {
                return author.context.commit(command);
            }
        });
    }

    private final WriteContext context;

    Author(WriteContext context) {
        this.context = context;
    }

    /** As it was given; by default the node's name. While grants are {@linkplain Access#enforce enforced}, commits add who was proven. */
    public String name() {
        return context.author();
    }

    /** Returns an author of that name, with the same credential. */
    public Author as(String name) {
        return new Author(context.as(NameRules.requireText(name, "an author")));
    }

    /**
     * Returns an author who makes a write although it breaks a list, a flag or the like; see {@link BreakingWriteException}. The commit's reason says so.
     * Its imports also undo a rollback or {@code flag off}, so prefer {@link #force(String, String...)}.
     */
    public Author force() {
        return new Author(context.forced(Force.ALL));
    }

    /**
     * As {@link #force()}, but only for the refusals with those {@linkplain dev.confab.model.Finding#code codes}.
     *
     * @throws IllegalArgumentException if one is no code
     */
    public Author force(String code, String... more) {
        return new Author(context.forced(Force.of(code, more)));
    }

    /** As {@link Confab#map}, writing for this author. */
    public ConfigMap map(String namespace) {
        return ConfigMap.of(context, namespace);
    }

    /** As {@link Confab#transaction}, for this author. */
    public Transaction transaction() {
        return new Transaction(context.onNode());
    }

    /** As {@link Confab#rollback}, for this author. */
    public Rollback rollback() {
        return new Rollback(context.onNode());
    }

    /** As {@link Confab#rollout()}, for this author. */
    public Rollout rollout() {
        return new Rollout(context.onNode());
    }

    /** As {@link Confab#rollout(String)}, for this author. */
    public RolloutControl rollout(String id) {
        return new RolloutControl(context.onNode(), id);
    }

    /** As {@link Confab#schema}, for this author. */
    public ConfigSchema schema(String namespace) {
        return ConfigSchema.of(context, namespace);
    }

    /** As {@link Confab#cancel}, for this author. */
    public CompletableFuture<Outcome> cancel(Pending pending) {
        return transaction().cancel(pending).commit();
    }

    /** As {@link Confab#access}, for this author. */
    public Access access() {
        return new Access(context.onNode());
    }

    /** As {@link Confab#sealing}, for this author. */
    public Sealing sealing(String prefix) {
        return new Sealing(context.onNode(), prefix);
    }

    /** As {@link Confab#promote}, for this author. */
    public CompletableFuture<Void> promote(String node) {
        return ask(VoterChangeRequest.Kind.PROMOTE, node);
    }

    /** As {@link Confab#demote}, for this author. */
    public CompletableFuture<Void> demote(String node) {
        return ask(VoterChangeRequest.Kind.DEMOTE, node);
    }

    /** As {@link Confab#transferLeadership}, for this author. */
    public CompletableFuture<Void> transferLeadership(String node) {
        return ask(VoterChangeRequest.Kind.LEAD, node);
    }

    /** As {@link Confab#upgradeRules}, for this author. */
    public CompletableFuture<Void> upgradeRules() {
        return context.answer(by -> context.node().voterAdmin().upgradeRules(by, context.deadline()));
    }

    /** As {@link Confab#changeLimit}, for this author. */
    public CompletableFuture<Outcome> changeLimit(Limit limit, long max) {
        Command change = new Command.ChangeLimits(new TreeMap<>(Map.of(limit, max)));
        return context.node().calls().answer(() -> context.write(change), outcome -> withStrandedData(outcome, limit));
    }

    private Outcome withStrandedData(Outcome outcome, Limit limit) {
        Node node = context.node();
        List<String> nodes = Stream.concat(
                        Stream.of(node.cluster().self()),
                        node.cluster().peers().stream().map(MemberView::member))
                .filter(member -> !member.state().isGone())
                .map(member -> member.id().name())
                .toList();
        return Outcomes.warned(
                outcome, Code.LOWERED_LIMIT, new StrandedData(node.replica().state(), limit).warnings(nodes));
    }

    private CompletableFuture<Void> ask(VoterChangeRequest.Kind kind, String node) {
        return context.answer(by ->
                context.node().voterAdmin().ask(new VoterChangeRequest(kind, PeerId.of(node)), by, context.deadline()));
    }

    @Override
    public String toString() {
        return name();
    }
}
