package dev.confab.internal.findings;

import dev.confab.model.Finding;
import java.util.Locale;

/** The kinds of findings. Scripts depend on their names, which {@code docs/reference/checks.md} lists. */
public enum Code {
    BROKEN_LIST,
    HIDDEN_LIST,
    LIST_AS_KEY,
    LIST_EDIT,
    PLACEHOLDER,
    PLAINTEXT,
    SEALED_TEXT,
    MISSING_KEY,
    FLAG_TYPE,
    FLAG_RULES,
    FLAG_LIST,
    FLAG_SWITCHED_ON,
    PARENT_RULE,
    UNCOVERED_VALUE,
    PENDING_CHANGE,
    SCHEDULED_OVERWRITE,
    NAMESPACE_NAME,
    KEY_ORDER,
    KEY_SPELLING,
    RULE_SPELLING,
    LOG_TIME,
    QUOTA,
    LOWERED_LIMIT,
    ROLLBACK,
    NOT_BACKED_UP,
    NOT_CHECKED,
    YAML_BOOLEAN,
    YAML_NUMBER,
    SHELL_DEFAULT,
    MISSING_PROFILE,
    UNKNOWN_PROFILE,
    EMERGENCY_STEP,
    STORED_VALUE,
    ABORTED_VALUE;

    /** As in {@code broken-list}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether a node may refuse a request for it. The others are judged by the command line, or where a file is read. */
    boolean isOfNode() {
        return switch (this) {
            case ABORTED_VALUE, YAML_BOOLEAN, YAML_NUMBER, SHELL_DEFAULT, MISSING_PROFILE, UNKNOWN_PROFILE -> false;
            default -> true;
        };
    }

    public Finding finding(String message) {
        return new Finding(text(), message);
    }
}
