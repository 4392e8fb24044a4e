package dev.confab.internal.usage;

import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.watch.Selection;
import dev.confab.internal.watch.WatchUsage;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What the settings and listeners of one node read in one namespace. Immutable.
 *
 * @param settingKeys in uniform form, for settings and the listeners of one key of layers read any spelling
 * @param watchedKeys also those that are only watched with their namespace, each behind {@link #UNBOUND}
 * @param missing what they look for and no layer has
 */
record KeyReads(Set<String> settingKeys, Set<String> watchedKeys, Set<String> watchedPrefixes, Set<String> missing) {

    static final KeyReads NONE = new KeyReads(Set.of(), Set.of(), Set.of(), Set.of());
    static final KeyReads ALL = new KeyReads(Set.of(), Set.of(), Set.of(""), Set.of());

    /** No key begins so. */
    private static final String UNBOUND = "\0";

    /** The length of all keys that are examined for one answer. The others do not count as unbound. */
    private static final int EXAMINED_CHARS_MAX = 256 * 1024;

    static KeyReads of(ReadPath reads, String namespace) {
        Set<String> keys = new HashSet<>();
        Set<String> prefixes = new HashSet<>();
        WatchUsage watches = reads.watches().usage(namespace);
        for (Selection selection : watches.selections()) {
            if (selection instanceof Selection.Key key) {
                keys.add(key.key());
            } else {
                prefixes.add(((Selection.Prefix) selection).prefix());
            }
        }
        if (prefixes.contains("") && reads.beans().isStarted()) {
            Predicate<String> isBound = reads.beans().binds(namespace);
            int chars = 0;
            for (String key : reads.stableState().namespace(namespace).cachedSortedKeys()) {
                chars += key.length();
                if (chars <= EXAMINED_CHARS_MAX && !isBound.test(key)) {
                    keys.add(UNBOUND + key);
                }
            }
        }
        Set<String> missing = new HashSet<>(reads.settings().usage().missing(namespace));
        missing.addAll(watches.missing());
        Set<String> uniform = new HashSet<>(reads.settings().usage().keys(namespace));
        uniform.addAll(watches.uniformKeys());
        return new KeyReads(uniform, keys, prefixes, missing);
    }

    /** The keys of that namespace that are read; if {@code onlyBound}, without those that are known to be only watched with it. */
    Set<String> among(Namespace values, NavigableSet<String> keys, boolean onlyBound) {
        Set<String> read = new HashSet<>();
        settingKeys.forEach(uniform -> read.addAll(values.spellings(uniform)));
        watchedKeys.stream().filter(keys::contains).forEach(read::add);
        watchedPrefixes.forEach(prefix -> keys.tailSet(prefix).stream()
                .takeWhile(key -> key.startsWith(prefix))
                .filter(key -> !(onlyBound && prefix.isEmpty() && watchedKeys.contains(UNBOUND + key)))
                .forEach(read::add));
        return read;
    }

    /** Whether that key is read, and not known to be only watched with its namespace. It need not be stored. */
    boolean binds(String key) {
        return settingKeys.contains(KeyGroups.uniform(key))
                || watchedKeys.contains(key)
                || (watchedPrefixes.contains("") && !watchedKeys.contains(UNBOUND + key))
                || IntStream.rangeClosed(1, key.length())
                        .anyMatch(end -> watchedPrefixes.contains(key.substring(0, end)));
    }

    /** Sorted, so that nodes which read the same give the same bytes. */
    byte[] encode() {
        WireWriter writer = WireWriter.create();
        for (Set<String> texts : List.of(settingKeys, watchedKeys, watchedPrefixes, missing)) {
            writer.writeList(new TreeSet<>(texts), WireWriter::writeString);
        }
        return writer.toBytes();
    }

    static KeyReads decode(byte[] bytes) {
        WireReader reader = WireReader.of(bytes);
        Supplier<Set<String>> texts =
                () -> Set.copyOf(reader.readList(bytes.length, () -> reader.readString(bytes.length)));
        return new KeyReads(texts.get(), texts.get(), texts.get(), texts.get());
    }
}
