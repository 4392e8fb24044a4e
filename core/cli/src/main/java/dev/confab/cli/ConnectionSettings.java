package dev.confab.cli;

import dev.confab.internal.options.OptionTexts;
import dev.confab.internal.options.TextOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How to reach a cluster, by the names that a Spring Boot application has for it: {@code seeds} is {@code --seeds}, else the variable {@code
 * CONFAB_SEEDS}, else {@code confab.seeds} in a file. Immutable.
 */
public record ConnectionSettings(Map<String, ?> said, Map<String, String> environment, Map<String, String> file) {

    /**
     * Reads the file, if there is one.
     *
     * @param config null for the one that the environment names, else that of the user, which may be missing
     */
    static ConnectionSettings of(Map<String, ?> said, Map<String, String> environment, @Nullable Path config) {
        String named = environment.get("CONFAB_CONFIG");
        if (config != null || named != null) {
            return new ConnectionSettings(
                    said, environment, OptionTexts.read(config != null ? config : Path.of(String.valueOf(named))));
        }
        Path own = home(environment).resolve(".confab.properties");
        return new ConnectionSettings(said, environment, Files.exists(own) ? OptionTexts.read(own) : Map.of());
    }

    public Path home() {
        return home(environment);
    }

    private static Path home(Map<String, String> environment) {
        return Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
    }

    /** Adds the options of one command to what the command line says. */
    public ConnectionSettings with(Map<String, ?> more) {
        Map<String, Object> all = new HashMap<>(said);
        all.putAll(more);
        return new ConnectionSettings(all, environment, file);
    }

    /** What the command line alone may say: environment and file may be those of an application, which has its own address. */
    public Optional<String> findSaid(String name) {
        return Optional.<Object>ofNullable(said.get(name)).map(String::valueOf);
    }

    public Optional<String> find(String name) {
        return findEvenIfBlank(name).filter(value -> !value.isBlank());
    }

    /** For a setting that an empty shell variable must not turn off. */
    Optional<String> findEvenIfBlank(String name) {
        return findSaid(name).or(() -> inEnvironment(name)).or(() -> inFile(name));
    }

    private Optional<String> inEnvironment(String name) {
        return OptionTexts.ofVariables(environment).find(name);
    }

    private Optional<String> inFile(String name) {
        return OptionTexts.ofProperties(file).find(name);
    }

    /** Returns those of the names that the first source with any of them has: the command line, the environment, or the file. */
    public List<String> firstGiven(String... names) {
        return Stream.<Predicate<String>>of(
                        said::containsKey,
                        name -> inEnvironment(name).isPresent(),
                        name -> inFile(name).isPresent())
                .map(source -> Stream.of(names).filter(source).toList())
                .filter(given -> !given.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /**
     * The URL of the HTTP API; absent if there is none, or seeds or a discovery come from an earlier source.
     *
     * @throws IllegalArgumentException if the command line has both, or an empty URL
     */
    public Optional<String> url() {
        List<String> given = firstGiven("url", "seeds", "discovery");
        if (findSaid("url").filter(url -> given.size() > 1 || url.isBlank()).isPresent()) {
            throw new IllegalArgumentException(
                    "--url must not be empty, and takes the place of --seeds and --discovery");
        }
        return given.contains("url") ? find("url") : Optional.empty();
    }

    /** As {@link #url}, but absent if the command could also join and the URL is not on the command line. */
    public Optional<String> urlWithoutAlternative() {
        return url().filter(url -> findSaid("url").isPresent()
                || find("seeds").or(() -> find("discovery")).isEmpty());
    }

    /** The elements of a list with commas; empty if it is not set. */
    public List<String> findAll(String name) {
        return find(name).map(TextOptions::items).orElse(List.of());
    }

    /**
     * The name by which a command finds the cluster; absent if it uses seeds. It never uses both, since they may lead to different clusters.
     * Seeds come first, unless only the discovery is on the command line. An application's environment may name a discovery beside them.
     */
    Optional<String> discovery() {
        boolean isOnlyFlag =
                findSaid("discovery").isPresent() && findSaid("seeds").isEmpty();
        return isOnlyFlag || find("seeds").isEmpty() ? find("discovery") : Optional.empty();
    }

    /**
     * The seeds of a command; empty if it has a {@link #discovery}.
     *
     * @throws IllegalArgumentException if it has neither
     */
    public List<String> seeds() {
        if (discovery().isPresent()) {
            return List.of();
        }
        if (find("seeds").isEmpty()) {
            throw new IllegalArgumentException("it is not said where the cluster is: give --seeds HOST:PORT,"
                    + " CONFAB_SEEDS, or confab.seeds in ~/.confab.properties; or --discovery NAME:PORT; or --url URL");
        }
        return findAll("seeds");
    }

    /**
     * The names of the voters' certificates; empty if they are not set.
     *
     * @throws IllegalArgumentException if they are set, but a name is empty
     */
    public List<String> voters() {
        return findEvenIfBlank("tls.voters").map(TextOptions::voters).orElse(List.of());
    }

    /**
     * Returns the value of that option.
     *
     * @throws IllegalArgumentException if it is nowhere
     */
    public String require(String name) {
        return find(name)
                .orElseThrow(() -> new IllegalArgumentException("--" + name.replace('.', '-') + " must be given too"));
    }
}
