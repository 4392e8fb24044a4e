package dev.confab.internal.statuspage;

import dev.confab.internal.statuspage.StatusReport.Fleet;
import dev.confab.internal.statuspage.StatusReport.RevisionShare;
import dev.confab.internal.statuspage.StatusReport.SilentNode;
import dev.confab.internal.statuspage.StatusReport.Voter;
import java.time.Duration;

/** Writes who has which revision, who is silent, and who votes. Confined to one thread. */
record HtmlFleet(Html html, StatusReport report) {
    void add() {
        Fleet fleet = report.fleet();
        html.add("<section id=\"fleet\"><h2>Who has which revision</h2><table class=\"revisions\">");
        fleet.revisions().forEach(this::addShare);
        html.add("</table>");
        if (fleet.heardMillisAgo() != null) {
            html.add(
                    "<p class=\"quiet\">What others reported is up to {} old.</p>",
                    Times.length(Duration.ofMillis(fleet.heardMillisAgo())));
        }
        if (!fleet.silent().isEmpty()) {
            html.add("<h3>Silent</h3><ul>");
            fleet.silent().forEach(this::addSilent);
            html.add(
                    fleet.silentCount() > fleet.silent().size()
                            ? "<li>and more: <code>confab status --json</code></li></ul>"
                            : "</ul>");
        }
        fleet.rejecting()
                .forEach(node -> html.add("<p><b>{}</b> does not take a value; its own page says which.</p>", node));
        html.add("</section>");
        addVoters();
    }

    private void addShare(RevisionShare share) {
        String names = String.join(", ", share.nodes())
                + (share.count() > share.nodes().size() ? ", …" : "");
        html.add("<tr><th scope=\"row\">{}</th>", share.revision() == null ? "older or unknown" : share.revision())
                .add(
                        "<td class=\"bar\"><svg aria-hidden=\"true\"><rect width=\"{}%\" height=\"100%\"/></svg></td>",
                        100 * share.count() / report.fleet().answering())
                .add(
                        "<td>{}</td><td class=\"quiet\">{}</td></tr>",
                        share.count() == 1 ? "1 node" : share.count() + " nodes",
                        names);
    }

    private void addSilent(SilentNode silent) {
        html.add(
                "<li><b>{}</b> {}, heard {} <span class=\"quiet\">{}</span></li>",
                silent.node(),
                silent.state(),
                Times.heard(silent.heardMillisAgo()),
                silent.address());
    }

    private void addVoters() {
        html.add(
                "<section id=\"voters\"><h2>Voters</h2><table class=\"voters\"><tr><th>Node<th>State<th>Last heard<th>Revision</tr>");
        for (Voter voter : report.voters()) {
            boolean isSelf = voter.node().equals(report.self().node());
            html.add(
                            "<tr class=\"{}\"><th scope=\"row\">{}{}</th>",
                            voter.state(),
                            voter.node(),
                            voter.isLeader() ? " (leader)" : "")
                    .add("<td>{}</td>", voter.state())
                    .add("<td>{}</td>", isSelf ? "this node" : Times.heard(voter.heardMillisAgo()))
                    .add("<td>{}</td></tr>", voter.revision() == null ? "?" : voter.revision());
        }
        html.add("</table></section>");
    }
}
