package dev.confab.internal.source;

import dev.confab.internal.format.FileFault;
import dev.confab.internal.format.FileProfiles;
import dev.confab.internal.format.ParsedFile;
import dev.confab.internal.format.StoredValues;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import dev.confab.model.BreakingWriteException;
import dev.confab.source.SourceProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks the files of one publication for what only their reader can see. Confined to the source's thread. */
record SourceChecks(SourceOptions options, SealedFiles sealed, WatchedFiles disk) {

    private static final Log log = Log.of(SourceChecks.class);

    /**
     * Returns false if a file changes just now.
     *
     * @param entries all files by name, since one that has not changed may name a profile too
     * @param changed the names of those that are published
     * @throws SourceException if a profile may be mistyped
     * @throws BreakingWriteException for the faults that depend on what is stored
     */
    boolean pass(Map<String, FileEntry> entries, Set<String> changed, State state) throws SourceException {
        List<String> given = options.content().profiles();
        FileProfiles named = options.location().isDirectory() ? FileProfiles.ofAllFiles() : FileProfiles.ofSomeFiles();
        StoredValues stored = StoredValues.of(state, sealed.keyring());
        List<FileFault> faults = new ArrayList<>();
        for (Map.Entry<String, FileEntry> file : entries.entrySet()) {
            String name = file.getKey();
            FileEntry entry = file.getValue();
            if (changed.contains(name) || !named.unknown(given).isEmpty()) {
                ParsedFile parsed = read(name, entry, changed.contains(name)).orElse(null);
                if (parsed == null) {
                    return false;
                }
                named.add(parsed);
                if (changed.contains(name)) {
                    faults.addAll(parsed.check(name, given).faults(entry.namespace(), entry.mode(), stored));
                }
            }
        }
        List<FileFault> mistyped =
                refusals(named.faults(options.location().path().toString(), given));
        if (!mistyped.isEmpty()) {
            throw new SourceException(
                    SourceProblem.Kind.MALFORMED,
                    "nothing was published: " + mistyped.get(0).reasonInJava() + " in the source's options");
        }
        List<FileFault> refusals = refusals(faults);
        if (!refusals.isEmpty()) {
            throw new BreakingWriteException(
                    refusals.stream().map(FileFault::finding).toList());
        }
        return true;
    }

    /** Only the reading of values names a missing library or a bad condition. That is done already for a file that has changed. */
    private Optional<ParsedFile> read(String name, FileEntry entry, boolean hasChanged) throws SourceException {
        boolean isSecret = sealed.isSecret(entry.namespace());
        return hasChanged
                        || disk.values(name, entry.checksum(), entry.profiles(), isSecret)
                                .isPresent()
                ? disk.documents(name, entry.checksum(), isSecret)
                : Optional.empty();
    }

    private List<FileFault> refusals(List<FileFault> faults) {
        return FileFault.refusals(
                faults, options.force(), warning -> log.warn("source {}: {}", options.name(), warning));
    }
}
