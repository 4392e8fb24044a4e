package dev.confab.internal.flags;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates rules as docs/reference/flags.md describes them: slowly, without a parser, and with no code of the product. */
record NaiveFlag(String name, List<Line> lines) {

    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d+(\\.\\d+)?");
    private static final String IDENTIFIERS = "[\\dA-Za-z-]+(?:\\.[\\dA-Za-z-]+)*";
    private static final Pattern VERSION =
            Pattern.compile("[vV]?(\\d+(?:\\.\\d+)*)(?:-(" + IDENTIFIERS + "))?(?:\\+" + IDENTIFIERS + ")?");

    /** @param hundredths of a percent */
    record Part(String value, int hundredths) {}

    record Line(List<Part> parts, String by, List<Check> checks) {}

    /** @param operands items, or one bound */
    record Check(String label, String sign, List<Item> operands) {}

    record Item(Form form, String text) {}

    enum Form {
        EXACT,
        PREFIX,
        SUFFIX,
        LIST
    }

    record Answer(String value, int rule) {}

    /** @param labels with the id, if there is one, under {@code id} */
    Answer answer(Map<String, List<String>> labels, Map<String, List<String>> lists) {
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            if (!line.checks().stream()
                    .allMatch(check -> holds(check, labels.getOrDefault(check.label(), List.of()), lists))) {
                continue;
            }
            Optional<Integer> position = labels.getOrDefault(line.by(), List.of()).stream()
                    .min(Comparator.naturalOrder())
                    .map(this::position);
            int end = 0;
            for (Part part : line.parts()) {
                end += part.hundredths();
                if (part.hundredths() == 10_000 || (position.isPresent() && position.get() < end)) {
                    return new Answer(part.value(), i + 1);
                }
            }
        }
        throw new AssertionError("no rule matches");
    }

    int position(String id) {
        long salt = mix(hash(name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "")));
        return (int) ((mix(salt + hash(id)) >>> 32) * 10_000 / (1L << 32));
    }

    private static boolean holds(Check check, List<String> values, Map<String, List<String>> lists) {
        if (check.sign().equals("=") || check.sign().equals("!=")) {
            boolean isListed = values.stream()
                    .anyMatch(value -> check.operands().stream().anyMatch(item -> matches(item, value, lists)));
            return !values.isEmpty() && isListed == check.sign().equals("=");
        }
        return values.stream()
                .flatMap(value -> compare(value, check.operands().get(0).text()).stream())
                .anyMatch(order -> check.sign().contains(order < 0 ? "<" : order > 0 ? ">" : "="));
    }

    private static boolean matches(Item item, String value, Map<String, List<String>> lists) {
        return switch (item.form()) {
            case EXACT -> value.equals(item.text());
            case PREFIX -> value.startsWith(item.text());
            case SUFFIX -> value.endsWith(item.text());
            case LIST ->
                !value.isEmpty() && lists.getOrDefault(item.text(), List.of()).contains(value);
        };
    }

    private static Optional<Integer> compare(String value, String bound) {
        if (!bound.startsWith("v")) {
            return NUMBER.matcher(value).matches()
                    ? Optional.of(new BigDecimal(value).compareTo(new BigDecimal(bound)))
                    : Optional.empty();
        }
        Matcher one = VERSION.matcher(value);
        Matcher other = VERSION.matcher(bound);
        return one.matches() && other.matches() ? Optional.of(compareVersions(one, other)) : Optional.empty();
    }

    private static int compareVersions(Matcher one, Matcher other) {
        int order = compareIdentifiers(padded(one.group(1)), padded(other.group(1)));
        if (order != 0) {
            return order;
        } else if (one.group(2) == null || other.group(2) == null) {
            return Boolean.compare(one.group(2) == null, other.group(2) == null);
        }
        return compareIdentifiers(split(one.group(2)), split(other.group(2)));
    }

    private static int compareIdentifiers(List<String> one, List<String> other) {
        for (int i = 0; i < Math.min(one.size(), other.size()); i++) {
            String a = one.get(i);
            String b = other.get(i);
            int order = a.matches("\\d+")
                    ? (b.matches("\\d+") ? new BigInteger(a).compareTo(new BigInteger(b)) : -1)
                    : (b.matches("\\d+") ? 1 : a.compareTo(b));
            if (order != 0) {
                return order;
            }
        }
        return one.size() - other.size();
    }

    private static List<String> padded(String numbers) {
        List<String> parts = new ArrayList<>(split(numbers));
        while (parts.size() < 8) {
            parts.add("0");
        }
        return parts;
    }

    private static List<String> split(String text) {
        return List.of(text.split("\\.", -1));
    }

    private static long hash(String text) {
        long x = (0xcbf29ce484222325L ^ text.length()) * 0x100000001b3L;
        for (int i = 0; i < text.length(); i++) {
            x = (x ^ text.charAt(i)) * 0x100000001b3L;
        }
        x = (x ^ (x >>> 33)) * 0xff51afd7ed558ccdL;
        return x ^ (x >>> 29);
    }

    private static long mix(long seed) {
        long x = (seed ^ (seed >>> 30)) * 0xbf58476d1ce4e5b9L;
        x = (x ^ (x >>> 27)) * 0x94d049bb133111ebL;
        return x ^ (x >>> 31);
    }
}
