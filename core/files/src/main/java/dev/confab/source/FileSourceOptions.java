package dev.confab.source;

import dev.confab.format.ConfigFormat;
import dev.confab.format.FormatLimits;
import dev.confab.internal.findings.Force;
import dev.confab.internal.source.SourceOptions;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.ImportMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Which files a {@link FileSource} follows, and how. Immutable. */
public final class FileSourceOptions {

    private static final Duration LEAST = Duration.ofMillis(10);
    private static final Duration MOST = Duration.ofDays(1);

    static {
        SourceOptions.OF.register(options -> options.values);
    }

    final SourceOptions values;

    private FileSourceOptions(SourceOptions values) {
        this.values = values;
    }

    /**
     * Begins with one file, which is to be in one namespace. It need not exist yet.
     *
     * @param mode what becomes of keys of the namespace that the file does not name: {@link ImportMode#REPLACE} makes the namespace
     *     what the file is, also where somebody put keys by hand; {@link ImportMode#MERGE} leaves what is taken out of the file
     * @throws IllegalArgumentException where its extension names no format, or the namespace cannot be one
     */
    public static Builder file(Path file, String namespace, ImportMode mode) {
        ConfigFormat.of(file);
        requireNamespace(namespace);
        return new Builder(file, false, name -> namespace, namespace, mode);
    }

    /**
     * Begins with the files of a directory, without those below it: {@code orders.yaml} is to be in the namespace {@code
     * <base>/orders}. At most a thousand files; names that begin with a dot, or end as no format does, do not count.
     *
     * @param base where the namespaces of the files are, for instance {@code prod/acme}
     * @param mode as in {@link #file}
     */
    public static Builder directory(Path directory, String base, ImportMode mode) {
        requireNamespace(base);
        return new Builder(directory, true, name -> base + "/" + name.substring(0, name.lastIndexOf('.')), base, mode);
    }

    private static void requireNamespace(String namespace) {
        new Assignment(SystemNamespaces.requireFree(namespace), ImportMode.MERGE, new TreeMap<>());
    }

    /** Collects options. Confined to one thread. */
    public static final class Builder {

        private final Path path;
        private final boolean isDirectory;
        private final ImportMode mode;
        private UnaryOperator<String> namespaces;
        private String name;
        private List<String> profiles = List.of();
        private FormatLimits limits = FormatLimits.DEFAULTS;
        private Duration interval = Duration.ofSeconds(1);
        private Duration debounce = Duration.ofMillis(500);
        private Duration goneAfter = Duration.ofSeconds(5);
        private Duration patience = Duration.ofMinutes(2);
        private boolean isEmptyAllowed;
        private Force force = Force.NONE;
        private Supplier<Optional<String>> gitRevision = Optional::empty;
        private @Nullable String author;
        private Consumer<SourceProblem> onProblem = problem -> {};

        private Builder(
                Path path, boolean isDirectory, UnaryOperator<String> namespaces, String name, ImportMode mode) {
            this.path = path;
            this.isDirectory = isDirectory;
            this.namespaces = namespaces;
            this.name = name;
            this.mode = Objects.requireNonNull(mode, "mode");
        }

        /**
         * Sets in which namespace a file is to be, by its name. No two files in the same one. It runs on the source's thread, and what
         * it throws is a problem of the source.
         */
        public Builder namespaces(UnaryOperator<String> byFileName) {
            namespaces = Objects.requireNonNull(byFileName, "byFileName");
            return this;
        }

        /**
         * Sets the name under which the cluster remembers what was published. Nodes that follow the same files use the same one, so
         * that one of them publishes. Default: the namespace, or the base.
         */
        public Builder name(String newName) {
            requireNamespace(newName);
            name = newName;
            return this;
        }

        /** Sets the active profiles: documents for others are left out. */
        public Builder profiles(String... active) {
            profiles = List.of(active);
            return this;
        }

