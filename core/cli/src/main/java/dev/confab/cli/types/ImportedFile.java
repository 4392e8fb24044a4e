package dev.confab.cli.types;

import dev.confab.cli.client.ClusterClient;
import dev.confab.format.ConfigFormat;
import dev.confab.internal.format.FileComments;
import dev.confab.internal.format.FileFault;
import dev.confab.internal.format.FileProfiles;
import dev.confab.internal.format.FileWriteCheck;
import dev.confab.internal.format.ParsedFile;
import dev.confab.internal.format.TypedValue;
import dev.confab.sealing.PublicSealKey;
import java.util.List;
import java.util.Map;

/**
 * The values of a file for the active profiles, with their types and comments. Immutable.
 *
 * @param types without those of sealed texts, which are unknown
 * @param profileFaults of the given profiles that the file does not name
 */
public record ImportedFile(
        Map<String, String> values,
        List<TypedValue> types,
        FileComments comments,
        FileWriteCheck check,
        List<FileFault> profileFaults) {

    /** A properties file has no types. */
    public static ImportedFile of(String name, ParsedFile file, ConfigFormat format, List<String> profiles) {
        Map<String, String> values = file.values(profiles);
        List<TypedValue> types = format == ConfigFormat.PROPERTIES
                ? List.of()
                : file.typedValues(profiles).stream()
                        .filter(value -> PublicSealKey.idOf(value.text()).isEmpty())
                        .toList();
        return new ImportedFile(
                values,
                types,
                file.comments(profiles),
                file.check(name, profiles),
                FileProfiles.ofSomeFiles().add(file).faults(name, profiles));
    }

    /** Names the keys that lose their types in an import without rules; {@link ImportWithRules} is the one with rules. */
    public void warnOfLostTypes(ClusterClient cluster, String namespace) {
        if (!types.isEmpty()) {
            TypeWarning.of(types, LayerSchemas.read(cluster, namespace)).ifPresent(cluster.program()::warn);
        }
    }

    /** Without the texts, which may be secrets. */
    @Override
    public String toString() {
        return values.keySet().toString();
    }
}
