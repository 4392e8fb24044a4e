package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A team edits, reverts and merges one file, and has incidents between. No emergency step is undone unasked, and all else that a merge says is
 * applied. {@code -Dsimulation.seeds} runs more teams.
 */
@Tag("slow")
final class TeamMonthsModelTest {

    private static final int DAYS = 60;
    private static final String CODE = "emergency-step";
    private static final List<String> KEYS = List.of("a", "b", "c");
    private static final Map<String, List<String>> FLAG_TEXTS = new TreeMap<>(Map.of(
            "flags.plain",
            List.of("true", "true", "false"),
            "flags.rules",
            List.of("true for 10%; false", "true for 50%; false", "true", "false; true for 10%; false")));

    private static ShopCluster.Nodes nodes;

    @BeforeAll
    static void start() {
        nodes = ShopCluster.Nodes.start(1);
    }

    @AfterAll
    static void stop() throws IOException {
        nodes.close();
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("simulation.seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldUndoNoStepUnaskedAndApplyAllElse(long seed, @TempDir Path home) {
        Team team = new Team(seed, new GitRepository(home, nodes.urlEnvironment()));
        team.merge("");
        for (int day = 0; day < DAYS; day++) {
            team.work();
        }
    }

    private static final class Team {

        private final Confab node = nodes.all().get(0);
        private final Random random;
        private final GitRepository git;
        private final String name;
        private final List<String> diary = new ArrayList<>();
        private final List<Map<String, String>> versions = new ArrayList<>();
        private final List<Long> revisions = new ArrayList<>();

        /** What each open rollback took away; null for the absence of a key. */
        private final List<Map<String, String>> rollbacks = new ArrayList<>();

        private final Set<String> switchedOff = new TreeSet<>();
        private Map<String, String> file = new TreeMap<>(Map.of("name", "shop", "a", "0", "flags.plain", "true"));

        Team(long seed, GitRepository git) {
            this.random = new Random(seed);
            this.git = git;
            this.name = "team" + seed;
        }

        void work() {
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> edit(pick(KEYS), List.of("0", "1", "2"));
                case 3, 4 -> {
                    String flag = pick(List.copyOf(FLAG_TEXTS.keySet()));
                    edit(flag, FLAG_TEXTS.get(flag));
                }
                case 5 -> {
                    file = new TreeMap<>(versions.get(Math.max(0, versions.size() - 2)));
                    merge("");
                }
                case 6 -> merge(random.nextInt(4) == 0 ? CODE : "");
                case 7, 8 -> rollBack();
                case 9 -> put(pick(KEYS), pick(List.of("1", "9")));
                default -> toggle(pick(List.copyOf(FLAG_TEXTS.keySet())));
            }
        }

        private void edit(String key, List<String> texts) {
            file.compute(key, (any, old) -> random.nextInt(6) == 0 ? null : pick(texts));
            merge("");
        }

        void merge(String code) {
            FileWay way = pick(List.of(FileWay.values()));
            Map<String, String> before = values();
            versions.add(Map.copyOf(file));
            revisions.add(node.sync().join());
            git.write(
                    name + ".yml",
                    file.entrySet().stream()
                            .map(entry -> entry.getKey() + ": '" + entry.getValue() + "'\n")
                            .collect(Collectors.joining()));
            diary.add(way + " " + code + file);

            Ended ended = way.write(node, git, name, code);

            if (ended.exitCode() != 0) {
                assertThat(ended.err()).as("%s", diary).contains("that mixture with --force=" + CODE);
                assertThat(code.isEmpty() && rollbacks.stream().anyMatch(this::isMixed))
                        .as("%s", diary)
                        .isTrue();
                assertThat(values()).as("%s", diary).isEqualTo(before);
                return;
            } else if (!code.isEmpty()) {
                rollbacks.clear();
                switchedOff.clear();
            }
            rollbacks.forEach(taken -> taken.entrySet().removeIf(value -> !isInFile(value)));
            switchedOff.removeIf(flag -> isOff(file.get(flag)));
            assertThat(values()).as("%s", diary).isEqualTo(expected(before));
        }

        private Map<String, String> expected(Map<String, String> before) {
            Map<String, String> expected = new TreeMap<>(file);
            rollbacks.forEach(taken ->
                    taken.keySet().forEach(key -> expected.compute(key, (any, text) -> before.get(key))));
            for (String flag : switchedOff) {
                expected.compute(
                        flag,
                        (any, text) ->
                                text == null ? before.get(flag) : text.equals("true") ? "false" : "false; " + text);
            }
            return expected;
        }

        private boolean isMixed(Map<String, String> taken) {
            return taken.entrySet().stream().map(this::isInFile).distinct().count() == 2;
        }

        private boolean isInFile(Map.Entry<String, String> value) {
            return Objects.equals(file.get(value.getKey()), value.getValue());
        }

        private void rollBack() {
            long revision = revisions.get(Math.max(0, revisions.size() - 1 - random.nextInt(3)));
            Map<String, String> before = values();
            run("rollback " + name + " " + String.join(" ", KEYS) + " --yes --to " + revision);
            Map<String, String> after = values();
            Map<String, String> taken = new HashMap<>();
            for (String key : KEYS) {
                if (!Objects.equals(before.get(key), after.get(key))) {
                    taken.put(key, before.get(key));
                    overrule(key, after.get(key));
                }
            }
            rollbacks.add(taken);
            diary.add("took " + taken);
        }

        private void put(String key, String value) {
            assertThat(run("put " + name + " " + key + " " + value).exitCode()).isZero();
            overrule(key, value);
        }

        /** Whoever writes a value by hand wants it. */
        private void overrule(String key, String value) {
            rollbacks.forEach(taken -> taken.remove(key, value));
        }

        private void toggle(String flag) {
            String text = values().get(flag);
            if (text == null) {
                return;
            }
            run("flag " + (isOff(text) ? "on " : "off ") + name + " " + flag.substring("flags.".length()));
            if (!isOff(values().get(flag))) {
                switchedOff.remove(flag);
            } else if (!isOff(text)) {
                switchedOff.add(flag);
            }
        }

        private static boolean isOff(String text) {
            return text != null && text.startsWith("false");
        }

        private Ended run(String line) {
            diary.add(line);
            return git.run(line);
        }

        private Map<String, String> values() {
            node.sync().join();
            return new TreeMap<>(node.map(name).toMap());
        }

        private <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
