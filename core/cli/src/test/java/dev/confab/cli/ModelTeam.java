package dev.confab.cli;

import static dev.confab.cli.TeamOracle.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.cli.ModelRollback.Answer;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.cli.TeamOracle.Files;
import dev.confab.cli.TeamOracle.KeyState;
import dev.confab.cli.TeamOracle.State;
import dev.confab.cli.TeamOracle.Writer;
import dev.confab.history.HistoryRange;
import dev.confab.model.Pending;
import dev.confab.schema.Rule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The seeded moves of a team in one namespace. It tells each to a {@link TeamOracle}; a failure lists the moves so far. */
final class ModelTeam {

    private static final String CODE = "emergency-step";
    private static final Pattern ADVICE = Pattern.compile("set (\\S+(?:, \\S+)*) back to what the cluster has");

    private static final List<String> NUMBERS = List.of("pool", "queue", "ttl");
    private static final List<String> FLAGS = List.of("flags.plain", "flags.share");
    private static final List<String> KEYS =
            Stream.concat(NUMBERS.stream(), FLAGS.stream()).toList();

    /** All values meet these, so that no write is refused for a rule. */
    private static final List<String> RULES = List.of("type=integer", "type=decimal", NONE);

    /** The second has the pipeline's token, and the third cannot be told from the pipeline. */
    private static final List<Writer> PEOPLE = List.of(
            new Writer("alice", true, false),
            new Writer(FileWay.AUTHOR, false, false),
            new Writer(FileWay.AUTHOR, true, false));

    private static final Writer ON_CALL = new Writer("bob", true, false);

    private final long seed;
    private final Random random;
    private final Confab node;
    private final GitRepository git;
    private final String name;
    private final TeamOracle oracle;
    private final List<String> diary = new ArrayList<>();
    private final List<Map<String, String>> versions = new ArrayList<>();
    private final Map<String, String> rules = new TreeMap<>();
    private Map<String, String> file = new TreeMap<>(Map.of("pool", "0", "queue", "0", "flags.plain", "true"));

    ModelTeam(long seed, ShopCluster.Nodes nodes, Path home) {
        this.seed = seed;
        this.random = new Random(new SplittableRandom(seed).nextLong()); // small seeds begin alike
        this.node = nodes.all().get(0);
        this.git = new GitRepository(home, nodes.urlEnvironment());
        this.name = "team" + seed;
        this.oracle = new TeamOracle(state());
    }

    void work(int days) {
        try {
            merge(FileWay.PLAN, false);
            for (int day = 0; day < days; day++) {
                move();
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + String.join("\n", diary), e);
        }
    }

