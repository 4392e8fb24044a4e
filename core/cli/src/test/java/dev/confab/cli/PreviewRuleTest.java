package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.Difference;
import dev.confab.DryRun;
import dev.confab.Rollback;
import dev.confab.Transaction;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.history.Comparison;
import dev.confab.history.ExpiryChange;
import dev.confab.history.HistoryRange;
import dev.confab.history.KeyMove;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.HistoryMessages.CommitPage;
import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.state.KeyOrder;
import dev.confab.model.ImportMode;
import dev.confab.model.Pending;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/**
 * Whatever an application can notice of a write is in its preview, its history and a comparison: replayed on what the application had,
 * each gives what it has now, as Spring binds it. An undo restores what it had. {@code -Drounds=N} runs more seeds.
 */
@Tag("slow")
final class PreviewRuleTest {
    private static final int STEPS = 60;
    private static final List<String> RULES =
            List.of("rules[/**]", "rules[/admin/**]", "rules[/login]", "rules.a", "rules.b.c", "rules.n10", "rules.n9");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static ShopCluster.Nodes nodes;
    private static Confab node;

    private final List<String> trace = new ArrayList<>();
    private final TreeMap<Long, Seen> past = new TreeMap<>();
    private Random random;
    private GitRepository git;
    private String namespace;
    private ConfigMap map;

    record Access(Map<String, String> rules, List<Map<String, String>> chains) {}

    /** The values in their order, and the keys that have an expiry. */
    private record Seen(Map<String, String> values, Set<String> temporary) {

        Access bound() {
            return new Binder(new MapConfigurationPropertySource(values))
                    .bind("", Access.class)
                    .orElse(new Access(null, null));
        }

        /** Maps are equal in any order, their texts are not. */
        String text() {
            return bound() + ", temporary " + temporary;
        }
    }

    private record Shown(List<ChangeView> changes, List<KeyMove> moves, List<ExpiryChange> expiries) {
        static final Shown NOTHING = new Shown(List.of(), List.of(), List.of());

        static Shown of(DifferenceView view) {
            return new Shown(view.changes(), view.moves(), view.expiries());
        }

        static Shown of(Comparison shown) {
            List<ChangeView> changes = new ArrayList<>();
            for (String key : shown.keys()) {
                Optional<String> after = Optional.ofNullable(shown.changed().get(key))
                        .map(Comparison.Values::after)
                        .or(() -> Optional.ofNullable(shown.added().get(key)));
                changes.add(new ChangeView(key, Optional.empty(), after));
            }
            return new Shown(changes, shown.moves(), shown.expiries());
        }

        /** A new key without a place is sorted in. If no key stays, the order is not shown, and is taken from the result. */
        Seen replayedOn(Seen before, Seen result) {
            Map<String, String> values = new LinkedHashMap<>(before.values());
            changes.forEach(change ->
                    values.compute(change.key(), (key, old) -> change.after().orElse(null)));
            List<String> keys = new ArrayList<>(values.keySet());
            if (Collections.disjoint(keys, before.values().keySet())) {
                keys.sort(Comparator.comparingInt(List.copyOf(result.values().keySet())::indexOf));
            } else if (moves.isEmpty() && !before.values().keySet().containsAll(keys)) {
                Collections.sort(keys);
            }
            moves.forEach(move -> keys.removeAll(move.keys()));
            moves.forEach(move -> keys.addAll(move.follows().map(keys::indexOf).orElse(-1) + 1, move.keys()));
            Map<String, String> ordered = new LinkedHashMap<>();
            keys.forEach(key -> ordered.put(key, values.get(key)));
            Set<String> temporary = new TreeSet<>(before.temporary());
            expiries.forEach(change -> temporary.remove(change.key()));
            expiries.forEach(change -> change.after().ifPresent(due -> temporary.add(change.key())));
            return new Seen(ordered, temporary);
        }
    }

    @BeforeAll
    static void start() {
        nodes = ShopCluster.Nodes.start(1);
        node = nodes.all().get(0);
    }

    @AfterAll
    static void stop() throws IOException {
        nodes.close();
    }

