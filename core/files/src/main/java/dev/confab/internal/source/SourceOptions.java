package dev.confab.internal.source;

import dev.confab.format.FormatLimits;
import dev.confab.internal.access.ApiAccess;
import dev.confab.internal.findings.Force;
import dev.confab.model.ImportMode;
import dev.confab.source.FileSourceOptions;
import dev.confab.source.SourceProblem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What an application said in {@link dev.confab.source.FileSourceOptions}, whose builder explains each. Immutable.
 *
 * @param author null for the node itself
 */
public record SourceOptions(
        String name,
        Location location,
        Content content,
        Timing timing,
        @Nullable String author,
        Force force,
        Supplier<Optional<String>> gitRevision,
        Consumer<SourceProblem> onProblem) {

    /** What a source needs of its {@link FileSourceOptions}. */
    public static final ApiAccess<Function<FileSourceOptions, SourceOptions>> OF =
            ApiAccess.to(FileSourceOptions.class);

    /** Where the files are, and the bounds on each. Immutable. */
    public record Location(Path path, boolean isDirectory, FormatLimits limits) {}

    /** What of the files is published, and to where. Immutable. */
    public record Content(
            UnaryOperator<String> namespaces, ImportMode mode, List<String> profiles, boolean isEmptyAllowed) {}

    /** How long to wait for what. Immutable. */
    public record Timing(Duration interval, Duration debounce, Duration goneAfter, Duration patience) {}
}
