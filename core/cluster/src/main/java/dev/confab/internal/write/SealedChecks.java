package dev.confab.internal.write;

import dev.confab.internal.checks.Encryption;
import dev.confab.internal.checks.RuleChecker;
import dev.confab.internal.schema.KeyChecks;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.schema.Spellings;
import dev.confab.internal.schema.ValueChecks;
import dev.confab.internal.schema.Violations;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.internal.text.ReleasedText;
import dev.confab.model.VersionedValue;
import dev.confab.schema.KeyRule;
import dev.confab.schema.Rule;
import dev.confab.schema.Violation;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the plaintext of one sealed namespace by its rules; voters see ciphertext, and check only {@code required}. It decrypts only the
 * stored values that a rule needs. One that it cannot decrypt is a violation. No violation shows a value. Used once.
 */
final class SealedChecks {

    private final String namespace;
    private final Schema schema;
    private final Namespace stored;
    private final Map<String, @Nullable String> written;
    private final Encryption encryption;
    private final RuleChecker ruleChecker;
    private final Violations found = new Violations();
    private final Set<Violation> unreadable = new HashSet<>();
    private final SortedSet<String> readKeys = new TreeSet<>();

    /**
     * The values that are checked.
     *
     * @param written what a write puts over the stored values, before it is encrypted; null for a removal
     */
    record Subject(String namespace, Schema schema, Namespace stored, Map<String, @Nullable String> written) {}

    SealedChecks(Subject subject, Encryption encryption, RuleChecker ruleChecker) {
        this.namespace = subject.namespace();
        this.schema = subject.schema();
        this.stored = subject.stored();
        this.written = subject.written();
        this.encryption = encryption;
        this.ruleChecker = ruleChecker;
    }

    /** Checks the written values; those that are sealed already pass. */
    void checkWritten() {
        List<String> keys = written.keySet().stream()
                .filter(key -> written.get(key) != null && writtenPlaintext(key) != null)
                .toList();
        valueChecks(stored).checkChanged(keys);
        keys.forEach(key -> schema.leftToNodeFor(key, Spellings.ALL).forEach(rule -> checkLeftToNode(rule, key)));
    }

    /** Checks all values by those rules, except {@code required}. */
    void checkPresent(Collection<Rule> rules, Spellings spellings) {
        if (rules.isEmpty()) {
            return;
        }
        Namespace after = after();
        List<String> keys = List.copyOf(after.keys());
        ValueChecks checks = valueChecks(after);
        for (Rule rule : rules) {
            checks.checkPresentValues(rule, keys, spellings);
            if (rule instanceof KeyRule ofKeys && KeyChecks.of(ofKeys).isLeftToNode()) {
                keys.stream()
                        .filter(key -> schema.covers(ofKeys, key, spellings))
                        .forEach(key -> checkLeftToNode(ofKeys, key));
            }
        }
    }

    /** Checks that the required keys are there, and all values by all rules. */
    void checkAll() {
        ValueChecks checks = valueChecks(after());
        for (Rule rule : schema.rules()) {
            if (rule instanceof KeyRule ofKeys) {
                checks.checkRequired(ofKeys);
            }
        }
        checkPresent(schema.rules(), Spellings.ALL);
    }

    /** The stored keys on which the result depends, present or not. */
    SortedSet<String> readKeys() {
        return readKeys;
    }

    /** Adds what was found, without the values. */
    void addTo(Violations into) {
        List<Violation> listed = found.listed();
        listed.forEach(each -> into.add(unreadable.contains(each) ? each : withoutValue(each)));
        for (long unlisted = found.count() - listed.size(); unlisted > 0; unlisted--) {
            into.add(withoutValue(listed.get(0))); // only counted, for the list is full
        }
    }

    private static Violation withoutValue(Violation each) {
        Violation missing = Violation.of(each.namespace(), each.key(), each.rule(), each.expected(), null);
        return each.equals(missing)
                ? each
                : new Violation(
                        each.namespace(), each.key(), each.rule(), each.expected(), Violation.hidden("", true, ""));
    }

    private void checkLeftToNode(KeyRule rule, String key) {
        String plaintext = plaintext(key, rule);
        if (plaintext != null) {
            ruleChecker.value(new RuleChecker.Target(namespace, key, true), rule, schema, plaintext, found);
        }
    }

    private ValueChecks valueChecks(Namespace indexed) {
        ValueChecks.Values values = new ValueChecks.Values(namespace, this::text, indexed::keysByFolded);
        return new ValueChecks(schema, Spellings.ALL, values, this::plaintext, found);
    }

    private Namespace after() {
        Map<String, @Nullable VersionedValue> replacements = new HashMap<>();
        written.forEach((key, value) -> replacements.put(key, value == null ? null : new VersionedValue(value, 0, 0)));
        return stored.with(replacements);
    }

    private @Nullable String text(String key) {
        if (written.containsKey(key)) {
            return written.get(key);
        }
        readKeys.add(key);
        return stored.value(key);
    }

    private @Nullable String writtenPlaintext(String key) {
        String value = written.get(key);
        return value == null || SealedText.isSealed(value) ? null : value;
    }

    private @Nullable String plaintext(String key, Rule rule) {
        if (written.containsKey(key)) {
            return writtenPlaintext(key);
        }
        String text = text(key);
        if (text == null
                || (rule instanceof KeyRule ofKeys && !KeyChecks.of(ofKeys).restrictsValues())) {
            return null;
        }
        String plaintext = encryption.plaintext(namespace, key, text);
        if (plaintext == null) {
            addUnreadable(key, rule, SealedText.keyIdOf(text));
        }
        return plaintext;
    }

    private void addUnreadable(String key, Rule rule, String keyId) {
        String came = encryption.keyring().has(namespace, keyId)
                ? "damaged, or sealed for another place; write it again"
                : "sealed to the key " + keyId
                        + ", which this node lacks; use a node with unseal(...) and that key, or a command with --key-file";
        Violation violation = new Violation(
                namespace,
                key,
                rule.target(),
                ReleasedText.NEEDS_DECRYPTION.text(),
                came
                        + ". A new rule can be set unchecked with force(\"stored-value\"), or confab schema set --force=stored-value");
        if (unreadable.add(violation)) {
            found.add(violation);
        }
    }
}
