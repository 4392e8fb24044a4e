package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.seal.SealedText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Refuses ciphertext that no reader will decrypt: a sealed text under another key of its namespace, as after dropping the first item of a
 * sealed list; one outside a sealed prefix; and one of Spring Cloud Config.
 */
public final class SealedTextCheck implements Check {

    private static final String OF_CONFIG_SERVER = "{cipher}";

    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.refusesIf(Edits.hasKey(
                command, (namespace, key, value) -> isCiphertext(value) && !SystemNamespaces.isReserved(namespace)));
    }

    static boolean isCiphertext(@Nullable String value) {
        return value != null && (SealedText.isSealed(value) || value.startsWith(OF_CONFIG_SERVER));
    }

    @Override
    public List<Found> find(Trial trial) {
        List<Found> found = new ArrayList<>();
        if (trial.isCommitted() && !Edits.isRollback(trial.command())) { // a rollback moves texts back
            trial.written()
                    .forEach((namespace, values) -> faults(trial, namespace, values)
                            .forEach(fault -> found.add(Found.refused(Code.SEALED_TEXT, fault))));
        }
        return found;
    }

    private static List<String> faults(Trial trial, String namespace, Map<String, @Nullable String> values) {
        SortedMap<String, String> changed = new TreeMap<>();
        values.forEach((key, value) -> {
            if (value != null && isCiphertext(value) && trial.isChange(namespace, key, value)) {
                changed.put(key, value);
            }
        });
        Map<String, String> keysByText = new HashMap<>();
        if (!changed.isEmpty() && trial.mayRead().test(namespace)) {
            trial.before().namespace(namespace).forEach((key, stored) -> keysByText.put(stored.value(), key));
        }
        List<String> faults = new ArrayList<>();
        changed.forEach((key, text) -> {
            String from = keysByText.putIfAbsent(text, key);
            if (text.startsWith(OF_CONFIG_SERVER)) {
                faults.add(key + " in " + namespace + " is encrypted for Spring Cloud Config, which Confab does not"
                        + " decrypt; write its plaintext under a sealed prefix");
            } else if (!trial.after().seals().covers(namespace)) {
                faults.add(key + " in " + namespace + " is a sealed text, but the namespace is not sealed, so readers"
                        + " get the ciphertext; run confab sealing set first, or correct the namespace");
            } else if (from != null) {
                faults.add(ofCopy(namespace, key, namespace, from));
            }
        });
        return faults;
    }

    /** Plans and the command line say the same of files. */
    public static String ofCopy(String namespace, String key, String fromNamespace, String fromKey) {
        return "the sealed text of " + key + " in " + namespace + " is a copy from " + fromNamespace + " " + fromKey
                + ", and opens only under the namespace and key that it was made for; put its plaintext in its place, and seal that with confab seal";
    }
}
