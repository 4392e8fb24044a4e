package dev.confab.internal.state.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.access.ExactRead;
import dev.confab.access.Grant;
import dev.confab.internal.state.codec.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The form of the tokens that {@code confab client add} makes, and their principals. To the voters, such a token is an ordinary exact read for
 * {@code user@client:<hash>}. Pure.
 *
 * <p>A token contains its namespace, and counts only by the exact read there. So whoever learns a hash and grants it something in another
 * namespace can neither change what the token reads nor keep it alive.
 */
public final class ClientTokens {

    /** The issuer in their principals, which no issuer of JWTs may be named. */
    public static final String ISSUER = "client";

    public static final int SECRET_BYTES = 32;

    private static final String USER = "user@" + ISSUER + ":";
    private static final String GROUP = "group@" + ISSUER + ":";
    private static final String PREFIX = "confab_";
    private static final int ID_CHARS = 12;

    /**
     * The prefix lets scanners find a leaked token. It has no dots, so it is never taken for a JWT. One that expires has its expiry, in epoch
     * seconds, as a suffix.
     */
    public static final Pattern TOKEN =
            Pattern.compile(PREFIX + "([\\w-]+)_[0-9a-f]{" + 2 * SECRET_BYTES + "}(?:_(\\d{10}))?");

    /** With the end after it, this replaces the last 24 digits of the hash. So each node knows the end of a token that it has never seen. */
    private static final String END_MARK = "eeeeeeeeeeeeee";

    private static final int END_DIGITS = 10;

    /** How long before its end a token in use is reported. */
    private static final Duration NOTICE = Duration.ofDays(14);

    private static final Pattern HASHED = Pattern.compile(USER + "[0-9a-f]{64}");

    private ClientTokens() {}

    /** Returns the token for that namespace with {@link #SECRET_BYTES} random bytes. */
    public static String token(String namespace, byte[] secret) {
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(namespace.getBytes(UTF_8)) + "_"
                + HexFormat.of().formatHex(secret);
    }

    /** Returns a token that is valid until that second. */
    public static String token(String namespace, byte[] secret, Instant end) {
        return token(namespace, secret) + "_" + end.getEpochSecond();
    }

    /** Returns the exact read that makes the token valid; empty if the text does not have the form of a token. */
    public static Optional<ExactRead> exactReadOf(String token) {
        Matcher parts = TOKEN.matcher(token);
        if (!parts.matches() || parts.group(1).length() % 4 == 1) { // no Base64 has that length
            return Optional.empty();
        }
        String namespace = new String(Base64.getUrlDecoder().decode(parts.group(1)), UTF_8);
        String hash = HexFormat.of().formatHex(Sha256.digest().digest(token.getBytes(UTF_8)));
        String end = parts.group(2) == null ? "" : END_MARK + parts.group(2);
        return Optional.of(new ExactRead(USER + hash.substring(0, hash.length() - end.length()) + end, namespace));
    }

    /** Returns when the token expires; empty if it never does. */
    public static Optional<Instant> expiryOf(ExactRead token) {
        String principal = token.principal();
        String digits = principal.substring(principal.length() - END_DIGITS);
        return principal.endsWith(END_MARK + digits) && digits.chars().allMatch(Character::isDigit)
                ? Optional.of(Instant.ofEpochSecond(Long.parseLong(digits)))
                : Optional.empty();
    }

    /** Whether it is time to replace a token with that end; also if it has expired. */
    public static boolean expiresSoon(Instant end, Instant now) {
        return end.isBefore(now.plus(NOTICE));
    }

    /** Says when a token in use expires, and what to do. */
    public static String describeExpiry(String namespace, String id, Instant end, Instant now) {
        return "the client token " + id + " of " + namespace + (now.isBefore(end) ? " expires at " : " expired at ")
                + end + "; make another with confab client add, and replace it";
    }

    /** Returns the exact reads that stand for tokens, sorted by namespace. Goes through the names of all namespaces. */
    public static List<ExactRead> all(Grants grants) {
        return grants.exactReads().stream()
                .filter(read -> HASHED.matcher(read.principal()).matches())
                .toList();
    }

    /** Returns the beginning of the hash, by which people name the token. */
    public static String id(ExactRead token) {
        return token.principal().substring(USER.length(), USER.length() + ID_CHARS);
    }

    /** Returns the group of the tokens for that namespace and all below it. */
    public static String group(String namespace) {
        return GROUP + namespace;
    }

    /** Returns the group of the tokens for that namespace alone. Whoever administers a namespace below it cannot make one of them. */
    public static String exactGroup(String namespace) {
        return GROUP + "=" + namespace;
    }

    /** Returns the groups of a token for that namespace, the narrowest first. */
    public static List<String> groups(String namespace) {
        List<String> groups = new ArrayList<>();
        Grants.scopesOf(namespace).stream()
                .filter(scope -> !scope.equals(Grant.EVERYTHING))
                .forEach(scope -> groups.add(0, group(scope)));
        groups.add(0, exactGroup(namespace));
        return List.copyOf(groups);
    }

    /** Whether a token for {@code own} may read that layer. */
    public static boolean mayRead(Grants grants, String own, String layer) {
        return layer.equals(own) || grants.mayRead(Caller.ofToken(group(own), groups(own)), layer);
    }

    /** Returns the namespace whose tokens that principal stands for; empty if it is no group of tokens. */
    public static Optional<String> namespaceOfGroup(String principal) {
        return Optional.of(principal)
                .filter(ClientTokens::isGroup)
                .map(group -> group.substring(GROUP.length()).replaceFirst("^=", ""));
    }

    public static boolean isUser(String principal) {
        return principal.startsWith(USER);
    }

    public static boolean isGroup(String principal) {
        return principal.startsWith(GROUP);
    }
}
