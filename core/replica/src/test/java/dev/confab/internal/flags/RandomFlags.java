package dev.confab.internal.flags;

import static java.util.stream.Collectors.joining;

import dev.confab.internal.flags.NaiveFlag.Check;
import dev.confab.internal.flags.NaiveFlag.Form;
import dev.confab.internal.flags.NaiveFlag.Item;
import dev.confab.internal.flags.NaiveFlag.Line;
import dev.confab.internal.flags.NaiveFlag.Part;
import dev.confab.settings.Subject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Makes random rules, lists and subjects from few texts, so that they often meet, and writes the rules in a random style. */
final class RandomFlags {

    private static final List<String> LABELS = List.of("tier", "Tier", "by", "my label");
    private static final List<String> LISTS = List.of("staff", "testers");

    /** {@code Aa} and {@code BB} have equal hash codes. */
    private static final List<String> TEXTS =
            List.of("Aa|BB|aa|Aab|bAa|BY|and|if|for|é||A*|*|a b|a,b|x; on|say \"hi\"|10%|a=b|(".split("\\|", -1));

    private static final List<String> NUMBERS =
            List.of("0 -0.0 +1 1 1.0 01.50 1.5 1.05 -1.5 -2 9 10 9007199254740992 9007199254740993".split(" ", -1));
    private static final List<String> MALFORMED = List.of("1. .5 1e3 --1 v 1..2 1.0- 1.0-a. 1.0+ 1.x ٣".split(" ", -1));

    private final Random random;

    RandomFlags(Random random) {
        this.random = random;
    }

    NaiveFlag flag() {
        List<Line> lines = some(0, 4, this::line);
        lines.add(new Line(List.of(new Part(pick(TEXTS), 10_000)), "id", List.of()));
        return new NaiveFlag(pick(List.of("new-login", "NEW_LOGIN", "theme", "a.b")) + random.nextInt(9), lines);
    }

    Map<String, List<String>> lists() {
        Map<String, List<String>> lists = new TreeMap<>();
        LISTS.forEach(name -> lists.put(name, some(0, 6, () -> pick(TEXTS))));
        return lists;
    }

    Map<String, List<String>> labels() {
        Map<String, List<String>> labels = new TreeMap<>();
        LABELS.forEach(name -> labels.put(name, some(0, 3, this::labelValue)));
        if (random.nextInt(8) > 0) {
            labels.put("id", List.of(random.nextBoolean() ? labelValue() : "user-" + random.nextInt()));
        }
        return labels;
    }

    /** Adds the labels in a random order, and one named {@code id}, which must not count. */
    Subject subject(Map<String, List<String>> labels) {
        List<Map.Entry<String, String>> pairs = new ArrayList<>(List.of(Map.entry("id", labelValue())));
        labels.forEach((name, values) -> values.forEach(value -> pairs.add(Map.entry(name, value))));
        Collections.shuffle(pairs, random);
        Subject subject = labels.containsKey("id") ? Subject.of(labels.get("id").get(0)) : Subject.anonymous();
        for (Map.Entry<String, String> pair : pairs) {
            subject = subject.with(pair.getKey(), pair.getValue());
        }
        return subject;
    }

    /** The keys of a namespace with that flag, and with each list in one of its two forms. */
    Map<String, String> values(NaiveFlag flag, Map<String, List<String>> lists) {
        Map<String, String> values = new TreeMap<>(Map.of("flags." + flag.name(), text(flag)));
        lists.forEach((name, items) -> {
            if (items.isEmpty() || random.nextBoolean()) {
                values.put(
                        name,
                        items.stream().map(item -> item.replace(",", "\\,")).collect(joining(", ")));
            } else {
                for (int i = 0; i < items.size(); i++) {
                    values.put(name + "[" + i + "]", items.get(i));
                }
            }
        });
        return values;
    }

    String text(NaiveFlag flag) {
        return flag.lines().stream().map(this::text).collect(joining(sign(";"))) + pick(List.of("", ";", "\n"));
    }

