package dev.confab;

import dev.confab.internal.format.FileFault;
import dev.confab.internal.format.FileProfiles;
import dev.confab.internal.format.ParsedFile;
import dev.confab.internal.format.StoredValues;
import dev.confab.internal.text.Log;
import dev.confab.model.ImportMode;
import java.util.ArrayList;
import java.util.List;

/** Checks a file before an application imports it into a namespace, by what this node has. Immutable. */
record ImportChecks(WriteContext context, String namespace, ImportMode mode) {

    private static final Log LOG = Log.of(ImportChecks.class);

    /** Throws a {@link dev.confab.format.ConfigFormatException} for the faults that are not forced, and logs the others. */
    void require(String source, ParsedFile file, List<String> profiles) {
        StoredValues stored = StoredValues.of(context.node().replica().state(), context.keyring());
        List<FileFault> faults =
                new ArrayList<>(FileProfiles.ofSomeFiles().add(file).faults(source, profiles));
        faults.addAll(file.check(source, profiles).faults(namespace, mode, stored));
        List<FileFault> refusals = FileFault.refusals(faults, context.force(), warning -> LOG.warn("{}", warning));
        if (!refusals.isEmpty()) {
            throw FileFault.exception(refusals);
        }
    }
}