    private void move() {
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> edit();
            case 4 -> revert();
            case 5 -> editRule(pick(NUMBERS));
            case 6, 7, 8 -> merge(pick(List.of(FileWay.values())), oneIn(8));
            case 9, 10, 11 -> rollBack();
            case 12, 13 -> writeByHand(pick(oneIn(5) ? FLAGS : NUMBERS));
            case 14, 15 -> putTemporarily(pick(NUMBERS), Duration.ofHours(1));
            case 16 -> endTemporaryValue();
            case 17, 18 -> toggle(pick(FLAGS));
            default -> passTime();
        }
    }

    private void edit() {
        do {
            String key = pick(KEYS);
            file.put(
                    key,
                    pick(
                            switch (key) {
                                case "flags.plain" -> List.of("true", "true", "true", "false", NONE);
                                case "flags.share" ->
                                    List.of(
                                            "true for 10%; false",
                                            "true for 50%; false", "true", "false; true for 10%; false", NONE);
                                default -> List.of("0", "1", "2", "3", NONE);
                            }));
        } while (oneIn(3));
        merge(pick(List.of(FileWay.values())), false);
    }

    private void revert() {
        file = new TreeMap<>(recent(versions, 3));
        merge(pick(List.of(FileWay.values())), false);
    }

    private void editRule(String key) {
        rules.put(key, pick(RULES));
        if (random.nextBoolean()) {
            file.put(key, pick(List.of("1", "2", "3")));
        }
        merge(FileWay.PLAN, false);
    }

    private void merge(FileWay way, boolean isForced) {
        Optional<String> refusal = tryToMerge(way, isForced);
        for (int i = 0; i < KEYS.size() && refusal.isPresent(); i++) { // each rollback may refuse it
            followAdvice(refusal.get());
            refusal = tryToMerge(way, false);
        }
        assertThat(refusal).as("the advice leads to a merge").isEmpty();
    }

    private void followAdvice(String refusal) {
        Matcher advice = ADVICE.matcher(refusal);
        assertThat(advice.find()).as("advice in: %s", refusal).isTrue();
        for (String key : advice.group(1).split(", ", -1)) {
            assertThat(key).as(refusal).isIn(KEYS);
            file.put(key, oracle.now().get(key).permanent());
        }
    }

    /** Returns the refusal, if there is one. */
    private Optional<String> tryToMerge(FileWay way, boolean isForced) {
        Files files = new Files(Map.copyOf(file), Optional.of(rules).filter(any -> way == FileWay.PLAN), isForced);
        if (versions.isEmpty() || !versions.get(versions.size() - 1).equals(file)) {
            versions.add(files.values());
        }
        git.write(name + ".yml", "name: shop\n" + lines(file, "'"));
        git.write(name + ".schema", "name: required\n" + lines(rules, ""));

        Ended ended = way.write(node, git, name, isForced ? CODE : "", "4f2a91c");

        oracle.historyLostUpTo(lostUpTo());
        State after = note(way + (isForced ? " forced " : " ") + file + (way == FileWay.PLAN ? " " + rules : ""));
        if (ended.exitCode() != 0) {
            assertThat(oracle.isMixture(files)).as("a mixture: %s", ended.err()).isNotEqualTo(Answer.NO);
            assertThat(ended.err()).contains("--force=" + CODE);
            oracle.expectUnchanged(after);
            return Optional.of(ended.err());
        }
        assertThat(oracle.isMixture(files)).as("a mixture was written").isNotEqualTo(Answer.YES);
        Set<String> left = oracle.merged(files, after);
        if (way != FileWay.SOURCE) { // which only logs them
            left.forEach(key -> assertThat(ended.err()).as("the warnings").contains(key));
        }
        return Optional.empty();
    }

    private void rollBack() {
        State target = recent(oracle.past(), 7);
        List<String> keys = oneIn(3) ? KEYS.stream().filter(any -> oneIn(2)).toList() : List.of();
        boolean withRules = keys.isEmpty() && oneIn(2);
        String line = "rollback " + name + " " + String.join(" ", keys) + " --yes --to " + target.revision()
                + (withRules ? " --with-rules" : "");

        Ended ended = runOnCall(line);

        State after = note(line);
        if (ended.exitCode() == 0) {
            oracle.rolledBack(target, Set.copyOf(keys.isEmpty() ? KEYS : keys), withRules, ON_CALL, after);
        } else {
            assertThat(withRules ? 0 : target.revision()) // the schema has a history of its own
                    .as("only a lost target is refused: %s", ended.err())
                    .isLessThan(lostUpTo());
            oracle.expectUnchanged(after);
        }
    }

    private void writeByHand(String key) {
        String value = FLAGS.contains(key) ? pick(List.of("true", "false")) : pick(List.of("1", "2", "8", "9", NONE));
        Writer writer = pick(PEOPLE);
        if (!value.equals(NONE)) {
            mapOf(writer).put(key, value).join();
        } else if (!oracle.now().get(key).value().equals(NONE)) {
            mapOf(writer).remove(key).join();
        } else {
            return;
        }
        oracle.wroteByHand(key, value, writer, note("put " + key + " " + value + " as " + writer));
    }

    private Writer putTemporarily(String key, Duration time) {
        String value = pick(List.of("0", "1", "8", "9"));
        Writer writer = pick(PEOPLE);
        long revision = mapOf(writer).put(key, value, time).join().revision();
        diary.add(revision + ": put " + key + " " + value + " for " + time + " as " + writer);
        oracle.wroteTemporarily(key, value, writer, revision);
        return writer;
    }

    /** A second temporary value replaces the first, so a short one brings the expiry forward. */
    private void endTemporaryValue() {
        String key = pick(NUMBERS.stream()
                .filter(each -> expiry(each).isPresent())
                .findFirst()
                .map(List::of)
                .orElse(NUMBERS));
        if (expiry(key).isPresent() && oneIn(3)) {
            node.cancel(expiry(key).orElseThrow()).join();
            oracle.cancelledExpiry(key, ON_CALL, note("cancel the expiry of " + key));
        } else {
            Writer writer = putTemporarily(key, Duration.ofMillis(1));
            await().pollInterval(Duration.ofMillis(5))
                    .atMost(ShopCluster.PATIENCE)
                    .until(() -> expiry(key).isEmpty());
            oracle.expired(key, writer, note(key + " expires"));
        }
    }

    private void toggle(String flag) {
        String text = oracle.now().get(flag).value();
        if (text.equals(NONE)) {
            return;
        }
        boolean switchesOn = TeamOracle.isOff(text) && !(text.equals("false") && oneIn(4));
        String line = "flag " + (switchesOn ? "on " : "off ") + name + " " + flag.substring("flags.".length());

        Ended ended = runOnCall(line);

        State after = note(line);
        if (ended.exitCode() != 0) {
            assertThat(switchesOn && text.equals("false"))
                    .as("only a plain false may lack a way back: %s", ended.err())
                    .isTrue();
            oracle.expectUnchanged(after);
        } else if (switchesOn) {
            oracle.wroteByHand(
                    flag, text.equals("false") ? "true" : text.substring("false; ".length()), ON_CALL, after);
        } else {
            oracle.switchedOff(flag, ON_CALL, after);
        }
    }

    /** Commits that change no value, and push others out of a short history. */
    private void passTime() {
        for (int i = random.nextInt(16); i >= 0; i--) {
            node.map(name).put("name", "shop").join();
        }
        oracle.expectUnchanged(note("time passes"));
    }

    private Ended runOnCall(String line) {
        return git.run(line + " --as " + ON_CALL.author() + " --because INC-1");
    }

    private ConfigMap mapOf(Writer writer) {
        ConfigMap map = node.map(name).as(writer.author());
        return writer.hasReason() ? map.because("INC-2") : map;
    }

    private State note(String move) {
        State state = state();
        diary.add(state.revision() + ": " + move + " -> " + state.keys() + ", history after " + lostUpTo());
        return state;
    }

    private State state() {
        long revision = node.sync().join();
        Map<String, KeyState> keys = new TreeMap<>();
        for (String key : KEYS) {
            keys.put(
                    key,
                    new KeyState(
                            node.map(name).get(key, NONE),
                            expiry(key).map(expiry -> expiry.beneath().orElse(NONE)),
                            node.schema(name).rule(key).map(Rule::text).orElse(NONE)));
        }
        return new State(revision, keys);
    }

    private Optional<Pending.Expiry> expiry(String key) {
        return node.pending().stream()
                .filter(pending -> pending.id().equals(name + ":" + key))
                .map(Pending.Expiry.class::cast)
                .findFirst();
    }

    private long lostUpTo() {
        return node.map(name).history(HistoryRange.last(1)).oldestReadable();
    }

    private static String lines(Map<String, String> entries, String quote) {
        return entries.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(NONE))
                .map(entry -> entry.getKey() + ": " + quote + entry.getValue() + quote + "\n")
                .collect(Collectors.joining());
    }

    private <T> T recent(List<T> all, int count) {
        return all.get(Math.max(0, all.size() - 2 - random.nextInt(count)));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }
}
