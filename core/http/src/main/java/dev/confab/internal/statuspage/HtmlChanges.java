package dev.confab.internal.statuspage;

import dev.confab.internal.statuspage.StatusReport.Change;
import dev.confab.internal.statuspage.StatusReport.KeyChange;
import dev.confab.internal.statuspage.StatusReport.PendingChange;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Writes what changed last and what will, each with the command that undoes or cancels it. Confined to one thread. */
record HtmlChanges(Html html, StatusReport report) {

    void addLast() {
        html.add("<section id=\"changes\"><h2>Last changes</h2>");
        if (report.historyNote() != null) {
            html.add("<p class=\"quiet\">{}</p>", report.historyNote());
        } else if (report.changes().isEmpty()) {
            html.add("<p class=\"quiet\">Nothing was changed yet.</p>");
        } else {
            html.add("<ol>");
            report.changes().forEach(this::addChange);
            html.add("</ol><p class=\"quiet\">Older ones: <code>confab history</code></p>");
        }
        html.add("</section>");
    }

    private void addChange(Change change) {
        String through = change.node().equals(change.author()) ? "" : " · through " + change.node();
        html.add("<li id=\"change-{}-{}\">", change.revision(), change.time().toEpochMilli());
        html.add("<p><b>{}</b> {} <span class=\"quiet\">", change.author(), change.reason());
        addTime(change.time());
        html.add("· revision {}{}</span></p>", change.revision(), through);
        if (change.refusal() != null) {
            html.add("<p class=\"bad\">Refused: {}</p>", change.refusal());
        }
        addKeys(change.keys(), change.keyCount());
        change.undo().forEach(command -> html.add("<p class=\"undo\">Undo: <code>{}</code></p>", command));
        if (change.undoNote() != null) {
            html.add("<p class=\"undo bad\">{}</p>", change.undoNote());
        }
        html.add("</li>");
    }

    void addRollouts() {
        if (!report.rollouts().isEmpty()) {
            html.add("<section id=\"rollouts\"><h2>Rollouts</h2><ol>");
            report.rollouts().forEach(this::addRollout);
            html.add("</ol></section>");
        }
    }

    private void addRollout(StatusReport.RolloutView rollout) {
        html.add("<li><p><b>{} {}</b> to {}", rollout.id(), rollout.progress(), rollout.audience());
        html.add("<span class=\"quiet\">{} {}</span></p><p>{}</p>", rollout.author(), rollout.reason(), rollout.note());
        if (rollout.abort() != null) {
            addKeys(rollout.keys(), rollout.keyCount());
            html.add(
                    "<p>Nodes ({}): {} <span class=\"quiet\">· {}</span></p>",
                    rollout.nodeCount(),
                    String.join(", ", rollout.nodes()),
                    rollout.here());
            html.add("<p class=\"undo\">Abort: <code>{}</code></p>", rollout.abort());
        }
        html.add("</li>");
    }

    private void addKeys(List<KeyChange> first, int count) {
        html.add("<ul class=\"keys\">");
        first.forEach(this::addKey);
        int more = count - first.size();
        html.add(more > 0 ? "<li class=\"quiet\">and " + more + " more</li></ul>" : "</ul>");
    }

    private void addKey(KeyChange key) {
        String what = key.what().equals("value") ? "" : key.what() + " ";
        html.add("<li>{}<span class=\"quiet\">{}</span> <b>{}</b> ", what, key.namespace(), key.key());
        if (key.before() != null) {
            html.add("<del>{}</del> ", key.before());
        }
        if (key.after() != null) {
            html.add("<ins>{}</ins></li>", key.after());
        } else {
            html.add("<i>{}</i></li>", key.step());
        }
    }

    void addPending() {
        if (report.pendingCount() == 0) {
            return;
        }
        html.add("<section id=\"pending\"><h2>Pending changes</h2><ul>");
        report.pending().forEach(this::addPending);
        int more = report.pendingCount() - report.pending().size();
        html.add(more > 0 ? "<li>and " + more + " more: <code>confab pending</code></li></ul>" : "</ul>");
        html.add("</section>");
    }

    private void addPending(PendingChange pending) {
        html.add("<li><p>");
        addTime(pending.due());
        html.add("<b>{}</b> ", String.join(", ", pending.changes()));
        html.add("<span class=\"quiet\">{} {}</span></p>", pending.author(), pending.reason());
        html.add("<p class=\"undo\">Cancel: <code>{}</code></p></li>", pending.cancel());
    }

    private void addTime(Instant time) {
        Instant seconds = time.truncatedTo(ChronoUnit.SECONDS);
        String ago = Times.ago(Duration.between(time, report.time()));
        html.add("<time datetime=\"{}\" title=\"{}\">{}</time> ", seconds, seconds, ago);
    }
}
