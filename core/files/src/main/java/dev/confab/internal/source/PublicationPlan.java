package dev.confab.internal.source;

import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.GuardedFile;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.access.Requirements;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Condition;
import dev.confab.model.Finding;
import dev.confab.model.ImportMode;
import dev.confab.model.Limit;
import dev.confab.source.SourceProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** From files that have come to rest to the command that publishes them. Confined to the source's thread. */
final class PublicationPlan {

    private final SourceOptions options;
    private final PublicationTarget target;
    private final SortedMap<String, String> files;
    private final SealedFiles sealed;
    private final SortedMap<String, FileEntry> entries = new TreeMap<>();
    private final SortedMap<String, String> texts = new TreeMap<>();

    /** @param files checksums by name */
    PublicationPlan(
            SourceOptions options, PublicationTarget target, SortedMap<String, String> files, SealedFiles sealed)
            throws SourceException {
        this.sealed = sealed;
        this.options = options;
        this.target = target;
        this.files = files;
        Map<String, String> owners = new HashMap<>();
        for (Map.Entry<String, String> file : files.entrySet()) {
            FileEntry entry = entry(file.getKey(), file.getValue());
            String other = owners.put(entry.namespace(), file.getKey());
            if (other != null) {
                throw new SourceException(
                        SourceProblem.Kind.MALFORMED,
                        "each namespace must come from one file, " + entry.namespace() + " comes from " + other
                                + " and from " + file.getKey() + "; remove one of them");
            }
            entries.put(file.getKey(), entry);
            texts.put(file.getKey(), entry.text());
        }
    }

    /** The id of the content. */
    String id() {
        return Checksum.id(texts);
    }

    /**
     * What publishes it after what is published now.
     *
     * @param isBusy whether the last attempts met conflicts. A file that needs no condition then gets none
     * @param isForced write all files, also those that did not change since they were published
     * @param isTakeover whether these are the earlier files of a deployment that was rolled back
     * @param followed names of files that this node had before
     * @return absent where a file changes just now
     * @throws BreakingWriteException if a file would undo part of an emergency step
     */
    Optional<Publication> publication(
            State state,
            boolean isBusy,
            boolean isForced,
            boolean isTakeover,
            Set<String> followed,
            Optional<String> git,
            WatchedFiles disk)
            throws SourceException {
        String record = SystemNamespaces.source(options.name());
        PublicationRecord publicationRecord = PublicationRecord.of(state.namespace(record));
        SortedMap<String, String> changed = new TreeMap<>(files);
        changed.keySet()
                .removeIf(name -> !isForced
                        && texts.get(name).equals(publicationRecord.files().get(name)));
        List<Condition> conditions = new ArrayList<>();
        List<Assignment> assignments = new ArrayList<>();
        List<Finding> warnings = new ArrayList<>();
        for (String name : changed.keySet()) {
            FileEntry entry = entries.get(name);
            Namespace present = state.namespace(entry.namespace());
            Optional<Map<String, String>> values = publishable(name, entry, disk);
            if (values.isEmpty()) {
                return Optional.empty();
            }
            GuardedFile file = guard(state, entry.namespace(), entry.mode(), values.get(), warnings);
            assignments.addAll(file.assignments(state, assignment(name, entry, present, file.values())));
            // Otherwise the condition only keeps it from undoing a step that this node has not heard of.
            if (entry.mode() == ImportMode.MERGE || !file.left().isEmpty() || !isBusy) {
                conditions.add(new Condition.Unchanged(entry.namespace(), present.revision()));
            }
        }
        if (!changed.isEmpty() && !new SourceChecks(options, sealed, disk).pass(entries, changed.keySet(), state)) {
            return Optional.empty();
        }
        List<String> gone = gone(publicationRecord);
        for (String namespace : emptied(publicationRecord, followed)) {
            GuardedFile none = guard(state, namespace, ImportMode.REPLACE, Map.of(), warnings);
            assignments.addAll(none.assignments(
                    state, new Assignment(namespace, ImportMode.REPLACE, new TreeMap<>(none.values()))));
            if (!none.left().isEmpty() || !isBusy) {
                conditions.add(new Condition.Unchanged(
                        namespace, state.namespace(namespace).revision()));
            }
        }
        assignments.add(record(record, publicationRecord.followedBy(texts, git, target.node(), isTakeover)));
        long reasonBytes = state.settings().limits().max(Limit.REASON_BYTES);
        conditions.add(new Condition.Unchanged(record, publicationRecord.revision()));
        return Optional.of(new Publication(
                files,
                id(),
                PublicationReason.of(changed, gone, git, reasonBytes),
                new Command.Assign(conditions, assignments),
                warnings));
    }

