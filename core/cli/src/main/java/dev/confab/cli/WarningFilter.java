package dev.confab.cli;

import dev.confab.cli.write.Written;
import dev.confab.internal.api.message.RolloutMessages.StartedRollout;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.findings.Code;
import dev.confab.model.Finding;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Leaves some warnings out of a node's answers. Immutable.
 *
 * @param codes all findings of these kinds
 * @param omitted single warnings, which the command says itself
 */
public record WarningFilter(Set<Code> codes, Set<String> omitted) {

    public static final WarningFilter NONE = new WarningFilter(Set.of());

    static final WarningFilter PLACEHOLDERS = new WarningFilter(Set.of(Code.PLACEHOLDER), Set.of());

    public WarningFilter(Set<String> omitted) {
        this(Set.of(), omitted);
    }

    public boolean keeps(Finding finding) {
        return !omitted.contains(finding.message())
                && codes.stream().noneMatch(code -> code.text().equals(finding.code()));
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
                        kept(write.warnings(), write.findings()),
                        kept(write.findings()),
                        write.backedUp()));
    }

    public StartedRollout apply(StartedRollout start) {
        return new StartedRollout(
                start.id(),
                start.position(),
                kept(start.plan(), start.findings()),
                kept(start.findings()),
                start.abortedRollouts(),
                start.openRollouts());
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
                dryRun.plan().map(plan -> kept(plan, dryRun.findings())),
                dryRun.endedTemporaryValues(),
                dryRun.abortedRollouts(),
                dryRun.openRollouts(),
                dryRun.breaches(),
                kept(dryRun.warnings(), dryRun.findings()),
                kept(dryRun.findings()));
    }

    private List<Finding> kept(List<Finding> findings) {
        return findings.stream().filter(this::keeps).toList();
    }

    /** In the plan of a rollout, warnings have a prefix. */
    private List<String> kept(List<String> lines, List<Finding> findings) {
        Set<String> dropped = new HashSet<>(omitted);
        findings.stream().filter(finding -> !keeps(finding)).forEach(finding -> dropped.add(finding.message()));
        return lines.stream()
                .filter(line -> !dropped.contains(line.replaceFirst("^warning: ", "")))
                .toList();
    }
}
