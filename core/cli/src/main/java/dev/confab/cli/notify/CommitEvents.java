package dev.confab.cli.notify;

import dev.confab.history.AuditChange;
import dev.confab.internal.api.message.HistoryMessages;
import dev.confab.internal.api.message.HistoryMessages.AuditedCommit;
import dev.confab.internal.api.message.ProposalKeys;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import dev.confab.internal.state.seal.Prefixes;
import dev.confab.internal.text.NameList;
import dev.confab.rollout.RolloutPhase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns a commit into events, which say who did what and why, with keys but without values. Used once. */
final class CommitEvents {

    /** In the JSON of an event. */
    static final int KEYS_MAX = 100;

    private final AuditedCommit commit;
    private final Scope scope;
    private final Position position;
    private final List<AuditChange> known;
    private final List<Event> events = new ArrayList<>();

    private CommitEvents(AuditedCommit commit, Scope scope, Position position) {
        this.commit = commit;
        this.scope = scope;
        this.position = position;
        this.known = new ArrayList<>(commit.changes());
    }

    /** The position is that of the commit. The function gives the candidates of a rollout. */
    static List<Event> of(
            AuditedCommit commit, Function<String, List<AuditChange>> candidates, Scope scope, Position position) {
        CommitEvents all = new CommitEvents(commit, scope, position);
        all.addRollouts();
        commit.changes().stream()
                .filter(HistoryMessages::isPause)
                .forEach(pause -> all.addPause(pause.key(), candidates.apply(pause.key())));
        all.addChange();
        all.addDroppedSchedule();
        commit.changes().forEach(all::addProposal);
        return all.events;
    }

    /** The commit of a pause names no namespace, key or value, so the candidates count as its changes. */
    private void addPause(String id, List<AuditChange> candidates) {
        known.addAll(candidates);
        List<AuditChange> own = inScope("candidate");
        if (!own.isEmpty()) {
            String sentence = "rollout " + id + " was paused in " + listed(own, AuditChange::namespace);
            add(Event.Type.ROLLOUT_PAUSED, id, sentence, keys(own).with("rollout", id));
        }
    }

    /** Names nobody: the author of an automatic end is whoever started the rollout. The reason names one who ended it by hand. */
    private void addRollouts() {
        List<AuditChange> candidates = inScope("candidate").stream()
                .filter(change -> change.after().isEmpty())
                .toList();
        if (candidates.isEmpty()) {
            return;
        }
        String where = " in " + listed(candidates, AuditChange::namespace);
        for (AuditChange change : endsInScope()) {
            boolean isAborted = leadsTo(RolloutPhase.ABORTED, change);
            add(
                    isAborted ? Event.Type.ROLLOUT_ABORTED : Event.Type.ROLLOUT_PROMOTED,
                    change.key(),
                    "rollout " + change.key() + (isAborted ? " was aborted" : " was promoted") + where,
                    keys(candidates).with("rollout", change.key()));
        }
        if (events.isEmpty()) {
            add(Event.Type.ROLLOUT_ENDED, "", "a rollout ended" + where, keys(candidates));
        }
    }

    /** A write may also abort rollouts of other prefixes that the token reads. An abort leaves a note in each of the rollout's namespaces. */
    private List<AuditChange> endsInScope() {
        List<AuditChange> ends = commit.changes().stream()
                .filter(change -> leadsTo(RolloutPhase.ABORTED, change) || leadsTo(RolloutPhase.PROMOTED, change))
                .toList();
        boolean hasOtherCandidates = commit.changes().stream()
                .anyMatch(change -> change.what().equals("candidate") && !scope.covers(change.namespace()));
        if (ends.size() == 1 || !hasOtherCandidates) {
            return ends;
        }
        List<String> noted =
                inScope("rollout-note").stream().map(AuditChange::key).toList();
        return ends.stream().filter(end -> noted.contains(end.key())).toList();
    }

    private static boolean leadsTo(RolloutPhase phase, AuditChange change) {
        return change.what().equals("rollout") && change.after().orElse("").startsWith(phase.toString());
    }

    private void addChange() {
        List<AuditChange> changes = Stream.concat(inScope("value").stream(), inScope("order").stream())
                .toList();
        if (!changes.isEmpty()) {
            boolean isRollback = !inScope("rollback").isEmpty();
            String what = listed(changes, change -> (isRollback ? "rolled back" : action(change)) + place(change));
            add(
                    Event.Type.CHANGE,
                    "",
                    commit.author() + " " + what,
                    keys(changes).with("rollback", isRollback ? true : null));
        }
    }

    private void addDroppedSchedule() {
        List<AuditChange> dropped = inScope("dropped");
        if (!dropped.isEmpty()) {
            String names = listed(dropped, change -> change.key() + " in " + change.namespace());
            add(
                    Event.Type.SCHEDULE_DROPPED,
                    "",
                    "the change that " + commit.author() + " scheduled for " + names + " was dropped",
                    keys(dropped));
        }
    }

    /** The key of a claim is only a step of an approval. */
    private void addProposal(AuditChange change) {
        if (change.what().equals("value")
                && Prefixes.covers(scope.proposals(), change.namespace())
                && ProposalKeys.matches(change.key())
                && change.key().endsWith("-secret")
                && change.before().isPresent() != change.after().isPresent()) {
            String id = change.key().split("-", -1)[1];
            String target = change.namespace().substring(scope.proposalsRoot().length() + 1);
            boolean isOpened = change.after().isPresent();
            add(
                    isOpened ? Event.Type.PROPOSAL_OPENED : Event.Type.PROPOSAL_CLOSED,
                    target + " " + id,
                    commit.author() + (isOpened ? " opened" : " closed") + " proposal " + id + " for " + target,
                    Json.object("proposal", id, "namespace", target));
        }
    }

    private List<AuditChange> inScope(String what) {
        return known.stream()
                .filter(change -> change.what().equals(what) && scope.covers(change.namespace()))
                .filter(change -> !ProposalKeys.matches(change.key())
                        || !Prefixes.covers(scope.proposalsRoot(), change.namespace()))
                .sorted(Comparator.comparing(AuditChange::namespace).thenComparing(AuditChange::key))
                .toList();
    }

    private void add(Event.Type type, String subject, String sentence, Map<String, Object> details) {
        String reason = Reasons.of(commit, known);
        events.add(new Event(
                type,
                position,
                subject,
                "Revision " + commit.revision() + ": " + sentence + (reason.isEmpty() ? "" : " (" + reason + ")"),
                Json.object("time", commit.time(), "author", commit.author(), "reason", reason)
                        .withAll(details)));
    }

    private static Members keys(List<AuditChange> changes) {
        return Json.object(
                "keys",
                changes.stream().limit(KEYS_MAX).map(CommitEvents::key).toList(),
                "moreKeys",
                changes.size() > KEYS_MAX ? changes.size() - KEYS_MAX : null);
    }

    private static Map<String, Object> key(AuditChange change) {
        return Json.object("namespace", change.namespace())
                .with("key", change.key().isEmpty() ? null : change.key())
                .with("action", change.what().matches("value|order") ? action(change) : null);
    }

    private static String place(AuditChange change) {
        return (change.key().isEmpty() ? " " : " " + change.key() + " in ") + change.namespace();
    }

    private static String action(AuditChange change) {
        if (change.what().equals("order")) {
            return "reordered";
        }
        return change.after().isPresent() ? "set" : "removed";
    }

    private static String listed(List<AuditChange> changes, Function<AuditChange, String> text) {
        return NameList.of(changes.stream().map(text).distinct().toList());
    }
}
