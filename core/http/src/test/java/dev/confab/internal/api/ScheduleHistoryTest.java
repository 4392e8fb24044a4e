package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.api.message.HistoryMessages.PastSchedule;
import dev.confab.internal.api.message.HistoryMessages.ScheduleCommit;
import dev.confab.internal.api.message.HistoryMessages.SchedulePage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ScheduleHistoryTest extends SharedCluster {

    private final Instant later = Instant.now().plus(Duration.ofDays(1));

    @Test
    void shouldTellACancellationFromTheEndsThatItsReasonImitates() {
        String name = "prod/team/ends";
        long first = schedule(name, Instant.EPOCH);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> served.node.map(name).get("a").isPresent());
        for (String reason : List.of("dropped, scheduled at revision 1: refused", "scheduled at revision 1")) {
            schedule(name, later);
            served.node.pending().stream()
                    .filter(pending -> pending.namespaces().contains(name))
                    .forEach(pending -> served.node
                            .transaction()
                            .because(reason)
                            .cancel(pending)
                            .commit()
                            .join());
        }

        SchedulePage newest = page("of=" + name + "&last=4");

        assertThat(events(newest)).containsExactly("cancelled", "scheduled", "cancelled", "scheduled");
        assertThat(events(page("of=" + name + "&upTo=" + newest.next().orElseThrow())))
                .containsExactly("applied", "scheduled");
        assertThat(page("of=" + name + "&since=" + first).commits()).hasSize(5);
        assertThat(page("of=" + name + "&key=b").commits()).isEmpty();
    }

    @Test
    void shouldShowNeitherOtherTenantsNorSealedValues() {
        schedule("prod/foreign", later);
        schedule("secret/later", later);

        assertThat(served.team.send("GET schedule-history").is("200").text()).doesNotContain("foreign", "secret");
        served.team.send("GET schedule-history?of=prod/foreign").is("403 denied");
        assertThat(admin.send("GET schedule-history?of=secret/later").is("200").text())
                .containsPattern("\"after\":\"<sealed:[0-9a-f]{16}>\"");
    }

    private long schedule(String namespace, Instant due) {
        return served.node
                .transaction()
                .put(namespace, "a", "1")
                .effectiveAt(due)
                .commit()
                .join()
                .revision();
    }

    private SchedulePage page(String query) {
        return served.team
                .send("GET schedule-history?" + query)
                .is("200")
                .json()
                .as(SchedulePage.class);
    }

    private static List<String> events(SchedulePage page) {
        return page.commits().stream()
                .map(ScheduleCommit::schedules)
                .flatMap(List::stream)
                .map(PastSchedule::event)
                .toList();
    }
}
