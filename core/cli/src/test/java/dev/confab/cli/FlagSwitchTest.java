package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.LayeredMap;
import dev.confab.Overrides;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.SeededTest;
import dev.confab.internal.local.BeanContainer.PendingRestart;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.state.rollout.RestartMark;
import dev.confab.settings.Flag;
import dev.confab.settings.Subject;
import dev.confab.testing.TestSealKey;
import dev.confab.watch.Subscription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code flag off} and {@code flag on}. */
@Tag("slow")
final class FlagSwitchTest {

    private static final String RULES = "true for 50%; false";
    private static final List<String> TEXTS = List.of(
            "true",
            "false",
            RULES,
            "false; true",
            "false for 50%; true",
            "disabled",
            "false; ture",
            "true if id = u1 u2; false",
            "true if id = ${testers}; false",
            "false; true if id = ${missing}; false",
            "true;".repeat(1_000));

    private static ShopCluster.Nodes nodes;
    private static Confab node;

    @BeforeAll
    static void start() {
        nodes = ShopCluster.Nodes.start(1);
        node = nodes.all().get(0);
    }

    @AfterAll
    static void stop() throws IOException {
        nodes.close();
    }

    @SeededTest(3)
    void shouldGiveEverybodyFalseFromAnyStateOrSayWhyNot(long seed) throws IOException {
        Random random = new Random(seed);
        for (int round = 0; round < 8; round++) {
            String root = "r" + seed + "x" + round;
            List<String> steps = new ArrayList<>();
            done("put " + root + " flags.new-pay true");
            try (Flag<Boolean> running = read(node, root)) {
                for (int i = random.nextInt(6); i >= 0; i--) {
                    String step = randomStep(random, root);
                    steps.add(step + " -> "
                            + ShopCluster.run("", false, nodes.urlEnvironment(), step.split("\\|", -1))
                                    .exitCode());
                }

                Ended off = run("flag off " + root + "/web new-pay" + pick(random, List.of("", " --for 1h")));

                if (off.exitCode() != 0) {
                    assertThat(off.err()).as("%s", steps).contains("may still be on", root + "/web/eu");
                    off.err()
                            .lines()
                            .filter(line -> line.contains("may still be on"))
                            .forEach(line -> run(line.replaceFirst(".*; use confab ", "")));
                    done("flag off " + root + "/web new-pay");
                }
                assertThat(isOnForAnybody(running))
                        .as("running, after %s", steps)
                        .isFalse();
                try (Confab restarted = client(root + "/web/eu")) {
                    assertThat(isOnForAnybody(read(restarted, root)))
                            .as("restarted, after %s", steps)
                            .isFalse();
                }
            }
        }
    }

    /** The arguments of a command, separated by bars. It may be refused. */
    private static String randomStep(Random random, String root) throws IOException {
        String layer = root + pick(random, List.of("", "/web", "/web", "/web", "/web/eu"));
        String key = pick(random, List.of("flags.new-pay", "flags.new-pay", "flags.newPay"));
        String text = pick(random, TEXTS);
        return switch (random.nextInt(9)) {
            case 0 -> String.join("|", "put", layer, key, text, "--for=1h");
            case 1 -> String.join("|", "rollout|start", layer, key + "=true", "--steps=1|--observe=1h");
            case 2 -> String.join("|", "put", layer, "testers", "u1, u2");
            case 3 -> String.join("|", "flag", pick(random, List.of("off", "on")), layer, "new-pay");
            case 4 ->
                "schema|set|" + layer + "|"
                        + Files.writeString(nodes.home().resolve("a.schema"), "flags.*: type=boolean");
            default -> String.join("|", "put", layer, key, text);
        };
    }

