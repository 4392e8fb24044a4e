package dev.confab.access;

import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Proves to the voters who is writing: a JSON Web Token of a {@link TokenIssuer} that they know. White space around a token and {@code
 * "Bearer "} before it are dropped. Thread-safe if its supplier is.
 */
public final class Credential {

    /** The length of the longest token. */
    public static final int TOKEN_CHARS_MAX = 64 * 1024;

    /** A byte order mark, white space and the scheme of an {@code Authorization} header. */
    private static final Pattern PREFIX = Pattern.compile("\\A\\uFEFF?\\s*(?i:Bearer(\\s+|\\z))?");

    private final Supplier<? extends @Nullable String> tokens;

    private Credential(Supplier<? extends @Nullable String> tokens) {
        this.tokens = tokens;
    }

    /** Returns a credential that calls the supplier once for each write, on the writer's thread, so that tokens can be renewed. */
    public static Credential jwt(Supplier<String> tokens) {
        return new Credential(Objects.requireNonNull(tokens, "tokens"));
    }

    /**
     * Returns a credential that works until this token expires.
     *
     * @throws InvalidTokenException as {@link #token()} does
     */
    public static Credential jwt(String token) {
        String cleaned = clean(token);
        return new Credential(() -> cleaned);
    }

    /**
     * Returns the token to send now, in visible ASCII characters. What the supplier throws is passed on.
     *
     * @throws InvalidTokenException if it is null, empty, longer than {@link #TOKEN_CHARS_MAX} or has other characters
     */
    public String token() {
        return clean(tokens.get());
    }

    private static String clean(@Nullable String given) {
        if (given == null) {
            throw new InvalidTokenException("the token must not be null");
        }
        String token = PREFIX.matcher(given).replaceFirst("").strip();
        if (token.isEmpty()) {
            throw new InvalidTokenException("the token must not be empty");
        }
        if (token.length() > TOKEN_CHARS_MAX) {
            throw new InvalidTokenException("the token must have at most " + TOKEN_CHARS_MAX + " characters, had "
                    + token.length() + "; have the provider put fewer groups into it");
        }
        if (!token.chars().allMatch(c -> c > ' ' && c <= '~')) {
            throw new InvalidTokenException(
                    "the token must be one word, but has a space, a line break or a character beyond ASCII inside; pass the token alone, on one line");
        }
        return token;
    }

    /** Never shows the token. */
    @Override
    public String toString() {
        return "Credential[jwt]";
    }
}
