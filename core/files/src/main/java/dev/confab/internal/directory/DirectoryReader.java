package dev.confab.internal.directory;

import dev.confab.format.ConfigFile;
import dev.confab.format.ConfigFormat;
import dev.confab.format.ConfigFormatException;
import dev.confab.format.FormatLimits;
import dev.confab.internal.findings.Force;
import dev.confab.internal.format.FileFault;
import dev.confab.internal.format.FileProfiles;
import dev.confab.internal.format.FileWriteCheck;
import dev.confab.internal.format.ForeignContent;
import dev.confab.internal.format.ParsedFile;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.text.Escapes;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads all files of a {@link ConfigDirectory}, and warns of what their authors may have meant otherwise. Used once. */
final class DirectoryReader {

    private static final Pattern DOCUMENT = Pattern.compile("(?i).*\\.(md|txt|adoc|pub)|README|LICENSE|(CODE)?OWNERS");
    private static final Pattern SHARED_IN_SPRING_CLOUD = Pattern.compile("(.*/)?application|application-[^/]+");
    private static final Pattern WITH_PROFILE =
            Pattern.compile("[^/]+-(dev|development|test|qa|uat|stage|staging|prod|production|local|docker|cloud)");

    private final Path directory;
    private final @Nullable String path;
    private final List<String> profiles;
    private final Consumer<String> warn;
    private final ConfigDirectory read = new ConfigDirectory(new TreeMap<>(), new TreeMap<>());
    private final Map<List<Object>, Path> seen = new HashMap<>();
    private final FileProfiles knownProfiles;
    private final List<RuntimeException> failures = new ArrayList<>();
    private boolean hasNamedSpringCloud;

    DirectoryReader(Path directory, @Nullable String path, List<String> profiles, Consumer<String> warn) {
        this.directory = directory;
        this.path = path;
        this.profiles = profiles;
        this.warn = warn;
        this.knownProfiles = path == null ? FileProfiles.ofAllFiles() : FileProfiles.ofSomeFiles();
    }

    /** @param isForCluster whether its faults are left to the checks of a write, and not only warned of */
    ConfigDirectory read(boolean isForCluster) {
        for (Path file : ConfigDirectory.files(directory)) {
            try {
                visit(file);
            } catch (UnusableFileException | ConfigFormatException | UncheckedIOException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.size() == 1
                    ? failures.get(0)
                    : new UnusableFileException(failures.stream()
                            .map(failure -> String.valueOf(failure.getMessage()))
                            .collect(Collectors.joining("\n")));
        }
        List<FileFault> faults = isForCluster ? knownProfiles.faults(directory.toString(), profiles) : List.of();
        if (faults.isEmpty()) {
            knownProfiles
                    .unknown(profiles)
                    .forEach(profile ->
                            warn.accept("no document is for the profile " + profile + ", so it changes no value"));
        }
        if (!isForCluster) {
            read.checks()
                    .forEach((namespace, check) ->
                            FileFault.refusals(check.faults(namespace, this::schema), Force.ALL, warn));
        }
        return new ConfigDirectory(read.values(), read.rules(), read.checks(), faults);
    }

    private Schema schema(String namespace) {
        return Schema.of(read.rules().getOrDefault(namespace, List.of()));
    }

    private void visit(Path file) {
        String namespace = NamespaceFiles.namespace(directory.relativize(file)).orElse(null);
        if (namespace == null) {
            if (!DOCUMENT.matcher(String.valueOf(file.getFileName())).matches()) {
                warn.accept(file + " is skipped: it does not end with .yml, .yaml, .properties, .json or .schema");
            }
            return;
        }
        if (!hasNamedSpringCloud
                && (SHARED_IN_SPRING_CLOUD.matcher(namespace).matches()
                        || WITH_PROFILE.matcher(namespace).matches())) {
            hasNamedSpringCloud = true;
            warn.accept(file + " is named as in Spring Cloud Config, but here each file is a namespace of its own, and "
                    + namespace + " is merged with no other" + ForeignContent.SEE_GUIDE);
        }
        if (ConfigDirectory.isIn(path, namespace)) {
            add(namespace, file);
        } else if (namespace.equals("global") || ConfigDirectory.isIn(namespace, String.valueOf(path))) {
            warn.accept(
                    file + " is a layer of " + path + ", but --in leaves it out; plan it too, with --in " + namespace);
        }
    }

    /** An empty file may have been cut off, so it removes nothing. */
    private void add(String namespace, Path file) {
        Path other = seen.put(List.of(namespace, NamespaceFiles.isSchema(file)), file);
        if (other != null) {
            throw new UnusableFileException(
                    Escapes.line(other + " and " + file + " are both for " + namespace + "; keep one"));
        }
        byte[] bytes = ConfigFile.bytes(file, FormatLimits.DEFAULTS);
        boolean isEmpty = NamespaceFiles.isSchema(file)
                ? read.rules()
                        .computeIfAbsent(namespace, absent -> SchemaFile.read(file.toString(), bytes))
                        .isEmpty()
                : read.values()
                        .computeIfAbsent(namespace, absent -> values(namespace, file, bytes))
                        .isEmpty();
        if (isEmpty) {
            throw new UnusableFileException(Escapes.line(file + " is empty; fill or delete it (a cluster keeps what "
                    + namespace + " has until confab plan --prune)"));
        }
    }

    private Map<String, String> values(String namespace, Path file, byte[] bytes) {
        ForeignContent.fileWarning(file.toString(), bytes).ifPresent(warn);
        ConfigFormat format = ConfigFormat.of(file);
        Map<String, String> values = ConfigFile.parse(
                file.toString(), bytes, format, FormatLimits.DEFAULTS, profiles.toArray(String[]::new));
        ParsedFile parsed = ParsedFile.read(file.toString(), bytes, format);
        if (parsed.addsProfiles(profiles)) {
            parsed.groupWarning(profiles).ifPresent(warn);
        }
        List<String> known = parsed.namedProfiles().stream()
                .filter(profile -> !profile.equals("default"))
                .toList();
        knownProfiles.add(parsed);
        if (values.isEmpty() && !known.isEmpty()) {
            throw new UnusableFileException(Escapes.line(file + " has no value for "
                    + (profiles.isEmpty() ? "the default profile" : String.join(", ", profiles))
                    + ", only documents for " + String.join(", ", known)
                    + "; correct the profiles, or give the file a value for them"));
        }
        FileWriteCheck check = parsed.check(file.toString(), profiles);
        if (!check.isEmpty()) {
            read.checks().put(namespace, check);
        }
        if (!known.isEmpty() && profiles.isEmpty()) {
            warn.accept(file + " has documents for " + String.join(", ", known)
                    + ", and there is no --profile to choose them");
        }
        return values;
    }
}
