package dev.confab.internal.statuspage;

import dev.confab.internal.statuspage.StatusReport.Self;
import dev.confab.internal.usage.ClientCount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** This node and its cluster in one line. */
final class Summary {

    private Summary() {}

    static String of(StatusReport report) {
        Self self = report.self();
        List<String> facts = new ArrayList<>();
        facts.add(self.state());
        facts.add(self.role());
        facts.add("revision " + self.revision());
        facts.add(
                self.viewAgeMillis() == null
                        ? "not confirmed yet"
                        : "confirmed " + Times.ago(Duration.ofMillis(self.viewAgeMillis())));
        if (self.leader() != null && !self.leader().equals(self.node())) {
            facts.add("led by " + self.leader());
        }
        if (self.access() != null) {
            facts.add(self.access() + " grants");
        }
        int all = report.fleet().answering() + report.fleet().silentCount();
        facts.add(all == 1 ? "no other nodes" : report.fleet().answering() + " of " + all + " nodes answer");
        if (report.clients() != null) {
            facts.add(clients(report.clients()));
        }
        if (self.placement() != null) {
            facts.add(self.placement());
        }
        return String.join(" · ", facts);
    }

    private static String clients(ClientCount count) {
        return count.reporting()
                + (count.reporting() == 1 ? " client" : " clients")
                + part(count.rejecting(), "rejecting a value")
                + part(count.awaitingRestart(), "waiting for a restart")
                + part(count.silent(), "more silent")
                + (count.isComplete() ? "" : ", as far as known");
    }

    private static String part(int count, String words) {
        return count == 0 ? "" : ", " + count + " " + words;
    }
}
