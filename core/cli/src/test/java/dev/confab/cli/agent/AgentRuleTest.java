package dev.confab.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.fixtures.SeededTest;
import dev.confab.model.ImportMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * After each change the program has what a fresh start would give it. If that start would fail, it has the last good file, and the node
 * says so. No file of its directory ever has content that fails the check.
 */
@DisabledOnOs(OS.WINDOWS)
final class AgentRuleTest {
    private static final List<String> KEYS = List.of("a", "b", "m.x", "m[y.z]", "l[0]", "l[1]");
    private static final List<String> VALUES =
            List.of("1", "007", "true", "two\nlines", "ü", "x", "y", "z", "${a:none}", "${b}", "bad", "crash");
    private static final List<String> LAYERS = List.of("global", "prod", AgentBench.NAMESPACE, AgentBench.NAMESPACE);

    /** It also refuses one order: b first. */
    private static final String CHECK =
            "check=! grep -q bad \"$CONFAB_FILE\" && ! head -1 \"$CONFAB_FILE\" | grep -q ^b:";

    @SeededTest(4)
    @Tag("slow")
    void shouldHaveEachChangeInEffectOrRejectIt(long seed, @TempDir Path home) throws Exception {
        Random random = new Random(seed);
        try (AgentBench bench = new AgentBench(Confab.startInMemory(), home);
                DirectoryReader program = new DirectoryReader(home)) {
            bench.own.put("a", "0").join();
            bench.follow("to=~/live.yaml", CHECK, "reload=! grep -q crash ~/live.yaml && cp ~/live.yaml ~/loaded");
            String lastGood = bench.read("loaded");
            boolean wasGood = true;
            for (int step = 0; step < 25; step++) {
                change(bench, random, wasGood);

                String wait = bench.rejection();

                boolean isGood = startsFresh(bench, home);
                lastGood = isGood ? bench.read("fresh.yaml") : lastGood;
                assertThat(bench.read("loaded")).as("step %d", step).isEqualTo(lastGood);
                assertThat(bench.rejected().isEmpty()).as("step %d", step).isEqualTo(isGood);
                if (isGood || wasGood) { // otherwise the change itself may be harmless
                    assertThat(wait.isEmpty())
                            .as("--wait in step %d: %s", step, wait)
                            .isEqualTo(isGood);
                }
                wasGood = isGood;
            }
            assertThat(program.seen()).isNotEmpty().noneMatch(text -> text.contains("bad") || text.startsWith("b:"));
        }
    }

    /** After a bad change, most often the next one replaces a whole layer. */
    private static void change(AgentBench bench, Random random, boolean wasGood) {
        // Forced, since the agent must cope with broken lists too.
        ConfigMap layer = bench.confab.map(pick(LAYERS, random)).force();
        switch (wasGood ? random.nextInt(5) : random.nextInt(3) * 4) {
            case 0, 1 -> layer.put(pick(KEYS, random), pick(VALUES, random)).join();
            case 2 -> layer.remove(pick(KEYS, random)).join();
            case 3 -> {
                List<String> keys = new ArrayList<>(bench.own.toMap().keySet());
                Collections.shuffle(keys, random);
                Map<String, String> reordered = new LinkedHashMap<>();
                keys.forEach(key -> reordered.put(key, bench.own.get(key, "")));
                bench.own.importValues(reordered, ImportMode.REPLACE).join();
            }
            default -> {
                Map<String, String> values = new LinkedHashMap<>(Map.of("a", "0"));
                values.put("b", String.valueOf(random.nextInt(9)));
                layer.importValues(values, ImportMode.REPLACE).join();
            }
        }
    }

    /** Without an agent, which would report to the same node. */
    private static boolean startsFresh(AgentBench bench, Path home) throws Exception {
        Files.deleteIfExists(home.resolve("fresh.yaml"));
        SteppedGroup fresh = new SteppedGroup(bench, List.of("to=~/fresh.yaml", CHECK));
        return fresh.problems().isEmpty() && !bench.read("fresh.yaml").contains("crash");
    }

    private static String pick(List<String> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }
}
