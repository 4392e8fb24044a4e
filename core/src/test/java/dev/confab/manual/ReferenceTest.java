package dev.confab.manual;

import static dev.confab.testing.GeneratedTable.code;
import static dev.confab.testing.GeneratedTable.plain;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.format.FormatLimits;
import dev.confab.internal.json.Json;
import dev.confab.internal.options.Option;
import dev.confab.internal.options.OptionTable;
import dev.confab.model.Limit;
import dev.confab.testing.GeneratedTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The tables of options, limits and exceptions agree with the code. Commands, routes and metrics are checked in their packages. */
final class ReferenceTest {

    private static final Path REFERENCE = Path.of("../docs/reference");
    private static final Path METADATA =
            Path.of("spring/src/main/resources/META-INF/spring-configuration-metadata.json");
    private static final Pattern API_SOURCE =
            Pattern.compile("(core/(?!cli/)\\w+|gossip)/src/main/java/(?!.*/internal/).*\\.java");
    private static final Pattern EXCEPTION_CLASS = Pattern.compile("public (?:\\w+ )*class (\\w+Exception)\\b");
    private static final Pattern EXCEPTION_ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\|");
    private static final long KIB = 1024;
    private static final long MIB = KIB * KIB;

    @Test
    void shouldMakeThePageOfOptionsAndSpringsMetadataFromTheTable() throws IOException {
        List<Map<String, Object>> properties = new ArrayList<>();
        for (Option option : OptionTable.ALL) {
            properties.add(property(
                    OptionTable.PREFIX + option.name(), option.type(), option.description(), option.byDefault()));
        }
        properties.add(property(
                "management.health.confab.enabled",
                "java.lang.Boolean",
                "Whether the health of the application includes that of its Confab node.",
                "true"));
        GeneratedTable table = new GeneratedTable("Property", "Default", "Meaning");
        properties.forEach(one -> table.addRow(
                code("" + one.get("name")),
                code("" + one.getOrDefault("defaultValue", "")),
                plain("" + one.get("description"))));
        String metadata = Json.indented(Json.object()
                .with(
                        "groups",
                        List.of(Json.object("name", "confab", "description", "The Confab node of the application.")))
                .with("properties", properties)
                .with("hints", List.of()));
        if (Boolean.getBoolean("confab.docs.write")) {
            Files.writeString(METADATA, metadata);
        }

        table.assertCurrent(REFERENCE.resolve("options.md"), "options");
        assertThat(METADATA).as("rewrite it with -Dconfab.docs.write=true").hasContent(metadata);
    }

    private static Map<String, Object> property(String name, String type, String description, String byDefault) {
        Object value = byDefault.isEmpty()
                ? null
                : switch (type) {
                    case "java.lang.Boolean" -> Boolean.valueOf(byDefault);
                    case "java.lang.Integer" -> Integer.valueOf(byDefault);
                    default -> byDefault;
                };
        return Json.object("name", name, "type", type, "description", description, "defaultValue", value);
    }

    @Test
    void shouldListTheDefaultLimitsOfACluster() throws IOException {
        GeneratedTable table = new GeneratedTable("`Limit`", "Default");
        for (Limit limit : Limit.values()) {
            table.addRow(code(limit.name()), defaultWithUnit(limit));
        }

        table.assertCurrent(REFERENCE.resolve("limits.md"), "cluster-limits");
    }

    @Test
    void shouldListTheDefaultLimitsOfAFile() throws IOException {
        FormatLimits limits = FormatLimits.DEFAULTS;
        GeneratedTable table = new GeneratedTable("`FormatLimits`", "Default");
        table.addRow("`fileBytesMax`", bytes(limits.fileBytesMax()));
        table.addRow("`documentsMax`", number(limits.documentsMax()));
        table.addRow("`nestingMax`", number(limits.nestingMax()));
        table.addRow("`aliasesMax`", number(limits.aliasesMax()));
        table.addRow("`keysMax`", number(limits.keysMax()));
        table.addRow("`flatCharsMax`", number(limits.flatCharsMax()));

        table.assertCurrent(REFERENCE.resolve("limits.md"), "file-limits");
    }

    @Test
    void shouldExplainEachExceptionOfTheApi() {
        List<String> declared = Repository.files()
                .filter(file -> API_SOURCE.matcher(Repository.name(file)).matches())
                .flatMap(file -> matches(EXCEPTION_CLASS, file).stream())
                .toList();

        assertThat(matches(EXCEPTION_ROW, REFERENCE.resolve("exceptions.md")))
                .as("the rows of docs/reference/exceptions.md")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(declared);
    }

    private static List<String> matches(Pattern pattern, Path file) {
        return pattern.matcher(Repository.text(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static String defaultWithUnit(Limit limit) {
        if (limit == Limit.SCHEDULE_AHEAD_MILLIS) {
            return Duration.ofMillis(limit.byDefault()).toDays() + " days";
        }
        return limit.name().endsWith("_BYTES") ? bytes(limit.byDefault()) : number(limit.byDefault());
    }

    private static String bytes(long bytes) {
        if (bytes % MIB == 0) {
            return bytes / MIB + " MiB";
        }
        return bytes % KIB == 0 ? bytes / KIB + " KiB" : number(bytes);
    }

    private static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
