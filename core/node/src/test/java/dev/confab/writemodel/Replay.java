package dev.confab.writemodel;

import static dev.confab.writemodel.Ending.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.HistoryRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies calls that have ended to the model, in the order of the calls, and compares each with its result and the audit log. Used once. */
final class Replay {

    /** More than a burst makes. */
    private static final int COMMITS_MAX = 100;

    private final Model model;
    private final Confab upToDate;
    private final boolean mayBeInterrupted;
    private final List<AuditEntry> commits = new ArrayList<>();
    private long earlierCallsRevision;

    /** @param upToDate has all commits that the calls will ever lead to */
    Replay(Model model, Confab upToDate, boolean mayBeInterrupted) {
        this.model = model;
        this.upToDate = upToDate;
        this.mayBeInterrupted = mayBeInterrupted;
        this.earlierCallsRevision = model.revision();
        AuditPage page = upToDate.audit(HistoryRange.last(COMMITS_MAX).after(model.revision()));
        assertThat(page.holes()).as("holes in the audit log").isEmpty();
        page.entries().stream().filter(AuditEntry::isCommitted).forEach(commits::add);
    }

    /** @param concurrent another node's puts, whose places among the calls only the revisions tell */
    void check(List<Call> calls, List<Call> concurrent) {
        Deque<Call> others = new ArrayDeque<>(concurrent);
        for (Call call : calls) {
            while (!others.isEmpty() && decidedAt(others.peek()) <= decidedAt(call)) {
                check(others.remove());
            }
            check(call);
            earlierCallsRevision = commitOf(call).map(AuditEntry::revision).orElse(earlierCallsRevision);
        }
        others.forEach(this::check);
        List<String> authors = Stream.concat(calls.stream(), concurrent.stream())
                .map(call -> call.author)
                .toList();
        assertThat(commits)
                .as("commits of no call")
                .filteredOn(commit -> !authors.contains(commit.author()))
                .allMatch(commit -> commit.changes().stream()
                        .allMatch(change -> change.what().equals("pinned-voter")));
    }

    private void check(Call call) {
        Result result = call.result();
        Optional<AuditEntry> commit = commitOf(call);
        assertThat(result.ending()).as("%s", call).isNotEqualTo(Ending.UNEXPECTED);
        assertThat(result.ending().isInterrupted() && !mayBeInterrupted)
                .as("interrupted without a fault: %s", call)
                .isFalse();
        if (result.ending() != Ending.INDETERMINATE) {
            assertThat(commit.isPresent()).as("has a commit: %s", call).isEqualTo(result.ending() == COMMITTED);
        }
        if (commit.isPresent()) {
            checkCommit(call, commit.get());
        } else if (!result.ending().isInterrupted()) {
            apply(call, result.ending(), commit);
        }
    }

    private void checkCommit(Call call, AuditEntry commit) {
        long revision = commit.revision();
        assertThat(revision)
                .as("revision of the commit, which must follow those of earlier calls: %s", call)
                .isGreaterThan(model.revision());
        assertThat(call.result().revision().orElse(revision))
                .as("revision told to %s", call)
                .isEqualTo(revision);
        boolean onlyEndsSteps = !commit.changes().isEmpty()
                && commit.changes().stream().allMatch(change -> change.what().equals("ended-step"));
        model.commit(commit, apply(call, onlyEndsSteps ? Ending.UNCHANGED : COMMITTED, Optional.of(commit)));
        for (Space space : Space.values()) {
            assertThat(upToDate.map(space.namespace()).at(revision).toMap())
                    .as("%s after %s", space, call)
                    .isEqualTo(model.newest(space).texts());
        }
        commit.changes().stream()
                .filter(change -> change.what().equals("label"))
                .forEach(change -> assertThat(change.after().map(Long::valueOf))
                        .as("label after %s", call)
                        .isEqualTo(Optional.ofNullable(
                                model.newest(call.space).labels.get(change.key()))));
    }

    /** Returns the state after the call. The model must end as it did, for one of the revisions that the call may have seen. */
    private Map<Space, Content> apply(Call call, Ending ending, Optional<AuditEntry> commit) {
        Map<Ending, Map<Space, Content>> possible = new EnumMap<>(Ending.class);
        for (long seen = call.seenMin; seen <= call.seenMax; seen++) {
            Map<Space, Content> draft =
                    model.draft(commit.map(AuditEntry::revision).orElse(model.revision() + 1));
            Context context = new Context(model, draft, call.space, seen, earlierCallsRevision, commit);
            possible.put(call.write.effect().apply(context), draft);
        }
        assertThat(possible.keySet()).as("endings in the model of %s", call).contains(ending);
        return possible.get(ending);
    }

    private long decidedAt(Call call) {
        return commitOf(call)
                .map(AuditEntry::revision)
                .orElse(call.result().revision().orElse(0));
    }

    private Optional<AuditEntry> commitOf(Call call) {
        List<AuditEntry> own = commits.stream()
                .filter(commit -> commit.author().equals(call.author))
                .toList();
        assertThat(own).as("commits of %s", call).hasSizeLessThan(2);
        return own.stream().findAny();
    }
}
