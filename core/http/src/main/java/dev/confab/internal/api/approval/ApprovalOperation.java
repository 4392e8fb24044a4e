package dev.confab.internal.api.approval;

import dev.confab.internal.api.Call;
import dev.confab.internal.api.Conditions;
import dev.confab.internal.api.approval.ProposalReasons.Decision;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.Log;
import dev.confab.model.Limit;
import java.util.Optional;
import java.util.UUID;

/**
 * Approves a proposal: claims it, writes it, and then removes it. So after any failure it is written or still open. Used once.
 *
 * <p>It is written at most once. A schedule or rollout changes no value, so conditions on the targets would let two approvers through.
 * Each approval therefore first changes the claim, then looks for an earlier write, and writes only if the claim's namespace is still
 * unchanged. An earlier attempt is either found or fails its condition, and an abandoned one blocks nobody.
 */
public final class ApprovalOperation {
    /** How often the write is tried while others change its namespaces or their proposals. */
    static final int ATTEMPTS_MAX = 20;

    private static final Log log = Log.of(ApprovalOperation.class);

    private final Call call;
    private final ApprovedWrite write;
    private final ProposalCommits commits;
    private final String claim = UUID.randomUUID().toString();

    /** The revision of the approver's preview. */
    private final long seen;

    private ApprovalOperation(Call call, Proposal proposal, ApprovedWrite write, long seen) {
        this.call = call;
        this.write = write;
        this.commits = new ProposalCommits(call, proposal);
        this.seen = seen;
    }

    public static Record approve(Call call) {
        if (call.query().find("as").isPresent()) {
            throw new IllegalArgumentException("an approval is made under the approver's own name, so it takes no as");
        }
        long seen = Conditions.of(call).revision().orElseGet(() -> call.state().revision());
        Proposal proposal = Proposal.listed(call);
        ProposedChanges content = ProposalJudge.judge(call, proposal).requireUndecided();
        return new ApprovalOperation(call, proposal, ApprovedWrite.of(call, proposal, content), seen).run();
    }

    private Record run() {
        DryRunView tried = write.dryRun();
        if (call.query().is("dryRun")) {
            return tried;
        } else if (!tried.accepted()) {
            throw Problem.read(tried.denial().or(tried::refusal).orElseThrow());
        }
        requireAsPreviewed();
        call.time().forWrite(call.request().client().gone().isDone()); // the last moment to give up
        commits.replaceClaim(claim);
        Record written = writeWithRetries();
        if (written instanceof WriteView view && !view.outcome().equals("committed")) {
            throw new Problem(Problem.Type.REFUSED, "nothing was written: the values are like this already");
        }
        return removeProposal(written);
    }

    /** Only a conflict is retried, since it proves that nothing was written. */
    private Record writeWithRetries() {
        boolean isPlaced = !write.needsPlacesFirst();
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            String base = judgeAgain();
            try {
                if (isPlaced) {
                    return write.commit(base);
                }
                write.commitPlaces(base);
                isPlaced = true;
            } catch (Problem e) {
                if (e.type() != Problem.Type.CONFLICT && e.type() != Problem.Type.PRECONDITION_FAILED) {
                    throw e;
                }
            }
            call.sync();
        }
        throw new Problem(
                Problem.Type.CONFLICT,
                "its namespaces keep changing, so nothing was written; the proposal is still open, so try again");
    }

    /** Returns the position up to which the checks have seen everything. The claim is not renewed, or two approvers would stop each other. */
    private String judgeAgain() {
        String base = call.position().toString();
        ProposalJudge.judge(call, Proposal.listed(call)).requireUndecided();
        if (!commits.claim().equals(Optional.of(claim))) {
            throw ProposalCommits.decidedByOther();
        }
        requireAsPreviewed();
        return base;
    }

    /** The write must abort no rollout, and overrule no refusal, that the approver has not seen. */
    private void requireAsPreviewed() {
        State state = call.state();
        for (String target : write.targets()) {
            if (state.namespace(SystemNamespaces.candidates(target)).revision() > seen
                    || state.namespace(SystemNamespaces.schema(target)).revision() > seen
                    || (write.isForced() && state.namespace(target).revision() > seen)) {
                throw new Problem(
                        Problem.Type.CONFLICT,
                        "the values, schema or rollouts of " + target
                                + " have changed since the preview, so nothing was written; review it again");
            }
        }
    }

    /** The write is done, so a failure here must not look like its failure. */
    private Record removeProposal(Record written) {
        long bytesMax = call.state().settings().limits().max(Limit.REASON_BYTES);
        try {
            commits.remove(NameRules.cutToBytes(Decision.APPROVED.reason(write.remark()), bytesMax));
            return written;
        } catch (RuntimeException e) {
            log.debug("an approved proposal could not be removed", e);
            return written instanceof WriteView view
                    ? view.withWarning("it is saved, but if its proposal is still listed, take that off the list")
                    : written;
        }
    }
}
