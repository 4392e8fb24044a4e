package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.schema.Descriptions;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.NameList;
import dev.confab.internal.text.ShellLine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the writer of a schema that a new rule misses keys, because their descriptions or kept types are rules in another spelling. Pure. */
final class DescriptionWarning implements Check {

    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.warnsIf(Edits.touches(command, place -> SystemNamespaces.ruledBy(place) != null));
    }

    @Override
    public List<Found> find(Trial trial) {
        if (!trial.isCommitted()) {
            return List.of();
        }
        return Found.warnings(
                Code.RULE_SPELLING,
                Edits.namespaces(trial.command())
                        .distinct()
                        .flatMap(place -> Stream.ofNullable(SystemNamespaces.ruledBy(place)))
                        .flatMap(namespace -> of(trial.before(), trial.after(), namespace).stream()));
    }

    private static Optional<String> of(State before, State after, String namespace) {
        List<String> keys = new ArrayList<>(Descriptions.exemptedKeys(after.schemaOf(namespace)));
        keys.removeAll(Descriptions.exemptedKeys(before.schemaOf(namespace)));
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("rules in another spelling do not cover " + NameList.of(keys) + " in " + namespace
                + ", since a description or a type of --keep-types is a rule of the key's own; spell the rules as these keys, or remove the keys' own rules: "
                + ShellLine.of("confab schema remove", namespace, keys.get(0)));
    }
}
