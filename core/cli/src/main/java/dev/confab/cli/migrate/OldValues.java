package dev.confab.cli.migrate;

import dev.confab.cli.migrate.Answer.Source;
import dev.confab.internal.text.Escapes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answers of one run. Immutable.
 *
 * @param shared the sources that every application gets, the strongest first
 * @param sharedByName for each {@linkplain Answer#otherNames other name}, the further sources that all applications with it get
 */
record OldValues(
        List<Answer> answers, List<Source> shared, Map<String, List<Source>> sharedByName, Origins.StoredFiles files) {

    /** @param server asks the old server for a single name; if it gives no answer, sources are matched by their names */
    static OldValues of(List<Answer> answers, Function<String, Optional<Answer>> server, Origins.StoredFiles files) {
        requireUsable(answers);
        List<Source> shared = sourcesOf(ConfigServer.SHARED_APPLICATION, answers, server);
        Map<String, List<Source>> sharedByName = new TreeMap<>();
        for (Answer answer : answers) {
            for (String other : answer.otherNames()) {
                sharedByName.computeIfAbsent(
                        other,
                        name -> sourcesOf(name, readers(name, answers), server).stream()
                                .filter(source -> !shared.contains(source))
                                .toList());
            }
        }
        return new OldValues(answers, shared, sharedByName, files);
    }

    /** The keys that an application has neither from the shared sources nor from those of these names. */
    Set<String> ownKeys(Answer answer, List<String> names) {
        Map<String, Source> suppliers = new HashMap<>();
        answer.sources().forEach(source -> source.values().keySet().forEach(key -> suppliers.putIfAbsent(key, source)));
        Set<String> sharedNames = sharedWith(names).stream().map(Source::name).collect(Collectors.toSet());
        suppliers.values().removeIf(source -> sharedNames.contains(source.name()));
        return suppliers.keySet();
    }

    /** The values of one of the {@linkplain Answer#otherNames other names}, without the keys that a shared source overrides. */
    Map<String, String> valuesOf(String name) {
        List<Source> sources = readers(name, answers).get(0).sources().stream()
                .filter(sharedWith(List.of(name))::contains)
                .toList();
        Answer alone = new Answer(name, List.of(), sources);
        Map<String, String> values = new LinkedHashMap<>(alone.values());
        values.keySet().retainAll(ownKeys(alone, List.of()));
        return values;
    }

    /** The server answers for a mistyped application or profile too. */
    List<String> warnings() {
        Stream<String> applications = answers.stream()
                .filter(answer -> sharedWith(answer.otherNames()).containsAll(answer.sources()))
                .map(Answer::application);
        Stream<String> otherNames = sharedByName.entrySet().stream()
                .filter(name -> name.getValue().isEmpty())
                .map(Map.Entry::getKey);
        return Stream.of(
                        Stream.concat(applications, otherNames)
                                .map(name -> name + " has no source of its own on the old server; check its spelling"),
                        unknownProfiles()
                                .map(profile -> "the old server has no source for the profile " + profile
                                        + ", so these are the values without it; check its spelling"),
                        answers.stream().flatMap(OldClient::warnings))
                .flatMap(warnings -> warnings)
                .distinct()
                .toList();
    }

    private Stream<String> unknownProfiles() {
        return answers.stream()
                .flatMap(answer -> answer.profiles().stream())
                .distinct()
                .filter(profile -> !profile.equals(OldClient.DEFAULT_PROFILE))
                .filter(profile -> answers.stream()
                        .flatMap(answer -> answer.sources().stream())
                        .noneMatch(source -> source.mentions(profile)));
    }

    private List<Source> sharedWith(List<String> names) {
        List<Source> all = new ArrayList<>(shared);
        names.forEach(name -> all.addAll(sharedByName.getOrDefault(name, List.of())));
        return all;
    }

    private static List<Answer> readers(String name, List<Answer> answers) {
        return answers.stream()
                .filter(answer -> answer.otherNames().contains(name))
                .toList();
    }

    /** Only what each of the readers has, so that none gets a source that it did not have. */
    private static List<Source> sourcesOf(
            String name, List<Answer> readers, Function<String, Optional<Answer>> server) {
        List<Source> candidates = server.apply(name)
                .map(Answer::sources)
                .orElseGet(() -> readers.stream()
                        .flatMap(answer -> answer.sourcesNamedAfter(name).stream())
                        .toList());
        return readers.get(0).sources().stream()
                .filter(candidates::contains)
                .filter(source ->
                        readers.stream().allMatch(answer -> answer.sources().contains(source)))
                .toList();
    }

    private static void requireUsable(List<Answer> answers) {
        Set<String> names = new HashSet<>();
        Findings findings = new Findings();
        for (Answer answer : answers) {
            String name = answer.application();
            if (name.isBlank() || name.contains("/") || !names.add(name)) {
                throw new IllegalArgumentException(
                        "expected each application once, with a name that has no slash, found " + Escapes.json(name));
            }
            findings.add(Finding.NOT_DECRYPTED, name, answer.undecrypted());
        }
        findings.refuseIfAny();
    }
}
