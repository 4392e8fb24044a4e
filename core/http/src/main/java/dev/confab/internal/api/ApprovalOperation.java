package dev.confab.internal.api;

import dev.confab.access.Right;
import dev.confab.internal.api.ProposedChanges.Mode;
import dev.confab.internal.api.message.WriteMessages.ChangeBody;
import dev.confab.internal.api.message.WriteMessages.ConditionBody;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.TransactionBody;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.state.NameRules;
import dev.confab.model.Finding;
import dev.confab.model.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes a proposal with the node's certificate once a second person approves it. Used once.
 *
 * <p>The approver's token first removes the proposal, which only one of several approvers can do. So it is written at most once, and the
 * removal proves who approved. The write overrules only the refusals whose codes the proposal asks for.
 */
final class ApprovalOperation {
    /** Begins the reason of the removal. The console's {@code views/proposal-end.js} recognizes it. */
    private static final String APPROVED = "Approved for the node to write";

    /** A forced write appends this to its reason. */
    private static final int FORCED_MARK_BYTES = " (forced)".length();

    private final Call call;
    private final Proposal proposal;
    private final ProposedChanges content;
    private final ApproverCaller writer;

    private ApprovalOperation(Call call, Proposal proposal, JwtCaller approver) {
        this.call = call;
        this.proposal = proposal;
        this.content = proposal.content();
        this.writer = new ApproverCaller(approver, call.node(), content.targets());
    }

    static Record approve(Call call) {
        Query query = call.query();
        if (!query.force().isNone() || query.find("as").isPresent()) {
            throw new IllegalArgumentException(
                    "an approval takes neither force nor as, since the proposer has not agreed to them; the proposal itself can ask for codes");
        }
        String prefix = Call.namespace(query.part("namespace"));
        if (call.approvals().prefixes().isEmpty()) {
            throw Approvals.notServed(prefix);
        }
        // Taken before the checks, so that the conditions cover all that they have not seen.
        String base = call.position(Conditions.of(call)
                        .revision()
                        .orElseGet(() -> call.state().revision()))
                .toString();
        Proposal proposal =
                Proposal.read(call, prefix, query.require("id"), Query.number("revision", query.require("revision")));
        JwtCaller approver =
                call.approvals().requireApprover(call, proposal.content().targets());
        proposal.requireOtherPerson(approver.holder().caller());
        proposal.requireUnwritten(call);
        proposal.requireFresh(call);
        return new ApprovalOperation(call, proposal, approver).run(base);
    }

    private Record run(String base) {
        Optional<Problem> denial = call.denial(Right.WRITE, proposal.expiry().namespace());
        if (denial.isPresent()) {
            throw denial.get();
        }
        requirePossibleTiming();
        DryRunView tried = dryRun(base);
        if (call.query().is("dryRun")) {
            return tried;
        } else if (!tried.accepted()) {
            throw Problem.read(tried.denial().or(tried::refusal).orElseThrow());
        }
        removeProposal(base);
        proposal.requireUnwritten(call); // a writer may have approved meanwhile, and cannot from now on
        try {
            return write(base);
        } catch (RuntimeException e) {
            Problem problem = Problem.of(e);
            if (problem.type() == Problem.Type.INTERNAL || problem.type() == Problem.Type.OUTCOME_UNKNOWN) {
                throw e;
            }
            throw problem.withAdvice("The proposal is closed, but no value was written; propose it again");
        }
    }

    private void requirePossibleTiming() {
        if (mode() == Mode.SCHEDULED
                && !Query.time("its time", content.timing().at())
                        .isAfter(call.node().permissions().now())) {
            throw Proposal.refused("its time has passed");
        }
        if (mode() != Mode.NOW
                && !content.orders().isEmpty()
                && !tryOut(content.onlyOrders(List.of())).differences().stream().allMatch(one -> one.isEmpty())) {
            throw Proposal.refused("it moves keys, which can only take effect now and for good");
        }
    }

