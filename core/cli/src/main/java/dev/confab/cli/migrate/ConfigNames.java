package dev.confab.cli.migrate;

import dev.confab.internal.text.Escapes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The applications of {@code --config-name}, with their names on the old server. Immutable. */
record ConfigNames(Map<String, List<String>> byApplication) {

    /** @param options each like {@code orders=kafka,orders} */
    static ConfigNames parse(List<String> options) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (String option : options) {
            int equals = option.indexOf('=');
            String application = option.substring(0, Math.max(equals, 0)).strip();
            List<String> own = Answer.split(option.substring(equals + 1));
            if (!own.contains(application)) {
                throw new IllegalArgumentException(
                        "--config-name must be an application and all its names, its own too, as in orders=kafka,orders; was "
                                + Escapes.json(option));
            } else if (names.containsValue(own) || names.put(application, own) != null) {
                throw new IllegalArgumentException("--config-name must have each application and each list once, found "
                        + Escapes.json(option) + " again");
            }
        }
        return new ConfigNames(names);
    }

    Stream<String> applications() {
        return byApplication.keySet().stream();
    }

    /** What the application's client asks for. */
    String of(String application) {
        return String.join(",", byApplication.getOrDefault(application, List.of(application)));
    }

    /** Gives an answer for several names to its application. */
    Answer named(Answer answer) {
        List<String> names = Answer.split(answer.application());
        return applications()
                .filter(application -> names.equals(byApplication.get(application)))
                .findFirst()
                .map(answer::as)
                .orElse(answer);
    }

    void requireAllAmong(List<Answer> answers) {
        Set<List<String>> found = Set.copyOf(answers.stream().map(Answer::names).toList());
        byApplication.forEach((application, names) -> {
            if (!found.contains(names)) {
                throw new IllegalArgumentException(Escapes.line("no saved answer has the name " + of(application)
                        + " of --config-name; save the answer for that name, or leave the option out"));
            }
        });
    }
}
