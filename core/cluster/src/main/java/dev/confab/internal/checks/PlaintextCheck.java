package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.layers.SimilarNames;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.settings.HigherLayers;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.seal.Seals;
import dev.confab.internal.text.NameList;
import dev.confab.internal.text.SecretNames;
import dev.confab.internal.text.ValueSyntax;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the plaintext of a secret that was meant for a sealed namespace: below a sealed value of the same key, in a new
 * namespace of the same environment, which may be a mistyped one, or as a new password beside a sealed layer.
 * Like {@link ScheduleWarning}, its texts have no colon before a blank.
 */
final class PlaintextCheck implements Check {

    private static final String SHARED_SECRETS = "/shared/secrets";

    /** A switch, or a small or round number, as under {@code show-password} or {@code token-expiry}. */
    private static final Pattern SETTING = Pattern.compile("(?i)true|false|-?\\d{1,5}(?:0{2,6})?(?:ms|[smhd])?");

    /** Other values under a name such as {@code reset-password}: a flag, a URL, a path, a sentence, or a ciphertext of Jasypt. */
    private static final Pattern NO_PASSWORD =
            Pattern.compile("(?is)on|off|yes|no|enabled|disabled|none|(?:true|false);.*"
                    + "|[a-z][\\w+.:-]*://.*|(?:file|classpath\\*?):.*"
                    + "|[.~]{0,2}/[^+=?]*+(?:\\?.*)?|[a-z]:[/\\\\].*|[\\w./-]+/[\\w-]++\\.[a-z]{1,10}"
                    + "|(?!-----)\\s*+\\S++\\s++\\S.*|.*[\\p{IsHan}\\p{IsKatakana}\\p{IsThai}].*|ENC\\(.*\\)");

    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.refusesIf(!state.seals().isEmpty()
                && Edits.hasKey(command, (namespace, key, value) -> value != null && mayApply(state, namespace, key)));
    }

    /** This node may not have the sealed value yet, so the name of a secret is enough. */
    private static boolean mayApply(State state, String namespace, String key) {
        List<String> sealed = state.seals().directlyAbove(namespace);
        boolean mayHaveSecrets = !sealed.isEmpty()
                || isNew(state, namespace)
                || !state.seals().secretsFurtherAbove(namespace).isEmpty()
                || !sharedSecrets(state.seals(), namespace).isEmpty();
        return (mayHaveSecrets && SecretNames.looksSecret(key))
                || sealed.stream()
                        .anyMatch(layer -> !state.namespace(layer)
                                .related(Namespace.rootOf(key))
                                .isEmpty());
    }

    private static boolean isNew(State state, String namespace) {
        return !state.hasHadKeys(namespace)
                && !SystemNamespaces.isReserved(namespace)
                && !state.seals().covers(namespace);
    }

    @Override
    public List<Found> find(Trial trial) {
        if (trial.after().seals().isEmpty()) {
            return List.of();
        }
        List<Found> found = new ArrayList<>();
        trial.written().forEach((namespace, values) -> {
            List<Found> own = new ArrayList<>();
            ofHidden(trial, namespace, values).ifPresent(own::add);
            if (!hasRefusal(own) && isNew(trial.before(), namespace)) {
                ofNewNamespace(trial, namespace, values).ifPresent(own::add);
            }
            if (!hasRefusal(own)) {
                ofNewPasswords(trial, namespace, values).ifPresent(own::add);
            }
            found.addAll(own);
        });
        return found;
    }

    private static boolean hasRefusal(List<Found> found) {
        return found.stream().anyMatch(one -> one.refusal() != null);
    }

    /** The namespace's own layer counts by its seal alone, so the refusal says nothing of keys that the writer may not read. */
    private static Optional<Found> ofNewPasswords(Trial trial, String namespace, Map<String, @Nullable String> values) {
        Seals seals = trial.after().seals();
        String own = namespace + "/secrets";
        List<String> shared =
                sharedSecrets(seals, namespace).stream().filter(trial.mayRead()).toList();
        String layer =
                shared.contains(namespace + SHARED_SECRETS) && !seals.covers(own) ? namespace + SHARED_SECRETS : own;
        if (seals.covers(namespace) || (!seals.covers(layer) && shared.isEmpty())) {
            return Optional.empty();
        }
        Set<String> keys = new TreeSet<>(values.keySet());
        keys.removeIf(key -> !mayBePassword(key, values.get(key)) || has(trial.before(), namespace, key));
        keys.removeIf(key -> !(seals.covers(layer) && ValueSyntax.isPasswordKey(key))
                && shared.stream().noneMatch(other -> has(trial.after(), other, key)));
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        String advice = seals.covers(layer)
                ? "write it into " + layer
                : "change it for all in " + NameList.of(shared) + ", or seal " + layer
                        + " with confab sealing set and write it there";
        return Optional.of(Found.refused(
                Code.PLAINTEXT,
                names(namespace, keys) + " looks like a new secret beside a sealed layer; " + advice
                        + (keys.stream().anyMatch(key -> key.matches(".*\\[\\d+].*")) ? " with its whole list" : "")
                        + ", since the history keeps plaintext for every node to read"));
    }

    /** The sealed {@code shared/secrets} of the namespace and of its parents: an environment may have several segments. */
    private static List<String> sharedSecrets(Seals seals, String namespace) {
        List<String> layers = new ArrayList<>();
        for (int end = namespace.length(); end > 0; end = namespace.lastIndexOf('/', end - 1)) {
            layers.add(namespace.substring(0, end) + SHARED_SECRETS);
        }
        layers.removeIf(layer -> !seals.covers(layer) || seals.covers(namespace));
        return layers;
    }

    private static boolean mayBePassword(String key, @Nullable String value) {
        return value != null
                && looksSecret(key, value)
                && isPlaintext(value)
                && !ValueSyntax.hasMeantPlaceholder(value)
                && !NO_PASSWORD.matcher(value).matches();
    }

    private static boolean has(State state, String namespace, String key) {
        return !state.namespace(namespace).spellings(KeyGroups.uniform(key)).isEmpty();
    }

    private static Optional<Found> ofHidden(Trial trial, String namespace, Map<String, @Nullable String> values) {
        List<String> keys =
                values.keySet().stream().filter(key -> values.get(key) != null).toList();
        Set<String> hidden = new TreeSet<>();
        Set<String> sealed = new TreeSet<>();
        boolean isRefused = false;
        for (Map.Entry<String, List<String>> each :
                keysByLayer(trial.after().seals(), namespace, keys, values).entrySet()) {
            String layer = each.getKey();
            List<Layers> view = List.of(new Layers(List.of(), List.of(layer, namespace)));
            Set<String> byLayer = trial.mayRead().test(layer)
                    ? HigherLayers.hiders(view, trial.after(), namespace, each.getValue())
                            .keySet()
                    : Set.of();
            if (!byLayer.isEmpty()) {
                hidden.addAll(byLayer);
                sealed.add(layer);
                isRefused |= byLayer.stream()
                        .anyMatch(key -> isSecret(layer, key, values.get(key))
                                && isNewPlaintext(trial, namespace, key, values.get(key)));
            }
        }
        return hidden.isEmpty()
                ? Optional.empty()
                : Optional.of(Found.of(
                        Code.PLAINTEXT,
                        "the plaintext of " + names(namespace, hidden) + " is hidden by a sealed value in "
                                + NameList.of(sealed)
                                + "; to change the secret, write it there, since the history keeps plaintext for every node to read",
                        isRefused));
    }

    /** The keys to look for in each sealed layer. Further up only secrets count: a URL may be the default of applications that seal none. */
    private static Map<String, List<String>> keysByLayer(
            Seals seals, String namespace, List<String> keys, Map<String, @Nullable String> values) {
        Map<String, List<String>> byLayer = new TreeMap<>();
        seals.directlyAbove(namespace).forEach(layer -> byLayer.put(layer, keys));
        List<String> further = seals.secretsFurtherAbove(namespace);
        List<String> secrets = keys.stream()
                .filter(key -> !further.isEmpty() && looksSecret(key, values.get(key)) && isPlaintext(values.get(key)))
                .toList();
        if (!secrets.isEmpty()) {
            further.forEach(layer -> byLayer.put(layer, secrets));
        }
        return byLayer;
    }

    /** A wholly sealed application also has ordinary keys, such as a timeout, whose parent may hold the default for all others. */
    private static boolean isSecret(String sealedLayer, String key, @Nullable String value) {
        return looksSecret(key, value) || ("/" + sealedLayer).endsWith("/secrets");
    }

    private static boolean looksSecret(String key, @Nullable String value) {
        return value != null
                && SecretNames.looksSecret(key)
                && !SETTING.matcher(value).matches();
    }

    private static Optional<Found> ofNewNamespace(Trial trial, String namespace, Map<String, @Nullable String> values) {
        List<String> secrets = values.keySet().stream()
                .filter(key ->
                        looksSecret(key, values.get(key)) && isNewPlaintext(trial, namespace, key, values.get(key)))
                .toList();
        if (secrets.isEmpty()) {
            return Optional.empty();
        }
        State state = trial.before();
        String environment = environment(namespace);
        boolean isKnownEnvironment = state.namespaceNames().stream()
                .anyMatch(other -> environment(other).equals(environment));
        Optional<Found> warning = Optional.empty();
        for (String other : state.namespaceNames()) {
            if (state.seals().covers(other) && trial.mayRead().test(other)) {
                List<String> same =
                        secrets.stream().filter(key -> has(state, other, key)).toList();
                if (same.isEmpty()) {
                    continue;
                }
                String fact =
                        names(namespace, Set.copyOf(same)) + " is plaintext in a new namespace, but sealed in " + other;
                if (sharesEnvironment(namespace, other) || (!isKnownEnvironment && mayBeMistyped(namespace, other))) {
                    String advice = state.seals().covers(namespace + "/secrets")
                            ? "write it into " + namespace + "/secrets"
                            : "correct the namespace, or seal it first with confab sealing set";
                    return Optional.of(Found.refused(Code.PLAINTEXT, fact + "; " + advice));
                } else if (warning.isEmpty()) {
                    warning = Optional.of(Found.of(
                            Code.PLAINTEXT, fact + "; if it is a secret here too, seal it and change it", false));
                }
            }
        }
        return warning;
    }

    /** Every environment reads {@code global}. */
    private static boolean sharesEnvironment(String namespace, String sealed) {
        return namespace.equals("global") || environment(namespace).equals(environment(sealed));
    }

    private static boolean mayBeMistyped(String namespace, String sealed) {
        return !SimilarNames.to(namespace, List.of(sealed)).isEmpty()
                || !SimilarNames.to(environment(namespace), List.of(environment(sealed)))
                        .isEmpty();
    }

    /** The first segment. */
    private static String environment(String namespace) {
        int end = namespace.indexOf('/');
        return end < 0 ? namespace : namespace.substring(0, end);
    }

    private static boolean isNewPlaintext(Trial trial, String namespace, String key, @Nullable String value) {
        return value != null && isPlaintext(value) && trial.isChange(namespace, key, value);
    }

    /** An empty value and a reference give nothing away. */
    private static boolean isPlaintext(@Nullable String value) {
        return value != null
                && !value.isEmpty()
                && !ValueSyntax.isReference(value)
                && !SealedTextCheck.isCiphertext(value);
    }

    private static String names(String namespace, Set<String> keys) {
        SortedMap<String, List<String>> byNamespace = new TreeMap<>(Map.of(namespace, List.copyOf(keys)));
        return WrittenKeys.names(byNamespace);
    }
}
