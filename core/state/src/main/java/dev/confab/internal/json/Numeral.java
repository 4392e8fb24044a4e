package dev.confab.internal.json;

/** A JSON number as it was written, so that {@code 1.10} stays that. Immutable. */
public record Numeral(String text) {
    @Override
    public String toString() {
        return text;
    }
}
