package dev.confab.internal.options;

import dev.confab.access.TokenIssuer;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The properties of one token issuer, below {@code confab.tokens} or {@code confab.tokens[n]}. Immutable. */
record IssuerProperties(
        @Nullable String issuer,
        @Nullable String audience,
        @Nullable String keys,
        @Nullable String groupsClaim,
        @Nullable String name,
        @Nullable String authority) {

    /** A scheme of one letter is a drive of Windows. */
    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z]{2,}:.*");

    TokenIssuer toIssuer() {
        if (issuer == null || audience == null || keys == null) {
            throw new IllegalArgumentException("issuer, audience and keys must be set, but "
                    + (issuer == null ? "issuer" : audience == null ? "audience" : "keys") + " is not");
        }
        TokenIssuer plain = ADDRESS.matcher(keys).matches()
                ? TokenIssuer.of(issuer, audience, keys)
                : TokenIssuer.of(issuer, audience, Path.of(keys));
        TokenIssuer grouped = groupsClaim == null ? plain : plain.groupsClaim(groupsClaim);
        TokenIssuer named = name == null ? grouped : grouped.named(name);
        return authority == null ? named : named.trusting(Path.of(authority));
    }
}
