package dev.confab.internal.source;

import dev.confab.internal.state.Command;
import dev.confab.model.Finding;
import java.util.List;
import java.util.SortedMap;

/**
 * What is to be written. Immutable.
 *
 * @param files checksums by name, of what it publishes
 * @param id of the content
 * @param warnings of the keys that it leaves out
 */
record Publication(
        SortedMap<String, String> files, String id, String reason, Command.Assign command, List<Finding> warnings) {}
