package dev.confab.model;

import java.util.List;
import java.util.stream.Collectors;

/** The write would break a list, a flag, a secret, a rule or a pending change; nothing was written. A forced write passes. */
public final class BreakingWriteException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient List<Finding> findings;

    public BreakingWriteException(List<Finding> findings) {
        super(findings.stream()
                .map(finding -> "\n  " + finding.message() + " [" + finding.code() + "]")
                .collect(Collectors.joining(
                        "", "nothing was written; correct this, or force the write with the codes in brackets:", "")));
        this.findings = List.copyOf(findings);
    }

    /** What it would break; at most ten of each kind. */
    public List<Finding> findings() {
        return findings == null ? List.of() : findings;
    }
}
