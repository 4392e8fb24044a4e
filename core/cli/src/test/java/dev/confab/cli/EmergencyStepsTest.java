package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.internal.emergency.OpenSteps;
import dev.confab.internal.emergency.StepSearch;
import dev.confab.internal.node.Node;
import dev.confab.internal.node.NodeAccess;
import dev.confab.model.Finding;
import dev.confab.model.ImportMode;
import dev.confab.sealing.PublicSealKey;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a step holds and ends by each way to write a file, and what a code of {@code --force} opens. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EmergencyStepsTest {

    private ShopCluster.Nodes nodes;
    private Confab node;
    private GitRepository git;
    private String name;
    private int count;

    @BeforeAll
    void start() {
        nodes = ShopCluster.Nodes.start(1);
        node = nodes.all().get(0);
    }

    @BeforeEach
    void newRepository(@TempDir Path home) {
        git = new GitRepository(home, nodes.urlEnvironment());
        name = "shop" + count++;
    }

    @AfterAll
    void stop() throws IOException {
        nodes.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldEndAStepForAnAbsentKeyWithAFileThatChangesNothing(FileWay way) {
        rollBack("k: 1", "{k: 1, added: 2}");
        write(way, "{k: 1, added: 2}");
        assertThat(values()).isEqualTo(Map.of("k", "1"));

        write(way, "k: 1");
        write(way, "{k: 1, added: 2}");

        assertThat(values()).containsEntry("added", "2");
    }

    @ParameterizedTest
    @EnumSource
    void shouldEndNoExpiryOfAKeyThatItLeaves(FileWay way) {
        rollBack("a: 1", "a: 2");
        succeed("put " + name + " a 3 --for 1h");

        write(way, "{a: 2, b: 1}");

        assertThat(values()).isEqualTo(Map.of("a", "3", "b", "1"));
        assertThat(succeed("pending").out()).contains(name + ":a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "put NS a 3",
                "remove NS a",
                "put NS a 1 --for 1h",
                "put NS a 3 --for 1h",
                "flag off NS x",
                "flag off NS x --for 1h"
            })
    void shouldKeepAwayWhatWasMitigatedBeforeItsRollback(String mitigation) {
        write(FileWay.PLAN, "{a: 1, flags.x: true}");
        long good = node.sync().join();
        write(FileWay.PLAN, "{a: 2, flags.x: true}");
        succeed(mitigation.replace("NS", name));
        succeed("rollback " + name + " --yes --to " + good);

        write(FileWay.SOURCE, "{a: 2, flags.x: true, b: 5}");

        assertThat(values()).isEqualTo(Map.of("a", "1", "flags.x", "true", "b", "5"));
    }

    @ParameterizedTest
    @EnumSource
    void shouldHoldEachValueSinceTheTargetOfARollback(FileWay way) {
        write(way, "{a: 1, hosts: [x]}");
        long good = node.sync().join();
        write(way, "{a: 2, hosts: [x, y]}");
        write(way, "{a: 3, hosts: [z]}");
        succeed("rollback " + name + " --yes --to " + good);

        write(way, "{a: 2, hosts: [x, y], b: 1}");

        assertThat(values()).isEqualTo(Map.of("a", "1", "hosts[0]", "x", "b", "1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "7"})
    void shouldSeeNoMixtureInAPutOfAnotherKey(String next) {
        write(FileWay.PLAN, "{a: 1, b: 1}");
        long good = node.sync().join();
        git.write(name + ".yml", "{a: 2, b: 1}").merge(name, "--because 2222222");
        succeed("put " + name + " b 5");
        succeed("rollback " + name + " --yes --to " + good);

        write(FileWay.PLAN, "{a: 2, b: " + next + ", c: 1}");

        assertThat(values()).isEqualTo(Map.of("a", "1", "b", next, "c", "1"));
    }

    @Test
    void shouldSeeNoMixtureInAValueThatTheFilesHadRevertedBeforeTheRollback() {
        write(FileWay.PLAN, "{a: 0, b: 0}");
        long good = node.sync().join();
        write(FileWay.PLAN, "{a: 0, b: 1}");
        write(FileWay.PLAN, "{a: 1, b: 0}");
        succeed("put " + name + " b 9 --because INC-9");
        succeed("rollback " + name + " --yes --to " + good);

        write(FileWay.PLAN, "{a: 1, b: 0, c: 1}");

        assertThat(values()).isEqualTo(Map.of("a", "0", "b", "0", "c", "1"));
    }

    @Test
    void shouldRefuseAMixtureWithAKeyThatTwoRollbacksChanged() {
        write(FileWay.PLAN, "{a: 0, b: 0}");
        long first = node.sync().join();
        write(FileWay.PLAN, "{a: 1, b: 0}");
        long second = node.sync().join();
        write(FileWay.PLAN, "{a: 2, b: 2}");
        succeed("rollback " + name + " --yes --to " + second);
        succeed("rollback " + name + " --yes --to " + first);

        assertThat(git.write(name + ".yml", "{a: 2, b: 3}").merge(name, "").err())
                .contains("for a, but not for b");
    }

    @Test
    void shouldKeepAFlagOffThatAPutHadSetToFalseBefore() {
        String file = "flags.x: 'true for 5%; false'";
        write(FileWay.PLAN, file);
        succeed("put " + name + " flags.x false");
        succeed("flag off " + name + " x");

        write(FileWay.PLAN, file);
        write(FileWay.PLAN, file);

        assertThat(values().get("flags.x")).startsWith("false");
    }

    @Test
    void shouldSendOneValueOfAKeyWholeAndItsEarlierOnesAsDigests() {
        write(FileWay.PLAN, "hosts: [a]");
        long good = node.sync().join();
        write(FileWay.PLAN, "hosts: [a, b]");
        write(FileWay.PLAN, "hosts: [a, c]");
        succeed("rollback " + name + " --yes --to " + good);
        Node internal = NodeAccess.CONFAB.get().node(node);

        OpenSteps.Step step = StepSearch.find(
                        internal.history(), internal.replica().state(), List.of(name), any -> commit -> {})
                .get(name)
                .steps()
                .get(0);

        assertThat(step.taken()).map(OpenSteps.Taken::values).containsExactly(Map.of("hosts[0]", "a", "hosts[1]", "c"));
        assertThat(step.earlier()).map(OpenSteps.Taken::values).containsExactly(Map.of());
    }

    @Test
    void shouldHoldRulesThatWereRolledBackWhileTheirFlagIsOff() {
        write(FileWay.PLAN, "{a: 1, flags.x: 'true for 10%; false'}");
        succeed("flag off " + name + " x");
        long good = node.sync().join();
        write(FileWay.PLAN, "{a: 2, flags.x: 'true for 50%; false'}");
        succeed("rollback " + name + " --yes --to " + good);

        write(FileWay.PLAN, "{a: 2, flags.x: 'true for 50%; false'}");

        assertThat(values()).isEqualTo(Map.of("a", "1", "flags.x", "false; true for 10%; false"));
    }

    @Test
    void shouldWarnOfARollbackThatSwitchesAPlainFlagOnAgain() {
        write(FileWay.PLAN, "flags.x: true");
        long before = node.sync().join();
        succeed("flag off " + name + " x");

        assertThat(succeed("rollback " + name + " --yes --to " + before).err()).contains("may switch it on again");
    }

    @Test
    void shouldRefuseAFileThatRevertsOneOfTwoMergesAndAdviseAWayWithoutTheBadValue() {
        write(FileWay.PLAN, "{a: 1, b: 1}");
        long good = node.sync().join();
        write(FileWay.PLAN, "{a: 2, b: 1}");
        write(FileWay.PLAN, "{a: 2, b: 2}");
        succeed("rollback " + name + " --yes --to " + good);

        Ended refused = git.write(name + ".yml", "{a: 2, b: 1}").merge(name, "");

        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("the history cannot tell", "set a back to what the cluster has");
        write(FileWay.PLAN, "{a: 1, b: 1, c: 1}");
    }

    @Test
    void shouldHoldTheRulesOfAHeldKeyUntilItIsReleased() {
        write(FileWay.PLAN, "{min: 1, size: 1}");
        long good = node.sync().join();
        String rules = "max: type=integer required\nrule:range: min <= max\n";
        git.write(name + ".schema", rules);
        write(FileWay.PLAN, "{min: 1, size: 1, max: 5}");
        succeed("rollback " + name + " --with-rules --yes --to " + good);
        git.write(name + ".schema", rules + "size: type=integer\n");

        write(FileWay.PLAN, "{min: 1, size: 2, max: 5}");

        assertThat(values()).isEqualTo(Map.of("min", "1", "size", "2"));
        assertThat(succeed("schema " + name).out()).contains("size").doesNotContain("max");
        assertThat(succeed("plan ~/config --in " + name).err()).contains("holds: max, rule:range");
        write(FileWay.PLAN, "{min: 1, size: 2, max: 6}");
        assertThat(succeed("schema " + name).out()).contains("required", "min <= max");
    }

    @Test
    void shouldKeepAValueAwayInAnotherSpelling() {
        rollBack("max-size: 1", "max-size: 2");

        write(FileWay.IMPORT, "maxSize: 2");

        assertThat(values()).isEqualTo(Map.of("max-size", "1"));
    }

    @Test
    void shouldRemoveAllKeysAndEndNoStepByThat() {
        rollBack("{a: 1, flags.x: true}", "{a: 2, flags.x: true}");
        succeed("flag off " + name + " x");

        succeed("remove " + name + " --all-keys --yes");
        assertThat(values()).isEmpty();

        write(FileWay.IMPORT, "{a: 2, b: 1}");
        assertThat(values()).isEqualTo(Map.of("b", "1"));
    }

    @Test
    void shouldApplyAMergeOfASealedFlagThatWasSetAfterItsFlagOff() {
        PublicSealKey key = TestSealKey.generate().publicKey();
        node.sealing(name).to(key).join();
        write(FileWay.PLAN, "flags.x: '" + key.seal(name, "flags.x", "true") + "'");
        succeed("flag off " + name + " x");
        succeed("flag set " + name + " x true");

        write(FileWay.PLAN, "flags.x: '" + key.seal(name, "flags.x", "false") + "'");

        succeed("plan ~/config --check --in " + name);
    }

    @Test
    void shouldWriteTheFilesOfANamespaceWithTheLongestName() {
        name = "n".repeat(250);
        rollBack("a: 1", "a: 2");

        write(FileWay.IMPORT, "a: 3");
        write(FileWay.PLAN, "a: 4");

        assertThat(values()).containsEntry("a", "4");
    }

    @Test
    void shouldShowThatAPlanEndsAStepAndPassTheCheckMeanwhile() {
        rollBack("a: 1", "a: 2");
        git.write(name + ".yml", "a: 1");

        assertThat(succeed("plan ~/config --check --in " + name).err()).contains("apply ends it for " + name + ":a");
        write(FileWay.PLAN, "a: 1");

        assertThat(succeed("plan ~/config --check --in " + name).err()).doesNotContain("apply ends");
    }

    @Test
    void shouldAbortNoRolloutToEndAStep() {
        rollBack("a: 1", "a: 2");
        git.write(name + ".yml", "a: 3");
        String id = git.merge(name, "--steps 10% --requests --paused").out().strip();

        write(FileWay.PLAN, "a: 3");
        node.rollout(id).promote().join();
        assertThat(values()).containsEntry("a", "3");

        write(FileWay.PLAN, "a: 2");
        assertThat(values()).containsEntry("a", "2");
    }

    @Test
    void shouldNameTheKeysThatAnImportLeftAndEndNothingByAMergeOfOtherKeys() {
        rollBack("{a: 1, b: 1}", "{a: 2, b: 1}");
        node.map(name).importValues(Map.of("b", "5"), ImportMode.MERGE).join();

        assertThat(node.map(name)
                        .importValues(Map.of("a", "2"), ImportMode.MERGE)
                        .join()
                        .findings())
                .filteredOn(finding -> finding.code().equals("emergency-step"))
                .map(Finding::message)
                .singleElement()
                .asString()
                .contains("changed a in " + name);
        assertThat(values()).isEqualTo(Map.of("a", "1", "b", "5"));
    }

    @Test
    void shouldPinNothingForAReasonThatOnlySaysFlagOff() {
        write(FileWay.PLAN, "{a: 1, flags.x: true}");
        node.map(name).because("see (flag off)").put("a", "2").join();

        write(FileWay.PLAN, "{a: 1, flags.x: true}");

        assertThat(values()).containsEntry("a", "1");
    }

    @ParameterizedTest
    @EnumSource(names = {"IMPORT", "IMPORT_WITH_RULES", "JAVA", "SOURCE"})
    void shouldOverruleOnlyWhatACodeNames(FileWay way) {
        rollBack("{a: 1, flags.x: true}", "{a: 2, flags.x: true}");
        git.write(name + ".yml", "{a: 2, flags.x: flase}");

        Ended refused = way.write(node, git, name, "emergency-step");
        Ended forced = way.write(node, git, name, "flag-type");

        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("flag-type");
        assertThat(forced.exitCode()).as(forced.err()).isZero();
        assertThat(values()).isEqualTo(Map.of("a", "1", "flags.x", "flase"));
    }

    @Test
    void shouldNameAllThatStandsAgainstAPlanInOneRound() {
        rollBack("{a: 1, b: 1, flags.x: true}", "{a: 2, b: 2, flags.x: true}");
        git.write(name + ".yml", "{a: 2, b: 3, flags.x: flase}");

        assertThat(git.merge(name, "").err()).contains("--force=emergency-step", "--force=flag-type");

        succeed("plan ~/config --force=emergency-step,flag-type --out ~/plan.json --in " + name);
        succeed("apply ~/plan.json --force=flag-type");
        assertThat(values()).isEqualTo(Map.of("a", "2", "b", "3", "flags.x", "flase"));
    }

    @Test
    void shouldShowTheWarningsOfARefusedPlan() {
        write(FileWay.PLAN, "flags.x: true");
        git.write(name + ".yml", "{flags.x: flase, api.token: 'a${b'}");

        assertThat(git.merge(name, "").err()).contains("--force=flag-type", "api.token");
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAN", "IMPORT", "JAVA"})
    void shouldSayWhichStepsAForceUndoes(FileWay way) {
        rollBack("{a: 1, flags.x: true}", "{a: 2, flags.x: true}");
        succeed("flag off " + name + " x");

        assertThat(way.write(node, git, name, "emergency-step").err())
                .contains("undoes the rollback", "undoes the flag off");
    }

    @Test
    void shouldAdviseAWayOnForAFlagWhoseRulesBecameAPlainTrue() {
        write(FileWay.PLAN, "flags.x: 'true for 5%; false'");
        succeed("flag off " + name + " x");

        write(FileWay.PLAN, "flags.x: true");
        assertThat(values())
                .as("a plain false would lose the mark")
                .containsEntry("flags.x", "false; true for 5%; false");
        assertThat(git.run("plan ~/config --in " + name).err()).contains("confab flag set " + name + " x true");
        succeed("flag set " + name + " x true");

        write(FileWay.PLAN, "flags.x: 'true for 9%; false'");
        assertThat(values()).containsEntry("flags.x", "true for 9%; false");
    }

    @Test
    void shouldNotCallAFileEmptyThatHasOnlyOtherProfiles() {
        git.write(name + ".yml", "spring.config.activate.on-profile: docker\na: 1");

        assertThat(git.run("plan ~/config --profile dokcer --in " + name).err())
                .contains("no value for dokcer, only documents for docker");
    }

    @Test
    void shouldTakeCodesOnlyAfterAnEqualsSign() {
        succeed("put " + name + " flags.x true");

        assertThat(git.run("put --force=plaintext " + name + " flags.x flase").err())
                .contains("--force=flag-type");
        assertThat(git.run("put --force=flag-typo " + name + " flags.x flase").err())
                .contains("flag-typo", "checks.md");
        assertThat(git.run("put --force= " + name + " flags.x flase").exitCode())
                .isEqualTo(2);
        assertThat(values()).containsEntry("flags.x", "true");

        succeed("put --force " + name + " flags.x flase");
        succeed("put " + name + " flags.x true --force");
    }

    private void rollBack(String good, String bad) {
        write(FileWay.PLAN, good);
        long before = node.sync().join();
        write(FileWay.PLAN, bad);
        succeed("rollback " + name + " --yes --to " + before);
    }

    private void write(FileWay way, String file) {
        Ended ended = way.write(node, git.write(name + ".yml", file), name, "");
        assertThat(ended.exitCode()).as(ended.err()).isZero();
    }

    private Ended succeed(String line) {
        Ended ended = git.run(line);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return ended;
    }

    private Map<String, String> values() {
        node.sync().join();
        return node.map(name).toMap();
    }
}
