package dev.confab.cli;

import dev.confab.cli.write.Written;
import dev.confab.internal.api.message.RolloutMessages.StartedRollout;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.text.ValueSyntax;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Leaves some warnings out of a node's answers. Immutable. */
public record WarningFilter(Set<String> omitted) {

    public static final WarningFilter NONE = new WarningFilter(Set.of());

    /** Warnings have no codes, so this computes them as the node does. One that another release words differently is still shown. */
    static WarningFilter ofPlaceholders(String namespace, Map<String, String> values) {
        Set<String> warnings = new HashSet<>();
        values.forEach((key, value) -> {
            ValueSyntax.warning(namespace, key, value, /* isSealed= */ false).ifPresent(warnings::add);
            ValueSyntax.warning(namespace, key, value, /* isSealed= */ true).ifPresent(warnings::add);
        });
        return new WarningFilter(Set.copyOf(warnings));
    }

    /** Returns a consumer that prints the warnings that are not omitted. */
    public Consumer<String> printer(ConfabCommand program) {
        return warning -> kept(List.of(warning)).forEach(program::warn);
    }

    public Written apply(Written written) {
        WriteView write = written.answer();
        return new Written(
                written.namespaces(),
                new WriteView(
                        write.outcome(),
                        write.revision(),
                        write.position(),
                        write.setBy(),
                        write.abortedRollouts(),
                        write.openRollouts(),
                        write.breaches(),
                        kept(write.warnings()),
                        write.backedUp()));
    }

    public StartedRollout apply(StartedRollout start) {
        return new StartedRollout(
                start.id(), start.position(), kept(start.plan()), start.abortedRollouts(), start.openRollouts());
    }

    public DryRunView apply(DryRunView dryRun) {
        return new DryRunView(
                dryRun.accepted(),
                dryRun.revision(),
                dryRun.position(),
                dryRun.differences(),
                dryRun.refusal(),
                dryRun.denial(),
                dryRun.mayBeDenied(),
                dryRun.plan().map(this::kept),
                dryRun.endedTemporaryValues(),
                dryRun.abortedRollouts(),
                dryRun.openRollouts(),
                dryRun.breaches(),
                kept(dryRun.warnings()));
    }

    /** In the plan of a rollout, warnings have a prefix. */
    private List<String> kept(List<String> lines) {
        return lines.stream()
                .filter(line -> !omitted.contains(line.replaceFirst("^warning: ", "")))
                .toList();
    }
}