    static LongStream seeds() {
        long first = Long.getLong("seed", 1);
        return LongStream.range(first, first + Long.getLong("rounds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldShowAllThatAWriteChangesAndUndoIt(long seed, @TempDir Path home) throws Exception {
        random = new Random(new Random(seed).nextLong());
        git = new GitRepository(home, nodes.urlEnvironment());
        namespace = "seed-" + seed;
        map = node.map(namespace);
        map.put("rules.z", "first").join();
        for (int step = 0; step < STEPS; step++) {
            long revision = node.head().revision();
            Seen before = seen();
            past.put(revision, before);

            Optional<Shown> preview = write();

            preview.ifPresent(shown -> assertGives(shown, before, "the preview"));
            assertHistoryGives(revision, before);
            long earlier = oneOf(List.copyOf(past.keySet()));
            assertGives(Shown.of(map.diff(earlier, node.head().revision())), past.get(earlier), "diff " + earlier);
            if (!seen().bound().toString().equals(before.bound().toString()) && random.nextInt(3) == 0) {
                assertUndoGives(before);
            }
        }
    }

    private Optional<Shown> write() {
        String key = oneOf(RULES);
        long earlier = oneOf(List.copyOf(past.keySet()));
        Transaction transaction = node.transaction();
        int kind = random.nextInt(12);
        trace.add("write " + kind + " with " + key + " and " + earlier + " on " + seen().values());
        return switch (kind) {
            case 0 -> commit(transaction.put(namespace, key, value()));
            case 1 -> commit(transaction.put(namespace, key, value(), Duration.ofHours(1)));
            case 2 -> commit(transaction.remove(namespace, key));
            case 3 -> pending().findFirst().flatMap(expiry -> commit(transaction.cancel(expiry)));
            case 4 -> importValues(file(), oneOf(List.of(ImportMode.values())));
            case 5 -> importValues(shuffled(seen().values()), ImportMode.REPLACE);
            case 6 -> importFile(file(), oneOf(List.of("", " --replace")));
            case 7 -> commit(node.rollback().keys(namespace, key, oneOf(RULES)).to(earlier));
            case 8 -> commit(node.rollback().list(namespace, "chains").to(earlier));
            case 9 -> commit(map.rollback().to(earlier));
            case 10 -> putList();
            default -> removeItem();
        };
    }

    private Optional<Shown> commit(Transaction transaction) {
        DryRun dryRun = transaction.dryRun();
        transaction.commit().join();
        return shown(dryRun);
    }

    private Optional<Shown> commit(Rollback rollback) {
        Comparison preview = rollback.preview().differences().get(0);
        rollback.commit().join();
        return Optional.of(Shown.of(preview));
    }

    private Optional<Shown> importValues(Map<String, String> values, ImportMode mode) {
        ConfigMap forced = map.force("emergency-step");
        DryRun dryRun = forced.dryRunImport(values, mode);
        Difference done = forced.importValues(values, mode).join().difference().orElseThrow();
        Optional<Shown> shown = shown(dryRun);
        assertThat(done.moves()).as(this::story).isEqualTo(shown.orElseThrow().moves());
        assertThat(done.expiries())
                .as(this::story)
                .isEqualTo(shown.orElseThrow().expiries());
        return shown;
    }

    private Optional<Shown> shown(DryRun dryRun) {
        return Optional.of(Optional.ofNullable(dryRun.differences().get(namespace))
                .map(Shown::of)
                .orElse(Shown.NOTHING));
    }

    private Optional<Shown> importFile(Map<String, String> values, String option) {
        String line = "import " + namespace + " " + saved(values) + " --force=emergency-step" + option;
        Shown preview = JsonObject.parse(run(line + " --dry-run --json")).as(Shown.class);
        run(line + " --yes");
        return Optional.of(preview);
    }

    private Optional<Shown> putList() {
        Seen file = new Seen(chains(), Set.of());
        String rules = String.valueOf(seen().bound().rules());
        run("list put " + namespace + " chains --file " + saved(file.values()));
        assertThat(seen().bound().chains())
                .as(this::story)
                .hasToString(file.bound().chains().toString());
        assertThat(String.valueOf(seen().bound().rules())).as(this::story).isEqualTo(rules);
        return Optional.empty();
    }

    private Optional<Shown> removeItem() {
        List<Map<String, String>> chains =
                new ArrayList<>(Optional.ofNullable(seen().bound().chains()).orElse(List.of()));
        if (chains.size() > 1) {
            int index = random.nextInt(chains.size());
            chains.remove(index);
            run("list remove " + namespace + " chains --item " + index);
            assertThat(seen().bound().chains()).as(this::story).hasToString(chains.toString());
        }
        return Optional.empty();
    }

    /** The newest commit is read behind older ones, and alone. */
    private void assertHistoryGives(long since, Seen before) throws Exception {
        Shown shown = call("GET", "history/" + namespace + "?last=5", CommitPage.class).commits().stream()
                .filter(commit -> commit.revision() > since)
                .map(commit -> new Shown(commit.changes(), commit.moves(), commit.expiries()))
                .findFirst()
                .orElse(Shown.NOTHING);
        assertGives(shown, before, "the history");
        for (var commit : map.history(HistoryRange.last(5)).commits()) {
            var alone = map.history(HistoryRange.last(1).upTo(commit.revision()))
                    .commits()
                    .get(0);
            assertThat(commit.moves()).as(this::story).isEqualTo(alone.moves());
        }
    }

    private void assertUndoGives(Seen before) throws Exception {
        trace.add("undo on " + seen().values());
        Seen undone = seen();
        String path = "reverts/" + namespace + "?revision=" + node.head().revision();
        DryRunView preview = call("POST", path + "&dryRun=true", DryRunView.class);
        WriteView answer = call("POST", path, WriteView.class);

        assertGives(Shown.of(preview.differences().get(0)), undone, "the preview of the undo");
        assertThat(seen().bound()).as(this::story).hasToString(before.bound().toString());
        before.temporary().stream()
                .filter(key -> !before.values().get(key).equals(undone.values().get(key)))
                .forEach(key -> assertThat(answer.warnings()).as(this::story).anyMatch(text -> text.contains(key)));
    }

    private void assertGives(Shown shown, Seen before, String what) {
        Seen now = seen();
        assertThat(shown.replayedOn(before, now).text())
                .as(() -> what + ", " + shown + ", " + story())
                .isEqualTo(now.text());
    }

    private Seen seen() {
        return new Seen(
                KeyOrder.values(NodeAccess.CONFAB.get().node(node).replica().state(), map.name()),
                pending().map(Pending.Expiry::key).collect(Collectors.toCollection(TreeSet::new)));
    }

    private Stream<Pending.Expiry> pending() {
        return node.pending().stream()
                .filter(one -> one.namespaces().contains(namespace))
                .map(Pending.Expiry.class::cast);
    }

    private Map<String, String> file() {
        Map<String, String> file = new TreeMap<>(Map.of("rules.z", "kept"));
        RULES.stream().filter(key -> random.nextBoolean()).forEach(key -> file.put(key, value()));
        file.putAll(random.nextBoolean() ? chains() : Map.of());
        return random.nextInt(5) == 0 ? new LinkedHashMap<>(file) : shuffled(file);
    }

    private Map<String, String> chains() {
        Map<String, String> chains = new LinkedHashMap<>();
        for (int item = 0, size = 1 + random.nextInt(3); item < size; item++) {
            Map<String, String> fields = new TreeMap<>(Map.of("id", value()));
            Stream.of("path", "uri").filter(field -> random.nextBoolean()).forEach(field -> fields.put(field, value()));
            String prefix = "chains[" + item + "].";
            shuffled(fields).forEach((field, value) -> chains.put(prefix + field, value));
        }
        return chains;
    }

    private Map<String, String> shuffled(Map<String, String> values) {
        List<String> keys = new ArrayList<>(values.keySet());
        Collections.shuffle(keys, random);
        Map<String, String> shuffled = new LinkedHashMap<>();
        keys.forEach(key -> shuffled.put(key, values.get(key)));
        return shuffled;
    }

    private String value() {
        return "v" + random.nextInt(3);
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String saved(Map<String, String> values) {
        StringBuilder text = new StringBuilder();
        values.forEach((key, value) -> text.append(key + "=" + value + "\n"));
        git.write("file.properties", text.toString());
        return "~/config/file.properties";
    }

    private String run(String line) {
        Ended ended = git.run(line);
        assertThat(ended.exitCode()).as(() -> ended.err() + story()).isZero();
        return ended.out();
    }

    private <T extends Record> T call(String method, String path, Class<T> answer) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + nodes.apis().get(0) + "/v1/" + path))
                .header(
                        "Authorization",
                        "Bearer " + Files.readString(nodes.home().resolve("token")))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(() -> response.body() + story()).isEqualTo(200);
        return JsonObject.parse(response.body()).as(answer);
    }

    private String story() {
        return namespace + " after " + trace.subList(Math.max(0, trace.size() - 3), trace.size());
    }
}
