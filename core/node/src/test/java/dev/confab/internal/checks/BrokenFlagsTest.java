package dev.confab.internal.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.confab.Confab;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.FlagIndex;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Finding;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import dev.confab.rollout.Step;
import dev.confab.testing.TestSealKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class BrokenFlagsTest {

    private static final String RULES = "true if id = ${beta-testers}; false";

    private final Confab confab = Confab.startInMemory();

    @AfterEach
    void close() {
        confab.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true                | true for 9%; flase   | flag-type
            true                | 1                    | flag-type
            on                  | "off"                | flag-type
            10                  | 2O                   | flag-type
            0.5                 | "0.5"                | flag-type
            10                  | false                | flag-type
            true                | ''                   | flag-rules
            10                  | 1,000                | flag-rules
            true for 9%; false  | ${NEW_LOGIN}         | flag-rules
            blue for 9%; grey   | dark blue            | flag-rules
            blue                | green if tier = beta | flag-rules
            """)
    void shouldRefuseWhatBreaksAWorkingFlagInEveryLayerAndAtAnyTime(String old, String text, String code) {
        put("prod", "flags.x", old);
        long revision = state().revision();

        for (String namespace : List.of("prod", "prod/web")) {
            assertThat(List.of(
                            refusal(confab.map(namespace).put("flags.x", text)),
                            refusal(confab.map(namespace).put("flags.x", text, Duration.ofHours(1))),
                            refusal(confab.map(namespace).importValues(Map.of("flags.x", text), ImportMode.REPLACE)),
                            refusal(schedule(namespace, "flags.x", text, 1)),
                            refusal(confab.rollout()
                                    .put(namespace, "flags.x", text)
                                    .steps(Step.percent(50))
                                    .start())))
                    .extracting(Finding::code)
                    .containsOnly(code);
        }
        assertThat(state().revision()).isEqualTo(revision);
        assertThat(put("prod", "flags.x", text)).as("forced").isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true         | off if tier = beta; yes |
            flase        | false                   |
            shadow       | "off"                   |
            "off"        | live                    |
            0.5          | 1 for 9%; 0.5           |
            true for 9%  | true                    |
            shadow       | off                     | double quotes
            0.5          | 1                       | as in 1.0
            1            | 0.5                     | read an integer
            true         | ${NEW_LOGIN:true}       | have a mistake
            true for 9%  | flase                   | not true or false
            """)
    void shouldAtMostWarnOfWhatMayWorkOrWasBroken(String old, String text, String warning) {
        put("prod", "flags.x", old);

        List<String> warnings = confab.map("prod").put("flags.x", text).join().warnings();

        assertThat(warnings).hasSize(warning == null ? 0 : 1).allMatch(one -> one.contains(warning));
    }

    @Test
    void shouldNameTheLayerThatGivesTheTypeAndNoValue() {
        put("global", "flags.x", "10");

        assertThat(refusal(confab.map("prod/web").put("flags.x", "s3cret")).message())
                .contains("flags.x in global is a number", "in prod/web")
                .doesNotContain("s3cret");
    }

    @Test
    void shouldOnlyWarnIfARemovalUncoversAnotherType() {
        put("prod", "flags.x", "2O");
        put("prod/web", "flags.x", "10");

        assertThat(confab.map("prod/web").remove("flags.x").join().warnings())
                .singleElement()
                .asString()
                .contains("not a number");
    }

    @Test
    void shouldRefuseASecondSpellingInOneLayerOnly() {
        put("prod", "flags.new-login", "true");

        assertThat(refusal(confab.map("prod").put("flags.newLogin", "false")).message())
                .contains("the same flag");
        assertThat(confab.map("prod/web").put("flags.newLogin", "false").join().warnings())
                .isEmpty();
        assertThat(confab.map("prod")
                        .importValues(Map.of("flags.newLogin", "true"), ImportMode.REPLACE)
                        .join()
                        .outcome()
                        .warnings())
                .isEmpty();
    }

    @Test
    void shouldRefuseASecondSpellingOfASealedFlag() {
        confab.sealing("vault").to(TestSealKey.generate().publicKey()).join();
        put("vault", "flags.new-login", "true");

        assertThat(refusal(confab.map("vault").put("flags.newLogin", "false")).message())
                .contains("the same flag");
    }

    @Test
    void shouldRefuseWhatMakesAScheduledChangeBreakAFlag() {
        schedule("prod", "flags.new-login", "true", 2).join();

        assertThat(List.of(
                        refusal(confab.map("prod").put("flags.new-login", "10")),
                        refusal(confab.map("prod").put("flags.newLogin", "false")),
                        refusal(schedule("prod", "flags.new-login", "10", 1))))
                .allMatch(finding -> finding.message().contains("confab pending cancel"));
        assertThat(refusal(schedule("prod", "flags.new-login", "flase", 3)).message())
                .contains("this scheduled change will break");
    }

    @Test
    void shouldJudgeAScheduledChangeByWhatAnExpiryRestoresBeforeIt() {
        put("prod", "flags.x", "true");
        confab.map("prod").force().put("flags.x", "10", Duration.ofHours(1)).join();

        assertThat(refusal(schedule("prod", "flags.x", "20", 1)).message())
                .contains("this scheduled change will break", "write true or false");
    }

    @Test
    void shouldPassWhatEndsBeforeAScheduledChangeOrWasAtOddsWithItAlready() {
        schedule("prod", "flags.x", "true", 2).join();

        confab.map("prod").put("flags.x", "10", Duration.ofHours(1)).join();
        put("prod", "flags.x", "20");
        confab.map("prod").put("flags.x", "30").join();

        assertThat(state().namespace("prod").value("flags.x")).isEqualTo("30");
    }

    @Test
    void shouldTakeAQuotedOffForNoSwitch() {
        assertThat(OffFlags.isOff("off")).isTrue();
        assertThat(OffFlags.isOff("\"off\"")).isFalse();
        assertThat(OffFlags.switchesOn("flags.x", "\"off\"", null)).isFalse();
    }

    @Test
    void shouldNameOnlyFlagsThatTheWriterMayRead() {
        put("prod", "betaTesters", "ann");
        List.of("prod/own", "prod/other", "dev").forEach(namespace -> put(namespace, "flags.x", RULES));
        State before = state();
        assertThat(put("prod", "betaTesters", "ann\nbob")).hasSize(2);
        Command command = update("betaTesters", "ann\nbob");

        Checks.Step step =
                new Checks.Step(before, state(), new Outcome.Committed(state().revision(), true), Instant.EPOCH);
        List<Finding> warnings = new Checks(new RuleCache(), new Encryption(Keyring.EMPTY))
                .run(command, step, name -> !name.equals("prod/other"))
                .warnings();

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("flags.x in prod/own", "commas")
                .doesNotContain("bob");
        assertThat(put("prod", "betaTesters", "ann,\nbob\n")).isEmpty();
    }

    @Test
    void shouldLeaveOtherTypesAndPlainTextAlone() {
        for (String text : List.of("red", "\"off\"", "blue", "Free for 10%", "dark blue")) {
            assertThat(put("prod", "flags.x", text)).as(text).isEmpty();
        }
    }

    @Test
    void shouldWarnOnceOfAMistakeAndAgainIfARemovalUncoversIt() {
        put("prod/web", "flags.x", "false");

        assertThat(put("prod", "flags.x", "true for 10; false"))
                .singleElement()
                .asString()
                .contains("those that start");
        assertThat(confab.map("prod/web").remove("flags.x").join().warnings()).hasSize(1);
        assertThat(put("prod", "flags.X", "true")).singleElement().asString().contains("the same flag");
    }

    @Test
    void shouldStopAtTheLimitOfWork() {
        for (int i = 0; i < 100; i++) {
            put("prod/app" + i, "flags.x", RULES);
        }

        assertThat(put("prod", "beta-testers", "a".repeat(100_000)))
                .singleElement()
                .asString()
                .contains("too many flags");
    }

    @Test
    void shouldNeitherCheckNorIndexAgainForAnUnrelatedWrite() {
        put("prod", "flags.x", RULES);
        Set<FlagIndex.FlagKey> indexed = FlagIndex.flagsNaming(state(), "beta-testers");
        put("prod", "size", "1");
        put("prod", "flags.y", "true");
        put("prod", "flags.x", "false; " + RULES);

        assertThat(FlagIndex.flagsNaming(state(), "beta-testers")).hasSize(1).isSameAs(indexed);
        assertThat(Checks.reach(state(), update("banner", "a\nb"), Instant.now()))
                .isEqualTo(Reach.NONE);
    }

    private CompletableFuture<?> schedule(String namespace, String key, String text, int days) {
        return confab.transaction()
                .put(namespace, key, text)
                .effectiveAt(Instant.now().plus(Duration.ofDays(days)))
                .commit();
    }

    private static Finding refusal(CompletableFuture<?> write) {
        Throwable cause = assertThrows(CompletionException.class, write::join).getCause();
        List<Finding> findings =
                assertInstanceOf(BreakingWriteException.class, cause).findings();
        assertThat(findings).hasSize(1);
        return findings.get(0);
    }

    private static Command update(String key, String value) {
        return new Command.Update(List.of(), List.of(new Operation.Put("prod", key, value)), false);
    }

    private List<String> put(String namespace, String key, String value) {
        return confab.map(namespace).force().put(key, value).join().warnings();
    }

    private State state() {
        return NodeAccess.CONFAB.get().node(confab).replica().state();
    }
}
