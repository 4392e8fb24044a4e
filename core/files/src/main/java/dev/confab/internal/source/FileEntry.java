package dev.confab.internal.source;

import dev.confab.internal.state.access.Requirements;
import dev.confab.model.ImportMode;
import java.util.List;

/**
 * One file as it stands in the record of what was published: all that decides what its publication writes. Immutable.
 *
 * @param checksum of its bytes
 */
record FileEntry(String checksum, ImportMode mode, List<String> profiles, String namespace) {

    /** The namespace stands last: it may have spaces. */
    String text() {
        return "sha256=" + checksum + " mode=" + mode
                + (profiles.isEmpty() ? "" : " profiles=" + String.join(",", profiles)) + Requirements.FILE_NAMESPACE
                + namespace;
    }
}
