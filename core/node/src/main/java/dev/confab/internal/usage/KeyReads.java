package dev.confab.internal.usage;

import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.watch.Selection;
import dev.confab.internal.watch.WatchUsage;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * What the settings and listeners of one node read in one namespace. Immutable.
 *
 * @param settingKeys in uniform form, for settings read any spelling
 * @param missing what they look for and no layer has
 */
record KeyReads(Set<String> settingKeys, Set<String> watchedKeys, Set<String> watchedPrefixes, Set<String> missing) {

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
        Set<String> missing = new HashSet<>(reads.settings().usage().missing(namespace));
        missing.addAll(watches.missing());
        return new KeyReads(reads.settings().usage().keys(namespace), keys, prefixes, missing);
    }

    /** The keys of that namespace that are read. */
    Set<String> among(Namespace values, NavigableSet<String> keys) {
        Set<String> read = new HashSet<>();
        settingKeys.forEach(uniform -> read.addAll(values.spellings(uniform)));
        watchedKeys.stream().filter(keys::contains).forEach(read::add);
        watchedPrefixes.forEach(prefix -> keys.tailSet(prefix).stream()
                .takeWhile(key -> key.startsWith(prefix))
                .forEach(read::add));
        return read;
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
