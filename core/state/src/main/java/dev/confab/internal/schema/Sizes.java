package dev.confab.internal.schema;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Numbers of bytes: {@code 512}, {@code 10MiB}, {@code 1.5GB}. Voters decide by what is accepted here, so it never changes. */
public final class Sizes {

    private static final int DIGITS_MAX = 19;
    private static final List<String> UNITS = List.of("", "b", "kb", "mb", "gb", "tb", "kib", "mib", "gib", "tib");
    private static final long[] BYTES = {
        1, 1, 1_000, 1_000_000, 1_000_000_000, 1_000_000_000_000L, 1L << 10, 1L << 20, 1L << 30, 1L << 40
    };
    private static final BigDecimal MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    private Sizes() {}

    public static @Nullable BigDecimal bytes(String text) {
        BigDecimal bytes = product(text.trim());
        return bytes != null && bytes.stripTrailingZeros().scale() <= 0 && bytes.compareTo(MAX) <= 0 ? bytes : null;
    }

    /** Returns the number times its unit, also with a fraction or beyond a {@code long}; null if the text is anything else. */
    public static @Nullable BigDecimal product(String text) {
        int end = Numbers.unsignedEnd(text, 0, DIGITS_MAX);
        int unit = end < 0 ? -1 : UNITS.indexOf(Ascii.lower(text.substring(Ascii.spacesEnd(text, end))));
        return unit < 0 ? null : new BigDecimal(text.substring(0, end)).multiply(BigDecimal.valueOf(BYTES[unit]));
    }
}
