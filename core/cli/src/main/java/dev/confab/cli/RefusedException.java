package dev.confab.cli;

import dev.confab.internal.text.Escapes;
import java.util.List;
import java.util.stream.Collectors;

/** The command cannot do what was asked, or a person did not agree; nothing was written. */
public class RefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public RefusedException(String message) {
        super(message);
    }

    /** Has a line for each reason. */
    public RefusedException(List<String> reasons) {
        this(reasons.stream().map(Escapes::line).collect(Collectors.joining("\n")));
    }
}
