package dev.confab.cli.migrate;

import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.text.Passwords;
import dev.confab.internal.text.SecretNames;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Guesses which values are secrets: the old server does not mark those that it has decrypted. Immutable. */
final class SecretKeys {

    private static final Pattern BARE_PLACEHOLDER = Pattern.compile("\\$\\{[^${}:]++:?}");
    private static final Pattern NO_SECRET = Pattern.compile("(?i)\\s*+|true|false");

    /** Loggers, paths, and settings that only describe a secret, by their uniform names. */
    private static final Pattern ABOUT_A_SECRET = Pattern.compile(
            "^logging\\.level\\.|[.\\[]/|(maxtokens|validity|location|token\\w*(ur[il]|endpoint)|prefix|policy|ttl|timeout|seconds|length)$");

    private static final Pattern ALSO_SECRET =
            Pattern.compile("(^|\\.)((encrypt|jwt)\\.key(value)?|auth\\.user\\.info|dsn)$");

    private final KeyPatterns named;
    private final KeyPatterns exempt;
    private final Set<String> referenced = new HashSet<>();
    private final Set<String> hosts = new HashSet<>();

    /**
     * @param named those of {@code --secret}, which always are secrets
     * @param exempt those of {@code --not-secret}. A pattern cancels only the guess from the name, since it may match more than was meant
     */
    SecretKeys(KeyPatterns named, KeyPatterns exempt, List<Answer> answers) {
        this.named = named;
        this.exempt = exempt;
        for (Answer answer : answers) {
            SecretReferences references =
                    new SecretReferences(answer, key -> hasSecretName(key) || named.matches(KeyGroups.uniform(key)));
            referenced.addAll(references.secrets());
            hosts.addAll(references.hosts());
        }
    }

    /** Returns the secrets among the values. */
    Set<String> in(Map<String, String> values) {
        Set<String> secrets = new HashSet<>();
        values.forEach((key, value) -> {
            String uniform = KeyGroups.uniform(key);
            String text = BARE_PLACEHOLDER.matcher(value).replaceAll("");
            boolean isLikely = hasSecretName(key) || referenced.contains(uniform) || containsPassword(uniform, text);
            if (named.matches(uniform)
                    || (isLikely
                            && !exempt.hasInFull(uniform)
                            && !NO_SECRET.matcher(text).matches())) {
                secrets.add(key);
            }
        });
        return secrets;
    }

    /** Whether a secret refers to the key as the scheme or host of a URL. */
    boolean isHost(String key) {
        return hosts.contains(KeyGroups.uniform(key));
    }

    private boolean containsPassword(String uniform, String text) {
        String withSchemes =
                uniform.endsWith("addresses") ? ("," + text).replace(",", " amqp://") : text; // as RabbitMQ's
        return !Passwords.masked(withSchemes).equals(withSchemes)
                || SecretReferences.WITH_DEFAULT
                        .matcher(text)
                        .results()
                        .anyMatch(one -> hasSecretName(one.group(1))
                                && !NO_SECRET.matcher(one.group(2)).matches());
    }

    private boolean hasSecretName(String key) {
        String uniform = KeyGroups.uniform(key);
        boolean isLikeOne = ALSO_SECRET.matcher(uniform).find()
                || (SecretNames.isHiddenInText(key)
                        && !ABOUT_A_SECRET.matcher(uniform).find());
        return isLikeOne && !exempt.matches(uniform);
    }
}
