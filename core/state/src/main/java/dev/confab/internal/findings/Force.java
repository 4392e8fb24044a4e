package dev.confab.internal.findings;

import dev.confab.internal.text.Escapes;
import dev.confab.model.Finding;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The refusals that a writer overrules: all, or those with some codes. Immutable.
 *
 * @param isAll also those of later releases; then it has no codes
 */
public record Force(boolean isAll, Set<Code> codes) {

    public static final Force NONE = new Force(false, Set.of());
    public static final Force ALL = new Force(true, Set.of());

    public Force {
        codes = isAll ? Set.of() : Set.copyOf(codes);
    }

    public static Force of(Code... codes) {
        return new Force(false, Set.copyOf(List.of(codes)));
    }

    /**
     * Returns the force for those codes.
     *
     * @throws IllegalArgumentException if one is no code
     */
    public static Force of(String code, String... more) {
        return new Force(
                false,
                Stream.concat(Stream.of(code), Stream.of(more)).map(Force::code).collect(Collectors.toSet()));
    }

    /**
     * Reads {@code true}, {@code false}, or codes with commas between them.
     *
     * @throws IllegalArgumentException if it is none of these
     */
    public static Force parse(String text) {
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return text.equalsIgnoreCase("true") ? ALL : NONE;
        }
        String[] codes = text.split(",", -1);
        return of(codes[0], Arrays.copyOfRange(codes, 1, codes.length));
    }

    private static Code code(String text) {
        return Stream.of(Code.values())
                .filter(code -> code.text().equals(text.strip()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("force takes the codes that a refusal names, such as "
                        + Code.PLAINTEXT.text() + ", but was given " + Escapes.json(text)
                        + "; docs/reference/checks.md lists them"));
    }

    /** What overrules those refusals, as {@link #parse} reads it. */
    public static String textFor(List<Finding> refusals) {
        return refusals.stream().map(Finding::code).distinct().collect(Collectors.joining(","));
    }

    public boolean isNone() {
        return !isAll && codes.isEmpty();
    }

    public boolean covers(Code code) {
        return isAll || codes.contains(code);
    }

    public boolean covers(Finding finding) {
        return isAll || codes.stream().anyMatch(code -> code.text().equals(finding.code()));
    }

    public Force and(Force other) {
        return new Force(
                isAll || other.isAll,
                Stream.concat(codes.stream(), other.codes.stream()).collect(Collectors.toSet()));
    }

    /** Without that code. A force of all stays so. */
    public Force without(Code code) {
        return new Force(isAll, codes.stream().filter(each -> each != code).collect(Collectors.toSet()));
    }

    /** Without the codes that only the sender of a request judges. A node would mark the reason as forced for them. */
    public Force forNode() {
        return new Force(isAll, codes.stream().filter(Code::isOfNode).collect(Collectors.toSet()));
    }

    /** As {@link #parse} reads it. */
    public String text() {
        return codes.isEmpty()
                ? String.valueOf(isAll)
                : codes.stream().sorted().map(Code::text).collect(Collectors.joining(","));
    }
}