        /** Sets the bounds on each file. */
        public Builder limits(FormatLimits newLimits) {
            limits = Objects.requireNonNull(newLimits, "newLimits");
            return this;
        }

        /** Sets how often the files are looked at; 1 s by default, 10 ms to a day. */
        public Builder interval(Duration pause) {
            interval = between("interval", LEAST, pause);
            return this;
        }

        /** Sets how long files must stay as they are before they count; 500 ms by default, 10 ms to a day. */
        public Builder debounce(Duration pause) {
            debounce = between("debounce", LEAST, pause);
            return this;
        }

        /** Sets how long a file must be missing before it is gone; 5 s by default, at most a day. */
        public Builder goneAfter(Duration pause) {
            goneAfter = between("goneAfter", Duration.ZERO, pause);
            return this;
        }

        /**
         * Sets how long this node's files may differ from what is published before that is a problem; 2 minutes by default, at most
         * a day. While a change is brought to the machines one after the other, they differ. A deployment that is rolled back
         * waits as long before it gets its earlier files back.
         */
        public Builder patience(Duration pause) {
            patience = between("patience", Duration.ZERO, pause);
            return this;
        }

        /**
         * Lets a file that has no key empty its namespace, and one that goes away while this source follows it. By default neither
         * changes anything: a full disk and a volume that is not mounted look the same.
         */
        public Builder allowEmpty() {
            isEmptyAllowed = true;
            return this;
        }

        /**
         * Sets who knows the git revision of the files, if there is one; it becomes part of the reason. It is asked once for each
         * publication, on the source's thread, and must return. Up to 64 characters count.
         */
        public Builder gitRevision(Supplier<Optional<String>> revision) {
            gitRevision = Objects.requireNonNull(revision, "revision");
            return this;
        }

        /**
         * Publishes files although they break a list, a flag or the like; see {@link dev.confab.model.BreakingWriteException}. The reason of
         * each commit says so. By default the source reports them, and tries again when they or the cluster's values change.
         * It also undoes a rollback or {@code flag off}, so prefer {@link #force(String, String...)}.
         */
        public Builder force() {
            force = force.and(Force.ALL);
            return this;
        }

        /**
         * As {@link #force()}, but only for the refusals with those {@linkplain dev.confab.model.Finding#code codes}.
         *
         * @throws IllegalArgumentException if one is no code
         */
        public Builder force(String code, String... more) {
            force = force.and(Force.of(code, more));
            return this;
        }

        /** Publishes on behalf of that author. Default: the node's name. */
        public Builder as(String newAuthor) {
            author = Objects.requireNonNull(newAuthor, "newAuthor");
            return this;
        }

        /**
         * Sets who is told of each new problem, once and in order. It is called as the node's listeners are, so it may block; the source
         * goes on meanwhile, and a failure of it is logged. The present problem is in {@link FileSource#status}.
         */
        public Builder onProblem(Consumer<SourceProblem> listener) {
            onProblem = Objects.requireNonNull(listener, "listener");
            return this;
        }

        /** @throws IllegalArgumentException where {@link #allowEmpty} stands beside {@link ImportMode#MERGE} */
        public FileSourceOptions build() {
            if (isEmptyAllowed && mode == ImportMode.MERGE) {
                throw new IllegalArgumentException(
                        "allowEmpty() must stand with REPLACE, was MERGE, which removes no key; leave one of them out");
            }
            return new FileSourceOptions(new SourceOptions(
                    name,
                    new SourceOptions.Location(path, isDirectory, limits),
                    new SourceOptions.Content(namespaces, mode, profiles, isEmptyAllowed),
                    new SourceOptions.Timing(interval, debounce, goneAfter, patience),
                    author,
                    force,
                    gitRevision,
                    onProblem));
        }

        private static Duration between(String what, Duration least, Duration given) {
            if (given.compareTo(least) < 0 || given.compareTo(MOST) > 0) {
                throw new IllegalArgumentException(what + " must be " + least + " to " + MOST + ", was " + given);
            }
            return given;
        }
    }
}
