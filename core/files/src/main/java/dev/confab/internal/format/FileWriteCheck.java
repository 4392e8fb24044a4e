package dev.confab.internal.format;

import dev.confab.internal.schema.Schema;
import dev.confab.internal.state.KeyGroups;
import dev.confab.model.ImportMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Checks the write of one file for {@link ForeignValues} and for a {@linkplain UnusedDocuments forgotten profile}. Plans, imports and file
 * sources all use it; get it from {@link ParsedFile#check}. Immutable.
 */
public final class FileWriteCheck {

    private final Map<String, String> values;
    private final ForeignValues foreign;
    private final UnusedDocuments unused;

    FileWriteCheck(Map<String, String> values, ForeignValues foreign, UnusedDocuments unused) {
        this.values = values;
        this.foreign = foreign;
        this.unused = unused;
    }

    /** Whether it finds nothing, whatever is stored. */
    public boolean isEmpty() {
        return foreign.isEmpty() && unused.isEmpty();
    }

    /** The faults of the file if nothing is stored. */
    public List<FileFault> faults(String namespace, Function<String, Schema> schemas) {
        return foreign.faults(namespace, schemas);
    }

    /** The faults of a write of the whole file. */
    public List<FileFault> faults(String namespace, ImportMode mode, StoredValues cluster) {
        return faults(namespace, mode, cluster, key -> false);
    }

    /**
     * The faults of a write of the file that spares some keys.
     *
     * @param isLeft whether the write leaves a key as it is, whatever the file says
     */
    public List<FileFault> faults(String namespace, ImportMode mode, StoredValues cluster, Predicate<String> isLeft) {
        if (isEmpty()) {
            return List.of();
        }
        StoredNamespace stored = new StoredNamespace(namespace, cluster);
        Set<String> replaced =
                mode == ImportMode.REPLACE ? stored.keys() : KeyGroups.replaced(values.keySet(), stored.keys());
        Predicate<String> isWritten = key -> (values.containsKey(key) || replaced.contains(key)) && !isLeft.test(key);
        List<FileFault> faults = new ArrayList<>(unused.faults(values, stored, isWritten));
        faults.addAll(foreign.faults(values, stored, isWritten, cluster::schema));
        return faults;
    }
}
