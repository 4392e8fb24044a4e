package dev.confab.internal.api.approval;

import dev.confab.history.PastCommit;
import dev.confab.internal.api.Call;
import dev.confab.internal.api.Conditions;
import dev.confab.internal.api.NoteTexts;
import dev.confab.internal.api.Transactions;
import dev.confab.internal.api.approval.ProposalReasons.Decision;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.ProposalMessages.ApprovalView;
import dev.confab.internal.api.message.ProposalMessages.ContentView;
import dev.confab.internal.api.message.ProposalMessages.EndView;
import dev.confab.internal.api.message.ProposalMessages.ProposalBody;
import dev.confab.internal.api.message.ProposalMessages.ProposalView;
import dev.confab.internal.api.message.ProposalMessages.ProposedChange;
import dev.confab.internal.api.message.WriteMessages.ChangeBody;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.TransactionBody;
import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import dev.confab.internal.state.seal.Seals;
import dev.confab.internal.text.SecretNames;
import dev.confab.model.BreakingWriteException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stores, reads and closes proposals. {@link ApprovalOperation} approves them. */
public final class ProposalOperations {
    private static final Duration LIFETIME = Duration.ofDays(7);

    private ProposalOperations() {}

    /** The route has synced, so this node knows of a new seal. */
    public static Record propose(Call call) {
        ProposalName name = ProposalName.of(call);
        ProposalBody body = call.body(ProposalBody.class);
        // Its key is named like a secret, so the check for placeholders would refuse to store it.
        String text = body.text().replace("${", "\\u0024{");
        ProposedChanges content = ProposedChanges.parse(text, name.prefix());
        for (String target : content.targets()) {
            Optional<String> why = ProposalJudge.whyExcluded(call, target);
            if (why.isPresent()) {
                throw new Problem(Problem.Type.REFUSED, why.get());
            }
        }
        if (call.state().seals().covers(name.home())) {
            throw new Problem(Problem.Type.REFUSED, ProposalJudge.sealed(name.home()));
        }
        refusePlaintext(call, content);
        List<ChangeBody> changes = List.of(ChangeBody.of(name.home(), name.key(), text, LIFETIME));
        return Transactions.commit(
                call, new TransactionBody(body.conditions(), changes, false, Optional.empty(), Optional.empty()));
    }

    /** Other refusals can wait for the approval, but by then the history has the secret. A dry run needs {@code READ}. */
    private static void refusePlaintext(Call call, ProposedChanges content) {
        List<ChangeBody> changes = content.changes().stream()
                .filter(one -> call.mayRead(one.namespace()))
                .toList();
        if (changes.isEmpty() || content.force().and(call.query().force()).covers(Code.PLAINTEXT)) {
            return;
        }
        var body = new TransactionBody(List.of(), changes, false, Optional.empty(), Optional.empty());
        var tried = (DryRunView) call.nested(
                call.caller(), Map.of("dryRun", "true"), Map.of(), inner -> Transactions.commit(inner, body));
        tried.refusal().map(Problem::read).ifPresent(refusal -> {
            if (refusal.findings().stream().anyMatch(Force.of(Code.PLAINTEXT)::covers)) {
                throw new BreakingWriteException(refusal.findings());
            } else if (refusal.findings().isEmpty() && changes.stream().anyMatch(one -> mayBeSecret(call, one))) {
                throw refusal; // a rule or a limit has ended the dry run before the checks
            }
        });
    }

    private static boolean mayBeSecret(Call call, ChangeBody change) {
        Seals seals = call.state().seals();
        return change.value().isPresent()
                && !seals.isEmpty()
                && (SecretNames.looksSecret(change.key())
                        || !seals.directlyAbove(change.namespace()).isEmpty());
    }

    /** Only removes keys, which a full quota allows. An approval that is under way either fails, or is found. */
    public static Record close(Call call) {
        if (call.query().find("as").isPresent()) {
            throw new IllegalArgumentException("a proposal is closed under the caller's own name, so this takes no as");
        }
        Conditions.of(call).requireNone();
        Proposal proposal = Proposal.listed(call);
        ProposalCommits commits = new ProposalCommits(call, proposal);
        if (commits.claim().isPresent()) {
            commits.replaceClaim(null);
        }
        Decision decision = proposal.isBy(call.caller()) ? Decision.WITHDRAWN : Decision.REJECTED;
        return commits.removeUnclaimed(
                ProposalJudge.judge(call, proposal).approval().isPresent()
                        ? Decision.APPROVED.reason(Optional.empty())
                        : decision.reason(call.query().find("because")));
    }

    public static Record read(Call call) {
        Proposal proposal = Proposal.find(call, ProposalName.of(call))
                .orElseThrow(() -> new Problem(
                        Problem.Type.NOT_FOUND, "there is no such proposal, or the history no longer has it"));
        ProposalVerdict verdict = ProposalJudge.judge(call, proposal);
        Optional<Set<String>> targets =
                verdict.content().filter(any -> verdict.isUndecided()).map(ProposedChanges::targets);
        Optional<String> cannotApprove = targets.flatMap(all -> Approvers.whyNotApprover(call, proposal, all));
        return new ProposalView(
                proposal.name().prefix(),
                proposal.name().id(),
                proposal.revision(),
                proposal.author(),
                proposal.time(),
                proposal.reason(),
                proposal.isBy(call.caller()),
                verdict.state().name().toLowerCase(Locale.ROOT),
                verdict.obstacle(),
                verdict.content().map(content -> view(call, proposal, content)),
                targets.filter(any -> cannotApprove.isEmpty())
                        .map(all -> Approvers.isWriter(call, all) ? "writer" : "approver"),
                cannotApprove,
                verdict.approval().or(() -> approvalOfEndedSchedule(verdict)),
                verdict.endedSchedule().map(ended -> view(call, ended.commit())),
                proposal.removal().map(removal -> view(call, removal)));
    }

    private static Optional<ApprovalView> approvalOfEndedSchedule(ProposalVerdict verdict) {
        return verdict.endedSchedule()
                .map(ended -> new ApprovalView(
                        ended.event().author(),
                        ended.commit().revision(),
                        Optional.of(ended.event().due()),
                        Optional.empty(),
                        Optional.empty()));
    }

    /** To reveal the proposal's own key reveals all its values, as it does when that key is read. */
    private static ContentView view(Call call, Proposal proposal, ProposedChanges content) {
        boolean isRevealed =
                call.query().find("reveal").equals(Optional.of(proposal.name().key()));
        List<ProposedChange> changes = content.changes().stream()
                .map(one -> new ProposedChange(
                        one.namespace(),
                        one.key(),
                        one.value().map(text -> isRevealed ? text : call.shown(one.namespace(), one.key(), text))))
                .toList();
        return new ContentView(
                List.copyOf(content.targets()),
                changes,
                content.orders(),
                content.timing().view(),
                content.force().isNone()
                        ? List.of()
                        : List.of(content.force().text().split(",", -1)),
                content.rollback());
    }

    private static EndView view(Call call, PastCommit commit) {
        String reason = new NoteTexts(call).reasonOf(commit.revision(), commit.reason());
        return new EndView(commit.revision(), commit.time(), commit.author(), ProposalReasons.withoutMark(reason));
    }
}
