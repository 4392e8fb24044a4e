package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.gossip.wire.Epoch;
import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.access.MissingRight;
import dev.confab.model.Condition;
import dev.confab.model.ImportMode;
import dev.confab.model.Limit;
import dev.confab.model.Outcome;
import dev.confab.model.RequestId;
import dev.confab.schema.Violation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RejectedRequestsTest {

    private static final Instant TIME = Instant.ofEpochSecond(1_000);

    private final RejectedRequests rejectedRequests = new RejectedRequests();

    @Test
    void shouldRememberSoManyAndDropTheOldest() {
        for (int i = 1; i <= RejectedRequests.REFUSALS_MAX + 5; i++) {
            rejectedRequests.add(TIME, put(i), conflict(i));
        }

        List<AuditEntry> all = rejectedRequests.between(0, Long.MAX_VALUE);
        assertThat(all).hasSize(RejectedRequests.REFUSALS_MAX);
        assertThat(all.get(0).revision()).isEqualTo(RejectedRequests.REFUSALS_MAX + 5);
        assertThat(all.get(all.size() - 1).revision()).isEqualTo(6);
    }

    /** A ledger that is opened again tells of its past once more. */
    @Test
    void shouldRememberEachOnce() {
        rejectedRequests.add(TIME, put(1), conflict(7));
        rejectedRequests.add(TIME, put(1), conflict(7));

        assertThat(rejectedRequests.between(6, 7)).hasSize(1);
        assertThat(rejectedRequests.between(7, 8)).isEmpty();
        assertThat(rejectedRequests.between(0, 6)).isEmpty();
    }

    @Test
    void shouldKeepTheProvenEndOfALongAuthor() {
        Request any = put(1);
        Cause cause = new Cause("a".repeat(1_000) + " (via cert:orders)", "node", "");

        rejectedRequests.add(TIME, new Request(any.id(), any.epoch(), 0, cause, any.command()), conflict(7));

        assertThat(rejectedRequests.between(0, 7).get(0).author())
                .hasSizeLessThan(256)
                .endsWith("… (via cert:orders)");
    }

    @Test
    void shouldNameADeniedGrantAsWhatItIs() {
        Request any = put(1);
        Command grant = Grants.grant(new Grant("user:bob", "prod", Right.ADMIN));
        Decision denied = new MissingRight("user:bob", "prod", Right.ADMIN).toDecision(7);

        rejectedRequests.add(TIME, new Request(any.id(), any.epoch(), 0, any.cause(), grant), denied);

        AuditEntry entry = rejectedRequests.between(0, 7).get(0);
        assertThat(entry.changes().get(0).what()).isEqualTo("grant");
        assertThat(entry.refusal().orElseThrow()).startsWith("user:bob needs ADMIN on prod");
    }

    @Test
    void shouldNameTheBrokenRulesWithoutTheValues() {
        List<Violation> violations = List.of(
                Violation.of("prod", "url", "url", "a URI", "db://shop:hunter2^@host"),
                Violation.of("prod", "size", "size", "set", null));

        rejectedRequests.add(TIME, put(1), new Decision.Invalid(7, violations, 2));

        assertThat(rejectedRequests.between(0, 7).get(0).refusal().orElseThrow())
                .contains("prod url must be a URI, was (hidden)", "prod size must be set, was missing");
    }

    @Test
    void shouldSayWhy() {
        rejectedRequests.add(TIME, put(1), new Decision.Refused(7, Limit.VALUE_BYTES, 10, 11, "the value of a"));
        rejectedRequests.add(
                TIME,
                put(2),
                new Decision.Decided(new Outcome.Conflict(7, new Condition.Unchanged("prod/orders", 3), 5)));

        assertThat(rejectedRequests.between(0, 9))
                .extracting(entry -> entry.refusal().orElseThrow())
                .containsExactly(
                        "prod/orders was to be unchanged since revision 3, was changed at 5",
                        "VALUE_BYTES allows at most 10, the value of a has 11; make it smaller or split it");
    }

    @Test
    void shouldNameSoManyChangesOfALargeOne() {
        // given
        TreeMap<String, String> values = new TreeMap<>();
        for (int i = 0; i < 1_000; i++) {
            values.put("key-" + i, "value");
        }
        List<Assignment> assignments = new ArrayList<>();
        assignments.add(new Assignment("empty", ImportMode.REPLACE, new TreeMap<>()));
        assignments.add(new Assignment("large", ImportMode.REPLACE, values));

        // when
        rejectedRequests.add(TIME, request(1, new Command.Assign(List.of(), assignments)), conflict(7));

        // then
        List<AuditChange> changes = rejectedRequests.between(0, 9).get(0).changes();
        assertThat(changes).hasSize(RejectedRequests.CHANGES_MAX);
        assertThat(changes.get(0).namespace()).isEqualTo("empty");
        assertThat(changes.get(1).key()).isEqualTo("key-0");
        assertThat(changes.get(1).after()).isEmpty();
    }

    private static Request put(int number) {
        return request(
                number, new Command.Update(List.of(), List.of(new Operation.Put("prod/orders", "a", "1")), false));
    }

    private static Request request(int number, Command command) {
        return new Request(new RequestId(1, number), Epoch.NONE, 0, new Cause("eve", "orders-1", ""), command);
    }

    private static Decision conflict(long revision) {
        return new Decision.Decided(new Outcome.Conflict(revision, new Condition.Version("prod/orders", "a", 7), 3));
    }
}
