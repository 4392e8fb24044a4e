package dev.confab.guarantees;

/** A number that code of the application has decoded, at the present {@link Pace}. Public, because Spring calls {@link #valueOf} too. */
public record Decoded(long number) {

    public static Decoded valueOf(String text) {
        long number = Long.parseLong(text);
        Pace.pause(number);
        return new Decoded(number);
    }
}
