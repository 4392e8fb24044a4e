package dev.confab.cli.migrate;

import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.text.Passwords;
import dev.confab.internal.text.SecretNames;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Says which values are secrets: by their origins, and for the rest by a guess. Immutable. */
final class SecretKeys {

    private static final Pattern BARE_PLACEHOLDER = Pattern.compile("\\$\\{[^${}:]++:?}");
    private static final Pattern NO_SECRET = Pattern.compile("(?i)\\s*+|true|false");

    private final KeyPatterns named;
    private final KeyPatterns exempt;
    private final Origins origins;
    private final Set<String> referenced = new HashSet<>();
    private final Set<String> hosts = new HashSet<>();

    /**
     * @param named those of {@code --secret}, which always are secrets
     * @param exempt those of {@code --not-secret}. A pattern cancels only the guess from the name, since it may match more than was meant
     */
    SecretKeys(KeyPatterns named, KeyPatterns exempt, List<Answer> answers, Origins origins) {
        this.named = named;
        this.exempt = exempt;
        this.origins = origins;
        for (Answer answer : answers) {
            SecretReferences references = new SecretReferences(
                    answer,
                    key -> hasSecretName(key)
                            || named.matches(KeyGroups.uniform(key))
                            || hasSecretOrigin(key, answer.values().getOrDefault(key, "")));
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
            boolean isLikely = hasSecretName(key) || referenced.contains(uniform) || containsPassword(key, text);
            if (named.matches(uniform)
                    || hasSecretOrigin(key, value)
                    || (isLikely
                            && !exempt.hasInFull(uniform)
                            && !NO_SECRET.matcher(text).matches())) {
                secrets.add(key);
            }
        });
        return secrets;
    }

    /** Whether the value may have been encrypted, and {@code --not-secret} does not settle that. */
    boolean isInDoubt(String key, String value) {
        return origins.isUnknown(key, value) && !exempt.hasInFull(KeyGroups.uniform(key));
    }

    /** Whether a secret refers to the key as the scheme or host of a URL. */
    boolean isHost(String key) {
        return hosts.contains(KeyGroups.uniform(key));
    }

    /** Leaves out the guess from the name, which {@code --not-secret} can cancel. */
    private boolean containsPassword(String key, String text) {
        return !Passwords.inValue(key, text).equals(text)
                || SecretReferences.WITH_DEFAULT
                        .matcher(text)
                        .results()
                        .anyMatch(one -> hasSecretName(one.group(1))
                                && !NO_SECRET.matcher(one.group(2)).matches());
    }

    private boolean hasSecretOrigin(String key, String value) {
        return origins.isSecret(key, value) && !exempt.hasInFull(KeyGroups.uniform(key));
    }

    private boolean hasSecretName(String key) {
        return SecretNames.looksSecret(key) && !exempt.matches(KeyGroups.uniform(key));
    }
}