    /** A schedule is shown by what it would do now. */
    private DryRunView dryRun(String base) {
        DryRunView now = tryOut(content.immediate(unchangedSince(base)));
        if (!now.accepted() || !isLater()) {
            return now;
        }
        DryRunView later = (DryRunView) writeValues(true, base);
        return mode() == Mode.SCHEDULED && later.accepted() ? withOverruled(now, later) : later;
    }

    /** The approver must also see what is overruled only at the time of the schedule. */
    private DryRunView withOverruled(DryRunView now, DryRunView later) {
        List<Finding> findings = Stream.concat(
                        now.findings().stream(), later.findings().stream().filter(content.force()::covers))
                .distinct()
                .toList();
        return new DryRunView(
                now.accepted(),
                now.revision(),
                now.position(),
                now.differences(),
                now.refusal(),
                now.denial(),
                now.mayBeDenied(),
                now.plan(),
                now.endedTemporaryValues(),
                now.abortedRollouts(),
                now.openRollouts(),
                now.breaches(),
                findings.stream().map(Finding::message).toList(),
                findings);
    }

    private void removeProposal(String base) {
        String home = proposal.expiry().namespace();
        String key = proposal.expiry().key();
        List<ConditionBody> conditions = new ArrayList<>(unchangedSince(base));
        conditions.add(ConditionBody.ofVersion(home, key, proposal.expiry().version()));
        var removal = new TransactionBody(
                conditions, List.of(ChangeBody.of(home, key, null, null)), false, Optional.empty(), Optional.empty());
        String reason =
                APPROVED + call.query().find("because").map(why -> ". " + why).orElse("");
        call.time().forWrite(call.request().client().gone().isDone()); // the last moment to give up
        call.nested(call.caller(), Map.of("because", reason), Map.of(), own -> Transactions.commit(own, removal));
    }

    /** The places of new keys cannot be scheduled or rolled out, but can be stored before the keys exist. */
    private Record write(String base) {
        if (!isLater() || content.orders().isEmpty()) {
            return writeValues(false, base);
        }
        String reason = "Places for the new keys that were proposed in revision "
                + proposal.expiry().revision();
        WriteView placed = (WriteView) call.nested(
                writer,
                Map.of("because", reason),
                Map.of(),
                lent -> Transactions.commit(lent, content.onlyOrders(unchangedSince(base))));
        return writeValues(false, placed.position());
    }

    private Record writeValues(boolean isDryRun, String base) {
        if (mode() == Mode.ROLLOUT) {
            return asNode(isDryRun, Map.of("if-match", base), lent -> RolloutOperations.start(lent, content.rollout()));
        }
        List<ConditionBody> conditions = unchangedSince(base);
        TransactionBody body = mode() == Mode.SCHEDULED ? content.scheduled(conditions) : content.immediate(conditions);
        return asNode(isDryRun, Map.of(), lent -> Transactions.commit(lent, body));
    }

    private DryRunView tryOut(TransactionBody body) {
        return (DryRunView) asNode(true, Map.of(), lent -> Transactions.commit(lent, body));
    }

    private Record asNode(boolean isDryRun, Map<String, String> headers, Function<Call, Record> operation) {
        long bytesMax = call.state().settings().limits().max(Limit.REASON_BYTES);
        String reason = NameRules.cutToBytes(
                proposal.reason(), content.force().isNone() ? bytesMax : bytesMax - FORCED_MARK_BYTES);
        Map<String, String> parameters = Map.of(
                "because",
                reason,
                "dryRun",
                String.valueOf(isDryRun),
                "force",
                content.force().text());
        return call.nested(writer, parameters, headers, operation);
    }

    private List<ConditionBody> unchangedSince(String position) {
        return content.targets().stream()
                .map(target ->
                        new ConditionBody(target, Optional.empty(), Optional.empty(), Optional.of(position), true))
                .toList();
    }

    private boolean isLater() {
        return mode() == Mode.SCHEDULED || mode() == Mode.ROLLOUT;
    }

    private Mode mode() {
        return content.timing().mode();
    }
}
