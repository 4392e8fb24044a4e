package dev.confab.cli.migrate;

import dev.confab.cli.RefusedException;
import dev.confab.internal.format.SpringKeys;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.MalformedTextException;
import dev.confab.internal.text.Passwords;
import dev.confab.internal.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What Spring Cloud Config answers for one application. Immutable.
 *
 * @param names those for which the server was asked, the strongest last; one of them is the application
 * @param profiles empty if the answer does not say
 * @param sources the strongest first
 * @param values what the application binds, in its order
 */
record Answer(
        String application,
        List<String> names,
        List<String> profiles,
        List<Source> sources,
        Map<String, String> values) {

    static final int BYTES_MAX = 64 << 20;

    /** Such as {@code file:/repo/application-prod.yml (document #1)} and {@code vault:application,prod}. */
    private static final Pattern SHARED_NAME = Pattern.compile(
            "^overrides$|(?:^|[/\\\\:\\[])application(?:[-,][^/\\\\\\]]*)?(?:\\.\\w+|/[\\w-]*)?(?:]| \\(document|$)");

    /**
     * @param name never printed, since the address of a repository can have a password
     * @param textKeys those whose values are strings that are not empty; a decrypted value is never a JSON number or boolean
     */
    record Source(String name, Map<String, String> values, Set<String> textKeys) {

        /** The profiles that a document asks for; none if it always applies. */
        List<String> condition() {
            return values.entrySet().stream()
                    .filter(entry -> SpringKeys.isCondition(entry.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
        }

        /** Whether its name, its condition or a group has that profile as a word. Each backend has its own form of source names. */
        boolean mentions(String profile) {
            Stream<String> directives = values.entrySet().stream()
                    .filter(entry -> SpringKeys.isDirective(entry.getKey()))
                    .map(entry -> SpringKeys.isCondition(entry.getKey()) ? entry.getValue() : entry.getKey());
            Pattern word = Pattern.compile("(?<!\\w)" + Pattern.quote(profile) + "(?!\\w)");
            return Stream.concat(Stream.of(name), directives).anyMatch(word.asPredicate());
        }

        boolean isFor(List<String> profiles) {
            return condition().equals(profiles)
                    || profiles.stream().anyMatch(profile -> name.contains("-" + profile + "."));
        }
    }

    Answer(String application, List<String> profiles, List<Source> sources) {
        this(application, List.of(application), profiles, sources, merged(sources));
    }

    /** Returns the answer for a name such as {@code common,orders} as that of one application, which is among those names. */
    Answer as(String name) {
        return new Answer(name, split(application), profiles, sources, values);
    }

    /** Its config names other than its own and {@code application}, the strongest first. */
    List<String> otherNames() {
        List<String> others = new ArrayList<>(names);
        others.removeAll(List.of(application, ConfigServer.SHARED_APPLICATION));
        Collections.reverse(others);
        return others;
    }

    /** The entries of all sources, including those that a stronger source overrides. */
    Stream<Map.Entry<String, String>> entries() {
        return sources.stream().flatMap(source -> source.values.entrySet().stream());
    }

    /** Splits a list of names or profiles at its commas. */
    static List<String> split(String list) {
        return Stream.of(list.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    static Answer read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return read(file.toString(), in);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    Escapes.line("expected an http:// or https:// address, or a readable file, found "
                            + Passwords.masked(file.toString()).replaceFirst(".*@", "")));
        }
    }

    /** @param origin where it comes from, for messages */
    static Answer read(String origin, InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) {
            throw new RefusedException(List.of(
                    origin + " has more than " + (BYTES_MAX >> 20) + " MiB, which is too large for a namespace"));
        }
        try {
            JsonObject body = JsonObject.parse(UserText.decode(origin, bytes));
            if (!(body.members().get("propertySources") instanceof List<?> sources)) {
                throw new IllegalArgumentException("it has no propertySources");
            }
            List<String> profiles = body.members().get("profiles") instanceof List<?> listed
                    ? listed.stream()
                            .flatMap(one -> split(String.valueOf(one)).stream())
                            .toList()
                    : List.of();
            return new Answer(
                    body.text("name"),
                    profiles,
                    sources.stream().map(Answer::source).toList());
        } catch (MalformedTextException e) {
            throw new RefusedException(List.of(String.valueOf(e.getMessage())));
        } catch (IllegalArgumentException e) {
            throw new RefusedException(List.of(origin
                    + " is not the JSON that a Config Server answers at /APPLICATION/PROFILES: " + e.getMessage()));
        }
    }

    /**
     * What a client may bind instead. One with {@code spring.config.import} asks before and after it knows its profiles, so a document for
     * a profile can end up above sources that the server ranks higher.
     */
    Stream<Map<String, String>> valuesOfOtherClients() {
        return sources.stream()
                .map(Source::condition)
                .filter(profiles -> !profiles.isEmpty())
                .distinct()
                .map(profiles -> sources.stream()
                        .sorted(Comparator.comparing(source -> !source.isFor(profiles)))
                        .toList())
                .filter(ranked -> !ranked.equals(sources))
                .map(Answer::merged);
    }

    /** The keys that a stronger source spells otherwise. That is one key to a bean, but two to a map. */
    Stream<String> respelled() {
        Set<String> uniform = values.keySet().stream().map(KeyGroups::uniform).collect(Collectors.toSet());
        return sources.stream()
                .flatMap(source -> source.values.keySet().stream())
                .filter(key -> !values.containsKey(key) && uniform.contains(KeyGroups.uniform(key)));
    }

    static Map<String, String> merged(List<Source> sources) {
        return SpringKeys.merged(sources.stream().map(Source::values).toList());
    }

    /** The sources whose files belong to one of the {@link #otherNames}; for {@code application}, the shared files. */
    List<Source> sourcesNamedAfter(String name) {
        return sources.stream()
                .filter(source -> !name.equals(application) && nameOf(source).equals(Optional.of(name)))
                .toList();
    }

    /** {@code orders-db.yml} belongs to the name {@code orders-db} rather than to a profile of {@code orders}. */
    private Optional<String> nameOf(Source source) {
        return names.stream()
                .filter(name -> Pattern.compile("[/\\\\:\\[]" + Pattern.quote(name)
                                + "([/\\\\]application|(-[\\w-]*)?\\.(ya?ml|properties))")
                        .matcher(source.name)
                        .find())
                .max(Comparator.comparingInt(String::length))
                .or(() -> Optional.of(ConfigServer.SHARED_APPLICATION)
                        .filter(name -> SHARED_NAME.matcher(source.name).find()));
    }

    /** The keys whose values the server has not decrypted. It renames one that it has failed on. */
    Stream<String> undecrypted() {
        return entries()
                .filter(entry -> entry.getValue().startsWith("{cipher}")
                        || (entry.getKey().startsWith("invalid.")
                                && entry.getValue().equals("<n/a>")))
                .map(Map.Entry::getKey);
    }

    private static Source source(@Nullable Object json) {
        if (!(json instanceof Map<?, ?> source && source.get("source") instanceof Map<?, ?> members)) {
            throw new IllegalArgumentException("a property source has no values");
        }
        Map<String, String> values = new LinkedHashMap<>();
        Set<String> textKeys = new HashSet<>();
        members.forEach((key, member) -> {
            // The second version of the format wraps each value with its origin.
            Object value = member instanceof Map<?, ?> wrapped && wrapped.containsKey("origin")
                    ? wrapped.get("value")
                    : member;
            text(key.toString(), value).ifPresent(text -> values.put(key.toString(), text));
            if (value instanceof String text && !text.isEmpty()) {
                textKeys.add(key.toString());
            }
        });
        return new Source(String.valueOf(source.get("name")), values, textKeys);
    }

    private static Optional<String> text(String key, @Nullable Object value) {
        if (Map.of().equals(value) || List.of().equals(value)) {
            return Optional.of("");
        } else if (value instanceof Map || value instanceof List) {
            throw new IllegalArgumentException("the value of " + key + " is nested");
        }
        return Optional.ofNullable(value).map(Object::toString);
    }
}
