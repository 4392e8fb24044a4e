package dev.confab.settings;

import dev.confab.internal.schema.Sizes;
import java.math.BigDecimal;

/** A number of bytes, such as {@code 10MiB}. Immutable. */
public record ByteSize(long bytes) implements Comparable<ByteSize> {

    public ByteSize {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes must be >= 0, was " + bytes);
        }
    }

    /**
     * Returns the size that a text names: a number, also with a fraction, and a unit of {@code B kB MB GB TB} (powers of 1,000) or
     * {@code KiB MiB GiB TiB} (powers of 1,024), in any case; without one, bytes.
     *
     * @throws IllegalArgumentException where it names none, or no whole number of bytes
     */
    public static ByteSize parse(String text) {
        BigDecimal bytes = Sizes.product(text.strip());
        if (bytes == null) {
            throw new IllegalArgumentException("expected a number of bytes such as 512, 10MiB or 1.5GB");
        }
        try {
            return new ByteSize(bytes.longValueExact());
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("expected a whole number of bytes up to " + Long.MAX_VALUE, e);
        }
    }

    @Override
    public int compareTo(ByteSize other) {
        return Long.compare(bytes, other.bytes);
    }

    /** In the largest unit of powers of 1,024 that gives a whole number; {@link #parse} reads it. */
    @Override
    public String toString() {
        String[] units = {"B", "KiB", "MiB", "GiB", "TiB"};
        int unit = 0;
        long count = bytes;
        while (count > 0 && count % 1024 == 0 && unit < units.length - 1) {
            count /= 1024;
            unit++;
        }
        return count + units[unit];
    }
}