    private GuardedFile guard(
            State state, String namespace, ImportMode mode, Map<String, String> values, List<Finding> warnings) {
        GuardedFile file = target.guard(state, options.force(), namespace, mode, values);
        if (!file.refusals().isEmpty()) {
            throw new BreakingWriteException(file.refusals());
        }
        warnings.addAll(file.warnings());
        return file;
    }

    /** Returns why a file for a sealed prefix could not be published now, also if it was before; null if all could. */
    @Nullable
    String sealingProblem(WatchedFiles disk) {
        try {
            for (Map.Entry<String, FileEntry> file : entries.entrySet()) {
                if (sealed.isSecret(file.getValue().namespace())) {
                    values(file.getKey(), file.getValue(), disk);
                }
            }
            return null;
        } catch (SourceException e) {
            return e.kind() == SourceProblem.Kind.REFUSED ? e.getMessage() : null;
        }
    }

    private Optional<Map<String, String>> values(String name, FileEntry entry, WatchedFiles disk)
            throws SourceException {
        boolean isSecret = sealed.isSecret(entry.namespace());
        Optional<Map<String, String>> values = disk.values(name, entry.checksum(), entry.profiles(), isSecret);
        if (isSecret && values.isPresent()) {
            sealed.requireSealed(name, entry.namespace(), values.get());
        }
        return values;
    }

    private FileEntry entry(String file, String checksum) throws SourceException {
        SourceOptions.Content content = options.content();
        try {
            String namespace = SystemNamespaces.requireFree(content.namespaces().apply(file));
            new Assignment(namespace, content.mode(), new TreeMap<>()); // refuses what cannot be a namespace
            return new FileEntry(checksum, content.mode(), content.profiles(), namespace);
        } catch (RuntimeException e) { // an application's code, which may throw anything
            throw new SourceException(
                    SourceProblem.Kind.CALLBACK, "the file " + file + " must be given a namespace, failed: " + e);
        }
    }

    private Optional<Map<String, String>> publishable(String name, FileEntry entry, WatchedFiles disk)
            throws SourceException {
        Optional<Map<String, String>> values = values(name, entry, disk);
        if (values.isPresent() && values.get().isEmpty() && !options.content().isEmptyAllowed()) {
            throw new SourceException(
                    SourceProblem.Kind.EMPTY,
                    name + " must have a key, has none; nothing was published, say allowEmpty() if that is meant");
        }
        return values;
    }

    private static Assignment assignment(String name, FileEntry entry, Namespace present, Map<String, String> values)
            throws SourceException {
        try {
            return entry.mode() == ImportMode.MERGE
                    ? Assignment.merge(entry.namespace(), present, values)
                    : new Assignment(entry.namespace(), entry.mode(), new TreeMap<>(values));
        } catch (IllegalArgumentException e) {
            throw new SourceException(SourceProblem.Kind.MALFORMED, name + ": " + e.getMessage());
        }
    }

    private static Assignment record(String namespace, SortedMap<String, @Nullable String> keys)
            throws SourceException {
        try {
            return new Assignment(namespace, ImportMode.REPLACE, keys);
        } catch (IllegalArgumentException e) {
            throw new SourceException(SourceProblem.Kind.MALFORMED, "the name of a file: " + e.getMessage());
        }
    }

    private List<String> gone(PublicationRecord publicationRecord) {
        return publicationRecord.files().keySet().stream()
                .filter(name -> !files.containsKey(name))
                .toList();
    }

    /** Only what this node had and has no more: one that starts with fewer files than others have removes nothing. */
    private List<String> emptied(PublicationRecord publicationRecord, Set<String> followed) {
        if (!options.content().isEmptyAllowed()) {
            return List.of();
        }
        List<String> present =
                entries.values().stream().map(FileEntry::namespace).toList();
        Map<String, String> dropped = new TreeMap<>(publicationRecord.files());
        dropped.keySet().removeIf(name -> files.containsKey(name) || !followed.contains(name));
        return Requirements.fileNamespaces(dropped).stream()
                .filter(namespace -> !present.contains(namespace))
                .distinct()
                .toList();
    }
}
