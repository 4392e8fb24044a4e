package dev.confab.internal.checks;

import dev.confab.internal.findings.Force;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Finding;
import java.util.List;
import java.util.Optional;

/**
 * What all checks have found for one write. Immutable.
 *
 * @param warnings all findings, worded for a write that is carried out
 * @param refusals those that stop it, unless it is forced or an undo
 */
public record Verdict(List<Finding> warnings, List<Finding> refusals) {

    public Optional<RuntimeException> refusal(Force force) {
        List<Finding> left =
                refusals.stream().filter(each -> !force.covers(each)).toList();
        return left.isEmpty() ? Optional.empty() : Optional.of(new BreakingWriteException(left));
    }
}
