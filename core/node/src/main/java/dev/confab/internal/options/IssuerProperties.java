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
        @Nullable String authority,
        @Nullable String nameClaim,
        @Nullable String clientId) {

    /** A scheme of one letter is a drive of Windows. */
    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z]{2,}:.*");

    TokenIssuer toIssuer() {
        if (issuer == null || audience == null) {
            throw new IllegalArgumentException(
                    "issuer and audience must be set, but " + (issuer == null ? "issuer" : "audience") + " is not");
        }
        TokenIssuer plain = keys == null
                ? TokenIssuer.of(issuer, audience)
                : ADDRESS.matcher(keys).matches()
                        ? TokenIssuer.of(issuer, audience, keys)
                        : TokenIssuer.of(issuer, audience, Path.of(keys));
        TokenIssuer grouped = groupsClaim == null ? plain : plain.groupsClaim(groupsClaim);
        TokenIssuer named = name == null ? grouped : grouped.named(name);
        TokenIssuer shown = nameClaim == null ? named : named.nameClaim(nameClaim);
        TokenIssuer withClient = clientId == null ? shown : shown.clientId(clientId);
        return authority == null ? withClient : withClient.trusting(Path.of(authority));
    }
}
