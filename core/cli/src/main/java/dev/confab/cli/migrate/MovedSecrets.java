package dev.confab.cli.migrate;

import dev.confab.internal.text.Escapes;
import dev.confab.sealing.PublicSealKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Applies the policy to the secrets of one move, and names the keys that stay readable. Used once. */
final class MovedSecrets {

    private final SecretPolicy policy;
    private final boolean mayGuess;
    private final SecretKeys keys;
    private final SecretKeys withoutExemptions;
    private final List<String> warnings = new ArrayList<>();
    private final Findings unprotected = new Findings();

    /** @throws IllegalArgumentException if one of {@code named} matches nothing: a mistyped name would leave a secret readable */
    MovedSecrets(SecretPolicy policy, boolean isForced, KeyPatterns named, KeyPatterns exempt, OldValues old) {
        List<Answer> answers = old.answers();
        Origins origins = new Origins(answers, old.files());
        named.unmatched(answers).findFirst().ifPresent(key -> {
            throw new IllegalArgumentException(Escapes.line(unmatched("--secret", key)));
        });
        this.policy = policy;
        this.mayGuess = isForced || policy instanceof SecretPolicy.Plain;
        this.keys = new SecretKeys(named, exempt, answers, origins);
        this.withoutExemptions =
                exempt.isEmpty() ? keys : new SecretKeys(named, new KeyPatterns(List.of()), answers, origins);
        exempt.unmatched(answers).forEach(key -> warnings.add(unmatched("--not-secret", key)));
    }

    SecretPolicy policy() {
        return policy;
    }

    List<String> warnings() {
        return warnings;
    }

    Set<String> in(Map<String, String> values) {
        return keys.in(values);
    }

    /**
     * Returns what is to be sealed. Without a key that is nothing, and the secrets are named.
     *
     * @param known keys that are secrets whatever they look like
     */
    Map<String, String> classify(String owner, Map<String, String> values, Set<String> known, Findings findings) {
        Set<String> secrets = new HashSet<>(keys.in(values));
        secrets.addAll(known);
        Map<String, String> sealed = Map.of();
        if (policy instanceof SecretPolicy.Seal) {
            sealed = ApplicationLayers.groupsOf(secrets, values);
        } else if (policy instanceof SecretPolicy.Plain) {
            findings.add(Finding.PLAIN, owner, secrets.stream());
        } else {
            unprotected.add(Finding.UNPROTECTED, owner, secrets.stream());
        }
        Set<String> readable = new HashSet<>(values.keySet());
        readable.removeAll(secrets);
        readable.removeAll(sealed.keySet());
        if (!mayGuess) {
            unprotected.add(
                    Finding.UNKNOWN_ORIGIN,
                    owner,
                    readable.stream().filter(key -> keys.isInDoubt(key, values.getOrDefault(key, ""))));
        }
        findings.add(Finding.READABLE_HOST, owner, readable.stream().filter(withoutExemptions::isHost));
        findings.add(
                Finding.NOT_SECRET, owner, withoutExemptions.in(values).stream().filter(readable::contains));
        return sealed;
    }

    /** A shared layer keeps the key of the move that wrote it. */
    void warnOfOtherKey(String namespace, Map<String, String> stored) {
        if (policy instanceof SecretPolicy.Seal seal) {
            stored.values().stream()
                    .flatMap(text -> PublicSealKey.idOf(text).stream())
                    .filter(id -> !id.equals(seal.key().id()))
                    .distinct()
                    .forEach(id -> warnings.add(namespace + " is sealed to the key " + id
                            + ", not to --public-key; its readers need that private key for it"));
        }
    }

    void refuseIfUnprotected() {
        unprotected.refuseIfAny();
    }

    private static String unmatched(String option, String key) {
        return option + " " + key + " matches no key of these applications; correct it, or leave it out";
    }
}
