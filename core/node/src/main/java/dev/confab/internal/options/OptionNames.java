package dev.confab.internal.options;

import dev.confab.internal.layers.SimilarNames;
import dev.confab.model.Limit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names {@code confab.*} that are an option of any program, since one file may serve a node, a client, an agent and the command line.
 * Any other name fails a start: with {@code confab.data-dir}, a node would keep nothing on disk.
 *
 * <p>Front ends pass no secrets here: a private key may be mounted as {@code confab.key}. Of variables and system properties they pass
 * only the {@linkplain #mistyped mistyped} ones, since Kubernetes, builds and {@code Overrides} use the same prefix.
 */
public enum OptionNames {
    /** As Spring Boot reads a file: case, dashes and underscores do not count, but dots do. */
    WITH_DOTS,
    /** As Quarkus, the command line and plain Java do: dots do not count either. */
    WITHOUT_DOTS;

    /** The indexes of lists, and the brackets or quotes around the key of a map. */
    private static final Pattern INDEX_OR_QUOTE = Pattern.compile("[\\[._]\\d+\\b|[]\"]");

    /** Kubernetes sets these variables for each service whose name begins with "confab". */
    private static final Pattern OF_A_SERVICE =
            Pattern.compile("CONFAB(_.+)?_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT(_\\d+_(TCP|UDP|SCTP).*)?)");

    private static final String NAMESPACE = OptionTable.PREFIX + "namespace";
    private static final String LABELS = OptionTable.PREFIX + "labels.";

    /** How many letters a name must share with the beginning of an option to be taken for it. */
    private static final int SHARED_MIN = 4;

    private static final List<String> ALL = Stream.of(
                    OptionTable.ALL.stream().map(Option::name),
                    Stream.of(Limit.values())
                            .map(limit -> "limits."
                                    + limit.name().toLowerCase(Locale.ROOT).replace('_', '-')),
                    CommandLineNames.IN_A_FILE.stream())
            .flatMap(names -> names)
            .map(name -> OptionTable.PREFIX + name)
            .toList();

    /**
     * Checks the names of the properties {@code confab.*} and the variables that have a value. Leave out empty ones: YAML has them for an empty group.
     *
     * @throws IllegalArgumentException if any is no option; the message has them all, with the nearest options
     */
    public void requireKnown(Collection<String> names) {
        List<String> unknown = unknown(names);
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("there is no option "
                    + unknown.stream().map(OptionNames::withNearest).collect(Collectors.joining(", "))
                    + "; correct or remove " + (unknown.size() == 1 ? "it" : "them")
                    + ", see docs/reference/options.md");
        }
    }

    /** As {@link #requireKnown}, for an application without a namespace. It has no node, so only a mistyped namespace counts. */
    public void refuseMistypedNamespace(Collection<String> names) {
        requireKnown(names.stream()
                .filter(name -> nearest(name).equals(Optional.of(NAMESPACE)))
                .toList());
    }

    /** Returns those of the variables or system properties that {@linkplain #resemblesOption resemble an option}, but are none. Leave out empty ones. */
    public List<String> mistyped(Collection<String> names) {
        return unknown(names).stream()
                .filter(name -> !(isVariable(name) && isOfAnotherProgram(name)) && resemblesOption(name))
                .toList();
    }

    /** Whether Kubernetes sets a variable of that name for a service, or only the command line reads that name. */
    public static boolean isOfAnotherProgram(String name) {
        return OF_A_SERVICE.matcher(name).matches() || CommandLineNames.contains(OptionTexts.folded(name));
    }

    /** Whether the name begins with {@code CONFAB_}, in any case. */
    public static boolean isVariable(String name) {
        return name.regionMatches(true, 0, OptionTexts.VARIABLE_PREFIX, 0, OptionTexts.VARIABLE_PREFIX.length());
    }

    /** Whether the name is an option, is a typo or two away from one, or is one cut short, as {@code confab.data-dir} is. */
    public static boolean resemblesOption(String name) {
        String typed = letters(name);
        List<String> all = ALL.stream().map(OptionNames::letters).toList();
        String[] words = dotted(name).split("\\.", -1);
        return !SimilarNames.to(typed, all).isEmpty()
                || (words.length > 2 && SimilarNames.isTypoOf(words[1], "labels"))
                || (typed.length() >= SHARED_MIN && all.stream().anyMatch(known -> known.startsWith(typed)));
    }

    private List<String> unknown(Collection<String> names) {
        if (names.isEmpty()) {
            return List.of();
        }
        Set<String> properties = new HashSet<>();
        Set<String> variables = new HashSet<>(); // Spring Boot takes an underscore for each dash, or for none
        for (String known : ALL) {
            properties.add(withoutIgnored(known));
            variables.add(withoutIgnored(known.replace('-', '.')));
        }
        return names.stream()
                .filter(name -> !dotted(name).startsWith(LABELS)
                        && !properties.contains(fold(name))
                        && !(isVariable(name) && variables.contains(fold(name))))
                .toList();
    }

    private String fold(String name) {
        return withoutIgnored(INDEX_OR_QUOTE.matcher(dotted(name)).replaceAll(""));
    }

    private String withoutIgnored(String name) {
        String letters = name.replace("-", "").replace("_", "");
        return this == WITH_DOTS ? letters : letters.replace(".", "");
    }

    /** In lower case, with a dot for each opening bracket, and between the words of a variable. */
    private static String dotted(String name) {
        String dotted = name.toLowerCase(Locale.ROOT).replace('[', '.');
        return isVariable(name) ? dotted.replaceAll("_+$", "").replace('_', '.') : dotted;
    }

    private static String withNearest(String name) {
        return name
                + nearest(name)
                        .map(known -> isVariable(name)
                                ? OptionTexts.variable(known.substring(OptionTable.PREFIX.length()))
                                : known)
                        .map(known -> " (did you mean " + known + "?)")
                        .orElse("");
    }

    /** The option with the same letters, else one that is a typo or two away, else the one with the longest common beginning. */
    private static Optional<String> nearest(String name) {
        String typed = letters(name);
        List<String> all = ALL.stream().map(OptionNames::letters).toList();
        return Stream.of(
                        all.stream().filter(typed::equals),
                        SimilarNames.to(typed, all).stream(),
                        all.stream()
                                .filter(known -> shared(typed, known) >= SHARED_MIN)
                                .sorted(Comparator.comparingInt(known -> -shared(typed, known))))
                .flatMap(found -> found)
                .findFirst()
                .map(found -> ALL.get(all.indexOf(found)));
    }

    private static String letters(String name) {
        return WITHOUT_DOTS.fold(name).replaceFirst("^confab", "");
    }

    private static int shared(String one, String other) {
        int count = 0;
        while (count < Math.min(one.length(), other.length()) && one.charAt(count) == other.charAt(count)) {
            count++;
        }
        return count;
    }
}