    @Test
    void shouldKeepTheRulesAndBringThemBack() {
        done("flag set kept new-pay", RULES);

        assertThat(done("flag off kept newPay --for 1h").err()).isEmpty();
        assertThat(done("flag off kept new-pay").out()).contains("applied by 1 of 1");
        assertThat(done("pending").out()).doesNotContain("kept");
        assertThat(done("flag off kept new-pay").out()).contains("unchanged");
        assertThat(node.map("kept").toMap()).isEqualTo(Map.of("flags.new-pay", "false; " + RULES));

        done("flag on kept new-pay");
        assertThat(node.map("kept").toMap()).containsValue(RULES);
        assertThat(refused("flag on kept new-pay")).contains("do not begin with");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "TRUE, TRUE", "on, on", "'false; true', true"})
    void shouldSwitchAPlainValueOffWithPlainFalseAndBringItBack(String stored, String restored) {
        for (List<String> switches : List.of(List.of(""), List.of(" --for 1h"), List.of(" --for 1h", "", ""))) {
            done("put plain flags.pay", stored);

            switches.forEach(option ->
                    assertThat(done("flag off plain pay" + option).err()).isEmpty());
            assertThat(node.map("plain").toMap()).isEqualTo(Map.of("flags.pay", "false"));

            assertThat(done("flag on plain pay").err()).isEmpty();
            assertThat(node.map("plain").toMap()).isEqualTo(Map.of("flags.pay", restored));
            assertThat(done("pending").out()).doesNotContain("plain");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "true --for 1h"})
    void shouldNotSwitchOnAPlainFalseThatReplacedNoPermanentTrue(String earlier) {
        done("put never flags.pay false");
        done("put never flags.pay " + earlier);
        done("flag off never pay");

        assertThat(refused("flag on never pay")).contains("shows no permanent true");
        assertThat(node.map("never").toMap()).containsValue("false");
    }

    @Test
    void shouldFailWhileAHigherLayerHasAPrefixedPlainValue() {
        done("put mend flags.pay true");
        done("put mend/web flags.pay", "false; true");

        assertThat(refused("flag off mend pay")).contains("use confab flag off mend/web pay");
        done("flag off mend/web pay --for 1h");

        done("flag off mend pay");
        assertThat(done("pending").out()).doesNotContain("mend");
    }

    @Test
    void shouldFailForACertainRestartAndWarnOfAPossibleOne() {
        done("flag set fixed pay true");

        assertThat(offBeside(new PendingRestart("fixed", "flags.pay", "checkout"), 1))
                .contains("pay may still be on", "restart orders-1");
        assertThat(offBeside(new PendingRestart("fixed/web", "flags.Pay", "checkout"), 1))
                .contains("restart orders-1");
        assertThat(offBeside(new PendingRestart("fixed", "flags.pay", RestartMark.withoutEffect("fixed")), 1))
                .contains("even after a restart");
        assertThat(offBeside(new PendingRestart("fixed", "flags.pay", RestartMark.possibly("checkout")), 0))
                .contains("warning: pay is possibly on until you restart orders-1");
        assertThat(offBeside(new PendingRestart("fixed", "port", "server"), 0)).doesNotContain("pay");
        assertThat(offBeside(new PendingRestart("other", "flags.pay", "checkout"), 0))
                .isEmpty();
    }

    @SuppressWarnings("try")
    private static String offBeside(PendingRestart restart, int exitCode) {
        try (Subscription added =
                NodeAccess.CONFAB.get().instance(node).reads().beans().add(new NeedsRestart(List.of(restart)))) {
            Ended off = run("flag off fixed pay");
            assertThat(off.exitCode()).as("%s", off).isEqualTo(exitCode);
            return off.err();
        }
    }

    @Test
    void shouldWarnOfOtherWritesThatDropThePrefixButNotOfARollbackToIt() {
        done("flag set dropped pay", RULES);
        done("flag off dropped pay");
        long off = node.status().head().revision();

        for (List<String> write : List.of(
                List.of("put dropped flags.pay", RULES),
                List.of("flag set dropped pay", "true"),
                List.of("remove dropped", "flags.pay"),
                List.of("rollback dropped --yes --to", "" + (off - 1)))) {
            assertThat(done(write.get(0), write.get(1)).err())
                    .as("%s", write)
                    .containsOnlyOnce("if it must stay off: confab flag off dropped pay");
            assertThat(done("rollback dropped --yes --to " + off).err()).doesNotContain("warning");
        }
        assertThat(done("flag on dropped pay").err()).isEmpty();
        done("flag off dropped pay");
        assertThat(done("put dropped flags.pay false").err()).isEmpty();
        assertThat(done("put dropped flags.pay true").err()).isEmpty();
    }

    @Test
    void shouldNotWarnAgainOfAListInAnAddedLayer() {
        done("put squad crew u1");
        LayeredMap layers = node.layered("listed").withLayers("listed", "squad", "global");
        try (Flag<Boolean> flag = layers.flag("pay", Boolean.class, false)) {
            done("flag set listed pay", "true if id = ${crew}; false");

            assertThat(done("flag off listed pay").err()).isEmpty();
            assertThat(done("flag on listed pay").err()).isEmpty();
            assertThat(done("put listed flags.pay", "true if id = ${crew}, u2; false")
                            .err())
                    .isEmpty();
            assertThat(isOnForAnybody(flag)).isTrue();

            done("remove squad crew");
            assertThat(done("put listed flags.pay", "true if id = ${crew}; false")
                            .err())
                    .contains("is missing");
        }
    }

    @Test
    void shouldLeaveTheRulesOfAFileOffUntilFlagOn(@TempDir Path files) throws IOException {
        done("flag set merged pay", RULES);
        done("flag off merged pay");
        Files.writeString(files.resolve("merged.properties"), "size=2\nflags.pay=" + RULES);
        String plan = nodes.home().resolve("plan.json").toString();

        assertThat(done("plan " + files + " --in merged --out", plan).err()).contains("confab flag on merged pay");
        done("apply", plan);

        assertThat(node.map("merged").toMap()).isEqualTo(Map.of("size", "2", "flags.pay", "false; " + RULES));
        refused("plan --check --in merged " + files);
        done("flag on merged pay");
        assertThat(done("plan --check --in merged " + files).err()).isEmpty();
        done("flag off merged pay --for 1h");
        assertThat(done("plan --in merged " + files).err())
                .contains("temporary")
                .doesNotContain("off");
    }

    @ParameterizedTest
    @CsvSource({
        "false, flags.pay=true, true",
        "'false; true for 5%; false', 'flags.pay=true for 9%; false', true",
        "false, size=1, true",
        "'false; true for 5%; false', flags.pay=false, false",
        "true, flags.pay=false, false",
        "0, flags.pay=1, false"
    })
    void shouldWarnOnceOfAnyOtherPlanThatSwitchesAFlagOn(String stored, String file, boolean warns, @TempDir Path files)
            throws IOException {
        done("put planned flags.pay --force", stored);
        Files.writeString(files.resolve("planned.properties"), file);

        assertThat(done("plan --in planned " + files).err().lines().filter(line -> line.contains("must stay off")))
                .hasSize(warns ? 1 : 0);
    }

    @Test
    void shouldNotSwitchOnRulesThatAreIncompleteOrTemporary() {
        done("flag set partial pay", "false; true if id = u1");
        assertThat(refused("flag on partial pay")).contains("may reject");

        done("flag set partial pay --for 1h", "false; true");
        assertThat(refused("flag on partial pay")).contains("temporary rules permanent");
    }

    @Test
    void shouldReplaceAWrongWordAndSayHowToGoBack() {
        done("flag set word pay true");
        done("flag set word pay disabled --force");

        String remark = done("flag off word pay").err().strip();

        assertThat(node.map("word").toMap()).containsValue("false");
        done(remark.replaceFirst(".*to go back: confab ", "") + " --yes");
        assertThat(node.map("word").toMap()).containsValue("disabled");
    }

    @Test
    void shouldRefuseAnotherTypeAndANameThatNobodyReads() {
        done("flag set names color blue");

        assertThat(refused("flag off names color")).contains("not booleans");
        assertThat(refused("flag off names new-pay")).contains("no application is known to read it");
        try (Flag<Boolean> flag = read(node, "names")) {
            done("flag off names new-pay");
            assertThat(isOnForAnybody(flag)).isFalse();
        }
    }

    @Test
    void shouldRefuseAMistypedNamespaceThatInheritsTheFlag() {
        done("flag set typo new-pay true");
        done("put typo/stopped/eu size 1");
        try (Flag<Boolean> flag = read(node, "typo")) {
            assertThat(refused("flag off typo/wbe new-pay")).contains("that namespace has no keys");
            assertThat(node.map("typo/wbe").toMap()).isEmpty();

            done("flag off typo/stopped new-pay");
            done("flag off typo/web new-pay");
            assertThat(isOnForAnybody(flag)).isFalse();
        }
    }

    @Test
    void shouldTakeAWordThatAnApplicationRejectsForAMistake() {
        try (Flag<Boolean> flag = read(node, "rejected")) {
            refused("flag set rejected newPay disabled --wait");
            done("flag off rejected new-pay");
            assertThat(isOnForAnybody(flag)).isFalse();
        }
    }

    @Test
    void shouldFailWhileAnAddedLayerKeepsItOn() {
        done("flag set added pay true");
        done("flag set team pay true");
        LayeredMap layers = node.layered("added", "web").withLayers("added/web", "team", "added", "global");

        try (Flag<Boolean> flag = layers.flag("pay", Boolean.class, true)) {
            assertThat(refused("flag off added pay")).contains("use confab flag off team pay");
            done("flag off team pay");
            done("flag off added pay");
            assertThat(isOnForAnybody(flag)).isFalse();
        }
    }

    @Test
    void shouldFailIfAProcessOverridesIt() {
        done("flag set local pay true");
        LayeredMap layers = node.layered("local").overriddenBy(Overrides.of(Map.of("flags.pay", "true")));

        try (Flag<Boolean> flag = layers.flag("pay", Boolean.class, false)) {
            assertThat(refused("flag off local pay")).contains("may still be on", "overrides it on orders-1");
            assertThat(isOnForAnybody(flag)).isTrue();
        }
    }

    @Test
    void shouldAllowForWhatChangesLater() {
        done("put later testers u1 --for 1h");
        done("flag set later pay", "true if id = ${testers}; false");
        done("flag set later/web pay true");
        done("flag off later/web pay --for 1h");
        done("flag set later/new pay true --at " + Instant.now().plus(Duration.ofHours(1)));

        assertThat(refused("flag off later pay"))
                .contains(
                        "a list of the rules is about to change",
                        "may switch it on again",
                        "rules of later/web return");
        assertThat(done("get later flags.pay").out()).isEqualTo("false\n");
    }

    @Test
    void shouldFailOnlyForAScheduleThatUndoesIt() {
        String at = " --at " + Instant.now().plus(Duration.ofHours(1));
        done("flag set due pay true");
        done("flag set due pay false" + at);

        done("flag off due pay --for 2h");
        done("flag off due pay");

        done("flag set due pay true" + at);
        assertThat(refused("flag off due pay")).containsOnlyOnce("may still be on: a scheduled change");
    }

    @Test
    void shouldWriteASealedFalse(@TempDir Path files) throws IOException {
        node.sealing("sealed").to(TestSealKey.generate().publicKey()).join();
        done("flag set sealed pay", RULES);
        done("export sealed", files.resolve("sealed.properties").toString());

        assertThat(done("flag off sealed pay").err()).contains("plain false, since the rules are sealed");
        assertThat(refused("flag on sealed pay")).contains("its rules are sealed");
        assertThat(done("plan --in sealed " + files).err()).contains("is switched off, and stays so");
        assertThat(done("plan --force --in sealed " + files).err()).contains("is sealed, so it may be off");
    }

    private static Confab client(String namespace) {
        ClientOptions client = ClientOptions.of(nodes.urlEnvironment().get("CONFAB_URL"), namespace)
                .tokenFile(nodes.home().resolve("token"));
        return Confab.start(ConfabOptions.builder().client(client).build()).awaitReady(ShopCluster.PATIENCE);
    }

    private static Flag<Boolean> read(Confab application, String root) {
        return application.layered(root, "web", "eu").flag("new-pay", Boolean.class, true);
    }

    private static boolean isOnForAnybody(Flag<Boolean> flag) {
        return IntStream.range(0, 50).anyMatch(i -> flag.get(Subject.of("u" + i)));
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Ended run(String words, String... more) {
        return ShopCluster.run(
                "",
                false,
                nodes.urlEnvironment(),
                Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(more)).toArray(String[]::new));
    }

    private static Ended done(String words, String... more) {
        Ended ended = run(words, more);
        assertThat(ended.exitCode()).as("%s: %s", words, ended).isZero();
        return ended;
    }

    private static String refused(String words) {
        Ended ended = run(words);
        assertThat(ended.exitCode()).as("%s: %s", words, ended).isOne();
        return ended.err();
    }
}
