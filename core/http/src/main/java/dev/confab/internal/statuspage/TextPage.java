package dev.confab.internal.statuspage;

import dev.confab.internal.statuspage.StatusReport.Change;
import dev.confab.internal.statuspage.StatusReport.KeyChange;
import dev.confab.internal.statuspage.StatusReport.NamespaceKeys;
import dev.confab.internal.statuspage.StatusReport.RevisionShare;
import dev.confab.internal.text.Escapes;
import java.time.Duration;
import java.util.List;

/** Writes a report for terminals. Confined to one thread. */
record TextPage(StringBuilder out, StatusReport report) {

    private static final int BAR_CHARS = 30;

    static String write(StatusReport report, PageQuery query) {
        TextPage page = new TextPage(new StringBuilder(4_096), report);
        page.line(report.self().node() + " in cluster " + report.self().cluster() + ": " + Summary.of(report));
        page.addProblems();
        page.addRestarts();
        page.addRollouts();
        page.addChanges();
        page.addFleet();
        page.addPending();
        page.addSealed();
        page.addConfiguration(query);
        return page.out.toString();
    }

    private void addProblems() {
        title(report.problems().isEmpty() ? "NO PROBLEMS" : "PROBLEMS");
        report.problems().forEach(problem -> line("  " + problem.what() + " " + problem.whatToDo()));
    }

    private void addRestarts() {
        if (report.restartCount() > 0) {
            title("NEEDS A RESTART: " + report.restartCount());
            report.restarts().forEach(one -> line("  " + one.namespace() + " " + one.key() + " for " + one.bean()));
        }
    }

    private void addChanges() {
        title("LAST CHANGES");
        if (report.historyNote() != null) {
            line("  " + report.historyNote());
        }
        report.changes().forEach(this::addChange);
    }

    private void addChange(Change change) {
        String why = change.reason().isEmpty() ? "" : ": " + change.reason();
        line("  " + change.revision() + "  " + Times.ago(Duration.between(change.time(), report.time())) + "  "
                + change.author() + why);
        if (change.refusal() != null) {
            line("    refused: " + change.refusal());
        }
        addKeys(change.keys(), change.keyCount());
        change.undo().forEach(command -> line("    undo: " + command));
        if (change.undoNote() != null) {
            line("    " + change.undoNote());
        }
    }

    private void addRollouts() {
        if (!report.rollouts().isEmpty()) {
            title("ROLLOUTS");
            report.rollouts().forEach(this::addRollout);
        }
    }

    private void addRollout(StatusReport.RolloutView rollout) {
        line("  " + rollout.id() + "  " + rollout.progress() + "  to " + rollout.audience() + "  " + rollout.author()
                + (rollout.reason().isEmpty() ? "" : ": " + rollout.reason()));
        if (!rollout.note().isEmpty()) {
            line("    " + rollout.note());
        }
        if (rollout.abort() != null) {
            addKeys(rollout.keys(), rollout.keyCount());
            line("    nodes (" + rollout.nodeCount() + "): " + String.join(", ", rollout.nodes()));
            line("    " + rollout.here());
            line("    abort: " + rollout.abort());
        }
    }

    private void addKeys(List<KeyChange> first, int count) {
        first.forEach(key -> line("    " + sentence(key)));
        if (count > first.size()) {
            line("    and " + (count - first.size()) + " more");
        }
    }

    private static String sentence(KeyChange key) {
        String where = (key.what().equals("value") ? "" : key.what() + " ") + key.namespace() + " " + key.key() + " ";
        String before = key.before() == null ? "" : key.before() + " -> ";
        return where + (key.after() == null ? key.step() : before + key.after());
    }

    private void addFleet() {
        title("WHO HAS WHICH REVISION");
        for (RevisionShare share : report.fleet().revisions()) {
            int length = Math.max(1, BAR_CHARS * share.count() / report.fleet().answering());
            line("  " + (share.revision() == null ? "older or unknown" : share.revision()) + "  " + "#".repeat(length)
                    + " " + share.count() + ": " + String.join(", ", share.nodes()));
        }
        if (report.fleet().heardMillisAgo() != null) {
            line("  what others reported is up to "
                    + Times.length(Duration.ofMillis(report.fleet().heardMillisAgo())) + " old");
        }
        report.fleet()
                .silent()
                .forEach(silent -> line("  silent: " + silent.node() + " at " + silent.address() + ", " + silent.state()
                        + ", heard " + Times.heard(silent.heardMillisAgo())));
        report.fleet().rejecting().forEach(node -> line("  does not take a value: " + node));
        title("VOTERS");
        report.voters()
                .forEach(voter -> line("  " + voter.node() + (voter.isLeader() ? " (leader)  " : "  ") + voter.state()
                        + (voter.heardMillisAgo() == null ? "" : ", heard " + Times.heard(voter.heardMillisAgo()))));
    }

    private void addPending() {
        if (report.pendingCount() > 0) {
            title("PENDING CHANGES: " + report.pendingCount());
            report.pending()
                    .forEach(pending -> line("  " + Times.ago(Duration.between(pending.due(), report.time())) + "  "
                            + String.join(", ", pending.changes()) + "  cancel: " + pending.cancel()));
        }
    }

    private void addSealed() {
        StatusReport.Sealed sealed = report.sealed();
        if (sealed != null) {
            title("SEALED PREFIXES: " + sealed.count());
            sealed.prefixes().forEach(one -> line("  " + one.prefix() + "  key " + one.keyId() + "  " + one.keyHere()));
        }
    }

    private void addConfiguration(PageQuery query) {
        title("NAMESPACES: " + report.configuration().count());
        if (report.configuration().searchNote() != null) {
            line("  " + report.configuration().searchNote());
        }
        report.configuration().namespaces().forEach(namespace -> addNamespace(namespace, query));
        if (!report.configuration().isLast()) {
            line("  more: " + query.turned(1).link());
        }
    }

    private void addNamespace(NamespaceKeys namespace, PageQuery query) {
        line("  " + namespace.name() + "  keys: " + namespace.size()
                + (namespace.matches() == null ? "" : ", found: " + namespace.matches()));
        namespace.keys().forEach(key -> line("    " + key.key() + (key.value() == null ? "" : " = " + key.value())));
        if (namespace.listed() > namespace.keys().size()) {
            line("    all: " + query.allOf(namespace).link());
        }
    }

    private void title(String title) {
        out.append('\n').append(title).append('\n');
    }

    /** What users wrote must neither begin a new line nor steer the terminal. */
    private void line(String text) {
        out.append(Escapes.line(text)).append('\n');
    }
}
