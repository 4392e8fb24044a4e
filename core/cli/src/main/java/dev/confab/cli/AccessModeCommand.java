package dev.confab.cli;

import dev.confab.Access;
import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.access.AccessMode;
import dev.confab.internal.json.Json;
import dev.confab.model.Outcome;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The commands that set what the voters do with a write that no grant allows. */
abstract class AccessModeCommand extends AdminCommand {

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    abstract Report change(Access access);

    @Override
    final Report run(Confab confab, Author author) {
        Access access = writeOptions.access(author);
        AccessMode before = access.mode();
        Report changed = change(access);
        AccessMode mode = access.mode();
        if (before == AccessMode.ENFORCING && mode != before) {
            program().warn("grants were enforced until now; confab access enforce brings that back");
        }
        return changed.with(
                GrantTexts.line(mode), Json.object("mode", GrantTexts.name(mode), "before", GrantTexts.name(before)));
    }

    @Command(name = "observe", description = "Allows everything, and counts what would be denied.")
    static final class Observe extends AccessModeCommand {
        @Override
        Report change(Access access) {
            return Report.of(await(access.observe()));
        }
    }

    @Command(name = "off", description = "Allows everything. The grants are kept.")
    static final class Off extends AccessModeCommand {
        @Override
        Report change(Access access) {
            return Report.of(await(access.turnOff()));
        }
    }

    @Command(name = "enforce", description = "Denies what no grant allows, after it showed what that would have hit.")
    static final class Enforce extends AccessModeCommand {

        @Mixin
        private Approval approval = new Approval();

        @Override
        Report change(Access access) {
            List<DenialRow> open = access.mode() == AccessMode.ENFORCING ? List.of() : confirm(access);
            Outcome outcome = await(access.enforce());
            return Report.of(outcome).with("", Json.object("denials", DenialRow.json(open)));
        }

        /** Shows and returns what was observed and still has no grant. */
        private List<DenialRow> confirm(Access access) {
            List<DenialRow> open = DenialRow.askLeader(access).stream()
                    .filter(row -> !row.denial().isEnforced() && row.state() != DenialRow.State.GRANTED)
                    .toList();
            if (!open.isEmpty()) {
                program()
                        .complain(
                                "these writes were observed, and may be denied from now on:\n" + DenialRow.text(open));
            }
            if (access.mode() == AccessMode.OFF) {
                program().warn("access is off, so it is unknown who lacks a grant; confab access observe finds out");
            } else {
                program().complain((open.isEmpty() ? "no observed write lacks a grant; " : "") + DenialRow.SINCE);
            }
            approval.confirm(program().console(), "this denies every write without a grant", "Enforce grants?");
            return open;
        }
    }
}
