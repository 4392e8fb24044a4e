package dev.confab.internal.format;

import dev.confab.format.ConfigFormat;
import dev.confab.format.FormatLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The documents of a file, parsed once for all that a command asks about them. Needs the library of the format. Immutable. */
public final class ParsedFile {

    private static final int KEYS_SHOWN = 30;

    private final SourceText source;
    private final ConfigFormat format;
    private final List<Document> documents;

    private ParsedFile(SourceText source, ConfigFormat format, List<Document> documents) {
        this.source = source;
        this.format = format;
        this.documents = documents;
    }

    public static ParsedFile read(String name, byte[] bytes, ConfigFormat format) {
        return read(name, FileText.decode(name, bytes), format, FormatLimits.DEFAULTS);
    }

    /** Reads a decoded file. */
    public static ParsedFile read(String name, String text, ConfigFormat format, FormatLimits limits) {
        return read(SourceText.of(name, text, limits), format);
    }

    private static ParsedFile read(SourceText source, ConfigFormat format) {
        List<Document> documents = switch (format) {
            case PROPERTIES -> PropertiesReader.read(source);
            case YAML -> YamlReader.read(source);
            case JSON -> JsonReader.read(source);
        };
        return new ParsedFile(source, format, documents);
    }

    /** Reads a decoded file. Takes properties with repeated keys, as Java does, and warns of them. */
    public static ParsedFile readLeniently(String name, String text, ConfigFormat format, Consumer<String> warn) {
        SourceText source = SourceText.of(name, text, FormatLimits.DEFAULTS);
        if (format != ConfigFormat.PROPERTIES) {
            return read(source, format);
        }
        List<String> repeated = new ArrayList<>();
        List<Document> documents =
                PropertiesReader.readLeniently(source, (key, at) -> repeated.add(key + " (line " + at.line() + ")"));
        if (!repeated.isEmpty()) {
            warn.accept(name + " repeats " + shown(repeated) + "; the last value wins, so remove the earlier lines");
        }
        return new ParsedFile(source, format, documents);
    }

    /** As {@link ConfigFormat#parse}. */
    public Map<String, String> values(List<String> profiles) {
        profiles.forEach(ProfileExpression::requireName);
        return Collections.unmodifiableMap(ProfileFilter.apply(source, documents, new LinkedHashSet<>(profiles)));
    }

    public List<TypedValue> typedValues(List<String> profiles) {
        return ProfileFilter.scalars(source, documents, new LinkedHashSet<>(profiles)).entrySet().stream()
                .map(entry -> TypedValue.of(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** Returns the check of its write, whose messages call it by that name. */
    public FileWriteCheck check(String name, List<String> profiles) {
        Map<String, Scalar> scalars = ProfileFilter.scalars(source, documents, new LinkedHashSet<>(profiles));
        return new FileWriteCheck(
                values(profiles),
                new ForeignValues(name, scalars.entrySet()),
                profiles.isEmpty() ? unusedDocuments(name) : new UnusedDocuments(name, List.of(), Set.of()));
    }

    private UnusedDocuments unusedDocuments(String name) {
        List<Document> unused = new ArrayList<>(documents);
        unused.removeAll(ProfileFilter.active(source, documents, Set.of()));
        return new UnusedDocuments(name, unused, activeProfiles(List.of()));
    }

    /** The keys and values of the documents of all profiles. */
    public List<Map.Entry<String, String>> allEntries() {
        return documents.stream()
                .flatMap(document -> document.values().entrySet().stream())
                .map(entry -> Map.entry(entry.getKey(), entry.getValue().text()))
                .toList();
    }

    /** Those of the documents of all profiles. */
    public ForeignValues allForeignValues() {
        return new ForeignValues(
                source.name(),
                documents.stream()
                        .flatMap(document -> document.values().entrySet().stream())
                        .filter(entry -> !SpringKeys.isDirective(entry.getKey()))
                        .toList());
    }

    /** Reads the text again, so that comments have no effect on how values are read. */
    public FileComments comments(List<String> profiles) {
        if (format == ConfigFormat.JSON) {
            return FileComments.NONE;
        }
        CommentedText text = new CommentedText(source.text());
        Map<Document, List<KeyLine>> lines = format == ConfigFormat.YAML
                ? YamlComments.read(source, documents, text)
                : PropertiesComments.read(source, documents, text);
        Set<String> given = new LinkedHashSet<>(profiles);
        return new KeyComments(text, ProfileFilter.scalars(source, documents, given))
                .collect(ProfileFilter.active(source, documents, given), lines);
    }

    /** The profiles that conditions name, and those that have a group; sorted. */
    public Set<String> namedProfiles() {
        return ProfileFilter.named(documents);
    }

    /** The profiles that the file makes active, includes, or lists in a group. */
    List<String> activatedProfiles() {
        return documents.stream()
                .flatMap(document -> document.values().entrySet().stream())
                .filter(entry -> SpringKeys.isAboutProfiles(entry.getKey()))
                .flatMap(entry -> SpringKeys.split(entry.getValue()).stream())
                .map(Scalar::text)
                .filter(name -> ProfileExpression.isName(name) && !name.contains("${"))
                .toList();
    }

    public boolean hasProfileDocuments() {
        return documents.stream()
                .anyMatch(document -> !SpringKeys.list(document.values(), SpringKeys.ON_PROFILE)
                        .isEmpty());
    }

    /** Whether the file activates other profiles than the given ones. */
    public boolean addsProfiles(List<String> given) {
        return activeProfiles(given).stream().anyMatch(name -> !given.contains(name) && !name.equals("default"));
    }

    /** Names the file's profile groups and includes, which in Spring Boot select documents of other files too, and beans. */
    public Optional<String> groupWarning(List<String> profiles) {
        List<String> keys = documents.stream()
                .flatMap(document -> document.values().keySet().stream())
                .filter(key -> SpringKeys.isIn(key, SpringKeys.GROUP) || SpringKeys.isIn(key, SpringKeys.INCLUDE))
                .map(SpringKeys::withoutIndex)
                .distinct()
                .toList();
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        String others = addsProfiles(profiles)
                ? ", and give --profile " + String.join(",", activeProfiles(profiles))
                        + " for the other files, as far as they name these"
                : "";
        return Optional.of(source.name() + ": Confab applies " + shown(keys)
                + " to this file only, and does not store it; set it in the application's own application.yml"
                + others);
    }

    private Set<String> activeProfiles(List<String> given) {
        return ActiveProfiles.of(
                source, documents.stream().map(Document::values).toList(), new LinkedHashSet<>(given));
    }

    static String shown(List<String> keys) {
        int more = keys.size() - KEYS_SHOWN;
        return more > 0
                ? String.join(", ", keys.subList(0, KEYS_SHOWN)) + " and " + more + " more"
                : String.join(", ", keys);
    }
}
