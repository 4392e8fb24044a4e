package dev.confab.cli;

import dev.confab.Access;
import dev.confab.access.Denial;
import dev.confab.access.Permission;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A denial, compared with the present grants. Immutable.
 *
 * @param command the grant that would allow it; absent if it is granted by now, or no grant can allow it
 */
record DenialRow(Denial denial, State state, Optional<String> command) {

    static final String SINCE = "the leader counts in memory, so denials from before it started or led may be missing";

    /** What would become of the same request now. */
    enum State {
        GRANTED("granted"),
        /** A denial names the user, but not the groups of the token. */
        GROUP_GRANTED("not granted, unless to one of its groups"),
        MISSING("not granted"),
        IMPOSSIBLE("cannot be granted");

        private final String text;

        State(String text) {
            this.text = text;
        }
    }

    static List<DenialRow> askLeader(Access access) {
        return ClusterCommand.await(access.denials()).stream()
                .map(denial -> of(access, denial))
                .toList();
    }

    private static DenialRow of(Access access, Denial denial) {
        Permission now;
        try {
            now = access.explain(denial.principal(), denial.namespace());
        } catch (IllegalArgumentException e) {
            return new DenialRow(denial, State.IMPOSSIBLE, Optional.empty());
        }
        if (now.right().filter(right -> right.includes(denial.right())).isPresent()) {
            return new DenialRow(denial, State.GRANTED, Optional.empty());
        }
        boolean isGrantedToGroup =
                now.groupGrants().stream().anyMatch(grant -> grant.right().includes(denial.right()));
        return new DenialRow(
                denial,
                isGrantedToGroup ? State.GROUP_GRANTED : State.MISSING,
                GrantTexts.command(denial.principal(), denial.namespace(), denial.right()));
    }

    /** A table, and the commands below it, since a table cuts off long cells. */
    static String text(List<DenialRow> rows) {
        Table table = new Table("PRINCIPAL", "NAMESPACE", "RIGHT", "WAS", "COUNT", "LAST", "NOW");
        for (DenialRow row : rows) {
            Denial denial = row.denial;
            table.row(
                    denial.principal(),
                    denial.namespace(),
                    denial.right(),
                    denial.isEnforced() ? "denied" : "observed",
                    denial.count(),
                    denial.last().truncatedTo(ChronoUnit.SECONDS),
                    row.state.text);
        }
        String commands = rows.stream()
                .flatMap(row -> row.command.stream())
                .distinct()
                .map(command -> "  " + command + "\n")
                .collect(Collectors.joining());
        return table + (commands.isEmpty() ? "" : "\nTo allow one of them:\n" + commands);
    }

    static List<Members> json(List<DenialRow> rows) {
        return rows.stream()
                .map(row -> Json.object(
                        "principal", row.denial.principal(),
                        "namespace", row.denial.namespace(),
                        "right", row.denial.right(),
                        "enforced", row.denial.isEnforced(),
                        "count", row.denial.count(),
                        "last", row.denial.last(),
                        "granted", row.state == State.GRANTED,
                        "grant", row.command))
                .toList();
    }
}
