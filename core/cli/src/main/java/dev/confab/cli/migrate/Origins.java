package dev.confab.cli.migrate;

import dev.confab.cli.migrate.Answer.Source;
import dev.confab.internal.state.KeyGroups;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Learns from their sources which values are secrets, since an answer does not mark what the server has decrypted. Immutable. */
final class Origins {

    /** The sources of Vault, CredHub, and the secret managers of AWS and Google. */
    private static final Pattern SECRET_STORE = Pattern.compile("vault:|credhub-|aws:secrets:|gsm:");

    private final Set<Map.Entry<String, String>> secrets = new HashSet<>();
    private final Set<Map.Entry<String, String>> unknown = new HashSet<>();

    /** Gives the entries of each file that a source may be, as it is stored. */
    interface StoredFiles {
        Stream<List<Map.Entry<String, String>>> of(Answer answer, Source source);
    }

    Origins(List<Answer> answers, StoredFiles files) {
        Set<Source> seen = new HashSet<>();
        for (Answer answer : answers) {
            for (Source source : answer.sources()) {
                if (SECRET_STORE.matcher(source.name()).lookingAt()) {
                    source.values().forEach((key, value) -> secrets.add(entry(key, value)));
                } else if (!source.textKeys().isEmpty() && seen.add(source)) {
                    compare(source, files.of(answer, source));
                }
            }
        }
    }

    boolean isSecret(String key, String value) {
        return secrets.contains(entry(key, value));
    }

    /** Whether the value may have been encrypted. */
    boolean isUnknown(String key, String value) {
        return unknown.contains(entry(key, value));
    }

    /** The server may give another file of the same name, so a value is plain only if a file has that very text. */
    private void compare(Source source, Stream<List<Map.Entry<String, String>>> files) {
        Set<Map.Entry<String, String>> open = new HashSet<>();
        source.textKeys().forEach(key -> open.add(entry(key, source.values().getOrDefault(key, ""))));
        for (var each = files.iterator(); !open.isEmpty() && each.hasNext(); ) {
            Set<String> encrypted = new HashSet<>();
            for (Map.Entry<String, String> stored : each.next()) {
                open.remove(entry(stored.getKey(), stored.getValue()));
                if (stored.getValue().startsWith("{cipher}")
                        || stored.getValue().startsWith("{vault}")) {
                    encrypted.add(KeyGroups.uniform(stored.getKey()));
                }
            }
            open.stream().filter(one -> encrypted.contains(one.getKey())).forEach(secrets::add);
            open.removeIf(secrets::contains);
        }
        unknown.addAll(open);
    }

    private static Map.Entry<String, String> entry(String key, String value) {
        return Map.entry(KeyGroups.uniform(key), value);
    }
}
