package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One result of a {@link Check}. Immutable.
 *
 * @param warning what the writer is told if the write is carried out
 * @param refusal what it is told instead if the write is refused; null unless the write itself certainly breaks something
 */
public record Found(Code code, String warning, @Nullable String refusal) {

    static Found warning(Code code, String warning) {
        return new Found(code, warning, null);
    }

    static List<Found> warnings(Code code, Stream<String> warnings) {
        return warnings.map(warning -> warning(code, warning)).toList();
    }

    static Found refused(Code code, String text) {
        return new Found(code, text, text);
    }

    /** With one text for both cases. */
    static Found of(Code code, String text, boolean isRefused) {
        return new Found(code, text, isRefused ? text : null);
    }
}
