package dev.confab.internal.format;

import dev.confab.internal.state.KeyGroups;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The flat keys of one document, in file order. A key with two values is refused, and so are two spellings of one key ({@code maxSize} and
 * {@code max-size}): one of the values would go unnoticed. Names that differ in nothing but capitals may stand side by side, since they
 * are often data ({@code PL}, {@code pl}). Confined to one thread.
 */
public final class Document {

    private final SourceText source;
    private final Map<String, Scalar> values = new LinkedHashMap<>();
    private final Map<String, String> spellings = new HashMap<>();
    private @Nullable Shortcut shortcut;

    /** A notation by which values and their places in the text are not one to one. */
    private record Shortcut(Position at, String what) {}

    Document(SourceText source) {
        this.source = source;
    }

    void put(String key, Scalar value) {
        requireKey(key, value.at());
        Scalar before = values.putIfAbsent(key, value);
        if (before != null && !before.text().equals(value.text())) {
            throw source.failure(value.at(), "expected each key once, found " + key + " again");
        }
        if (before != null) {
            noteShortcut(key, value.at(), "the key " + key + " again");
        }
        String other = spellings.putIfAbsent(KeyGroups.uniform(key), key);
        if (other != null && differsInSeparators(key, other)) {
            throw source.failure(
                    value.at(), "expected one spelling of each key, found " + key + " besides " + other + " above");
        }
    }

    /** Gives a key that is there another value, in its first place. Returns false if it is missing or has that value. */
    boolean replace(String key, Scalar value) {
        Scalar before = values.get(key);
        if (before == null || before.text().equals(value.text())) {
            return false;
        }
        values.put(key, value);
        noteShortcut(key, value.at(), "the key " + key + " again");
        return true;
    }

    /** Remembers the first notation that keeps values from being replaced one by one. The value of a directive is never replaced. */
    void noteShortcut(String key, Position at, String what) {
        if (shortcut == null && !SpringKeys.isDirective(key)) {
            shortcut = new Shortcut(at, what);
        }
    }

    void requireValuesAtTheirKeys() {
        if (shortcut != null) {
            throw source.failure(
                    shortcut.at(), "expected each key to be written once with its own value, found " + shortcut.what());
        }
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    /** Keys and their values in file order. */
    Map<String, Scalar> values() {
        return Collections.unmodifiableMap(values);
    }

    private void requireKey(String key, Position at) {
        if (key.isBlank()) {
            throw source.failure(at, "expected a key, found an empty one");
        }
        for (int i = 0; i < key.length(); i++) {
            if (Character.isISOControl(key.charAt(i))) {
                throw source.failure(
                        at, "expected a key without control characters, found " + CodePoint.name(key.charAt(i)));
            }
        }
    }

    private static boolean differsInSeparators(String key, String other) {
        String[] names = names(key);
        String[] others = names(other);
        boolean differs = names.length != others.length;
        for (int i = 0; i < names.length && !differs; i++) {
            differs = !names[i].equals(others[i]) && (hasSeparator(names[i]) || hasSeparator(others[i]));
        }
        return differs;
    }

    private static String[] names(String key) {
        return key.replace('[', '.').replace("]", "").split("\\.", -1);
    }

    private static boolean hasSeparator(String name) {
        return name.indexOf('-') >= 0 || name.indexOf('_') >= 0;
    }
}