    private Line line() {
        List<Part> parts = new ArrayList<>();
        int left = 10_000;
        for (int i = random.nextInt(3); i >= 0; i--) {
            parts.add(new Part(pick(TEXTS), pick(List.of(0, left, left, random.nextInt(left + 1)))));
            left -= parts.get(parts.size() - 1).hundredths();
        }
        return new Line(parts, label(), some(random.nextInt(5) == 0 ? 0 : 1, 2, this::check));
    }

    private Check check() {
        if (random.nextBoolean()) {
            return new Check(label(), pick(List.of("=", "!=")), some(1, 4, this::item));
        }
        String bound = random.nextBoolean() ? pick(NUMBERS) : "v" + version();
        return new Check(label(), pick(List.of("<", "<=", ">", ">=")), List.of(new Item(Form.EXACT, bound)));
    }

    private Item item() {
        Form form = pick(List.of(Form.values()));
        return new Item(
                form, pick(form == Form.LIST ? LISTS : form == Form.EXACT ? TEXTS : List.of("A", "Aa", "b", "1", "")));
    }

    private String label() {
        return random.nextInt(3) == 0 ? "id" : pick(LABELS);
    }

    private String labelValue() {
        return switch (random.nextInt(6)) {
            case 0 -> pick(NUMBERS);
            case 1 -> pick(MALFORMED);
            case 2, 3 -> pick(List.of("", "v")) + version();
            default -> pick(TEXTS);
        };
    }

    private String version() {
        String release = pick(List.of("1", "1.0", "1.0.0", "1.00.0.0", "1.0.0.1", "1.9", "1.10"));
        List<String> identifiers = some(0, 2, () -> pick(List.of("rc", "rc1", "RC", "2", "10", "1a", "-")));
        return release
                + (identifiers.isEmpty() ? "" : "-" + String.join(".", identifiers))
                + pick(List.of("", "", "+build.7"));
    }

    private String text(Line line) {
        Part first = line.parts().get(0);
        String head = line.parts().size() == 1 && first.hundredths() == 10_000 && random.nextInt(4) > 0
                ? word(first.value())
                : line.parts().stream().map(this::text).collect(joining(sign(",")))
                        + (line.by().equals("id") && random.nextBoolean() ? "" : keyword("by") + word(line.by()));
        return line.checks().isEmpty()
                ? head
                : head + keyword("if") + line.checks().stream().map(this::text).collect(joining(keyword("and")));
    }

    private String text(Part part) {
        return word(part.value()) + keyword("for") + percent(part.hundredths()) + sign("%");
    }

    private String text(Check check) {
        return word(check.label())
                + sign(check.sign())
                + check.operands().stream().map(this::text).collect(joining(sign(",")));
    }

    private String text(Item item) {
        return switch (item.form()) {
            case EXACT -> word(item.text());
            case PREFIX -> item.text() + "*";
            case SUFFIX -> "*" + item.text();
            case LIST -> "${" + item.text() + "}";
        };
    }

    static String percent(int hundredths) {
        return BigDecimal.valueOf(hundredths, 2).stripTrailingZeros().toPlainString();
    }

    private String word(String text) {
        return text.matches("[^ ;,\"=!<>%()*]+") && random.nextInt(4) > 0
                ? text
                : '"' + text.replace("\"", "\"\"") + '"';
    }

    private String keyword(String word) {
        return pick(List.of(" ", "\r\n", "\t ")) + (random.nextBoolean() ? word : word.toUpperCase(Locale.ROOT)) + " ";
    }

    private String sign(String sign) {
        return pick(List.of("", " ")) + sign + pick(List.of("", " ", "\n"));
    }

    private <T> List<T> some(int least, int most, Supplier<T> one) {
        return new ArrayList<>(
                Stream.generate(one).limit(random.nextInt(least, most + 1)).toList());
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
