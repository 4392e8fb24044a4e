package dev.confab.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.ConfigSchema;
import dev.confab.DryRun;
import dev.confab.Rollout;
import dev.confab.internal.node.NodeAccess;
import dev.confab.model.ImportMode;
import dev.confab.model.InvalidValueException;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.schema.Rule;
import dev.confab.schema.Violation;
import dev.confab.source.FileSource;
import dev.confab.source.FileSourceOptions;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Rules cover other spellings of their keys, in a new cluster and in one that was raised from release 0.2.0. */
@Tag("slow")
final class OtherSpellingsTest {

    private static final Rule MAX_SIZE = Rule.parse("pool.max-size", "type=integer max=100");

    @Nested
    final class InARaisedCluster extends Cases {

        @Override
        Confab start(Path home) throws IOException {
            Path data = new ReleasedFiles("0.2.0").unpackData(home);
            return Confab.start(ReleasedData.options(data)).awaitReady(TestCluster.PATIENCE);
        }
    }

    @Nested
    final class InANewCluster extends Cases {

        @Override
        Confab start(Path home) {
            return Confab.startInMemory();
        }

        @Test
        void shouldFindARequiredKeyInAnySpelling() {
            map.put("pool.maxSize", "10").join();
            schema.set(Rule.parse("pool.max-size", "required")).join();

            map.importValues(Map.of("pool.max_size", "20"), ImportMode.MERGE).join();

            assertThat(map.toMap()).containsOnlyKeys("pool.max_size");
            assertThat(schema.breaches()).isEmpty();
            assertRefused("pool.max-size", map.remove("pool.max_size"));
        }

        @Test
        void shouldAbortARolloutWhoseCandidatesComeUnderARule() {
            for (String text : new String[] {"type=integer max=100", "regex=.."}) {
                schema.remove("pool.max-size").join();
                String id = rollout("pool.maxSize", "5000").start().join();

                schema.set(Rule.parse("pool.max-size", text)).join();

                assertThat(confab.rollout(id).status().phase()).isEqualTo(RolloutPhase.ABORTED);
            }
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Cases {

        Confab confab;
        ConfigMap map;
        ConfigSchema schema;
        private int namespaces;

        abstract Confab start(Path home) throws IOException;

        @BeforeAll
        void startNode(@TempDir Path home) throws IOException {
            confab = start(home);
        }

        @BeforeEach
        void takeANewNamespace() {
            map = confab.map("case/" + ++namespaces);
            schema = confab.schema(map.name());
        }

        @AfterAll
        void close() {
            confab.close();
        }

        @Test
        void shouldRefuseEveryKindOfWrite() {
            long earlier = map.put("pool.maxSize", "5000").join().revision();
            map.put("pool.maxSize", "10").join();
            schema.set(MAX_SIZE).join();

            assertRefused("pool.maxSize", map.put("pool.maxSize", "5000"));
            assertRefused("POOL.MAX_SIZE", map.put("POOL.MAX_SIZE", "5000", Duration.ofHours(1)));
            assertRefused("pool[maxsize]", map.putIfAbsent("pool[maxsize]", "5000"));
            assertRefused("pool.max_size", map.importValues(Map.of("pool.max_size", "5000"), ImportMode.MERGE));
            assertRefused("pool.maxSize", map.rollback().to(earlier).commit());
            assertRefused("pool.maxSize", rollout("pool.maxSize", "5000").start());

            assertThat(map.toMap()).isEqualTo(Map.of("pool.maxSize", "10"));
        }

        @Test
        void shouldNotPublishAFile(@TempDir Path directory) throws IOException {
            schema.set(MAX_SIZE).join();
            Path file = Files.writeString(directory.resolve("orders.yaml"), "pool:\n  maxSize: 5000\n");

            try (FileSource source = confab.publishFrom(
                    FileSourceOptions.file(file, map.name(), ImportMode.REPLACE).build())) {
                assertThat(source.publishNow().join().problem().orElseThrow().message())
                        .contains("must be at most 100");
            }
            assertThat(map.size()).isZero();
        }

        @Test
        void shouldTellEachViolationOnceInADryRun() {
            schema.set(MAX_SIZE).join();

            DryRun dryRun = map.dryRunImport(Map.of("pool.max-size", "101", "pool.maxSize", "102"), ImportMode.REPLACE);

            assertThat(((InvalidValueException) dryRun.failure().orElseThrow()).violations())
                    .containsExactly(
                            new Violation(map.name(), "pool.max-size", "pool.max-size", "at most 100", "\"101\""),
                            new Violation(map.name(), "pool.maxSize", "pool.max-size", "at most 100", "\"102\""));
            assertThat(rollout("pool.maxSize", "5000").preview().failure()).isPresent();
        }

        @Test
        void shouldApplyPatternsExpressionsAndJsonSchemas() {
            schema.set(
                            Rule.parse("*.read-timeout", "type=duration"),
                            Rule.parse("mail.reply-to", "regex=.+@.+"),
                            Rule.jsonSchema("route", "{\"required\": [\"host\"]}"),
                            Rule.parse("main-route", "type=json json-schema=route"))
                    .join();

            assertRefused("db.readTimeout", map.put("db.readTimeout", "soon"));
            assertRefused("mail.replyTo", map.put("mail.replyTo", "nobody"));
            assertRefused("mail.replyTo", schedule("mail.replyTo", "nobody"));
            assertRefused("mainRoute", map.put("mainRoute", "{}"));
            Map<String, String> good =
                    Map.of("db.readTimeout", "1s", "mail.replyTo", "a@b", "mainRoute", "{\"host\": 1}");
            map.importValues(good, ImportMode.MERGE).join();
            assertThat(map.toMap()).isEqualTo(good);
        }

        @Test
        void shouldCompareAWrittenKeyWithAllSpellingsOfTheOther() {
            schema.set(Rule.compare("pool", "min-size", "<=", "max-size")).join();
            map.put("maxSize", "10").join();

            assertRefused("min-size", map.put("min-size", "11"));
            map.put("MIN_SIZE", "5").join();
            assertRefused("MIN_SIZE", map.put("max-size", "4"));
            assertRefused("minSize", map.importValues(Map.of("minSize", "3", "max_size", "2"), ImportMode.MERGE));
            map.importValues(Map.of("minSize", "20", "max_size", "30"), ImportMode.MERGE)
                    .join();
        }

        @Test
        void shouldLeaveASpellingToItsOwnRule() {
            schema.set(
                            Rule.parse("power.MW", "type=integer max=5"),
                            Rule.parse("power.mW", "type=integer max=5000"),
                            Rule.compare("units", "power.mW", ">", "power.MW"))
                    .join();

            map.put("power.MW", "1").join();
            map.put("power.mW", "1000").join();

            assertRefused("power.mw", map.put("power.mw", "500"));
        }

        @Test
        void shouldRefuseARuleThatAStoredValueBreaks() {
            map.put("pool.maxSize", "5000").join();

            assertRefused("pool.maxSize", schema.set(MAX_SIZE));
            assertRefused("pool.maxSize", schema.set(Rule.parse("*-size", "max-length=3")));
            assertRefused("pool.maxSize", schema.set(Rule.parse("pool.max-size", "regex=..")));
        }

        @Test
        void shouldLeaveAStoredValueAloneUntilItIsWritten() {
            Map<String, String> stored = Map.of("pool.maxSize", "5000", "pool.minSize", "6000");
            map.importValues(stored, ImportMode.MERGE).join();
            Rule digits = Rule.parse("pool.max-*", "regex=..");
            Rule order = Rule.compare("pool", "pool.min-size", "<=", "pool.max-size");
            assertThat(schema.force().set(MAX_SIZE, digits, order).join().breaches())
                    .extracting(Violation::rule)
                    .containsExactlyInAnyOrder("pool.max-size", "pool.max-*", "rule:pool");

            map.put("other", "1").join();
            map.force("key-spelling").put("pool.min-size", "1").join();
            map.importValues(Map.of("pool.maxSize", "5000", "other", "2"), ImportMode.MERGE)
                    .join();
            schema.set(MAX_SIZE, digits, order, Rule.parse("other", "type=integer"))
                    .join();

            assertThat(map.toMap()).containsAllEntriesOf(stored);
            assertThatThrownBy(map.put("pool.maxSize", "5000")::join).hasCauseInstanceOf(InvalidValueException.class);
            map.remove("pool.maxSize").join();
            assertThat(schema.breaches()).isEmpty();
        }

        @Test
        void shouldRefuseWhatATypeAcceptsAndNobodyReads() {
            Rule uri = Rule.parse("url", "type=uri");
            map.put("url", "http://").join();
            assertRefused("url", schema.set(uri));
            schema.force().set(uri, Rule.parse("size", "type=integer")).join();

            schema.set(uri, Rule.parse("*.url", "type=uri")).join();

            assertThat(schema.breaches()).extracting(Violation::key).containsExactly("url");
            assertRefused("url", map.put("url", "http://["));
            assertRefused("url", map.put("url", "no uri"));
            assertRefused("db.URL", map.put("db.URL", "a:b#c#d"));
            assertRefused("url", rollout("url", "http://[").start());
            assertRefused("size", map.put("size", "1\u0000"));
            map.put("url", " http://[::1]:80/a?b[0]=c\n").join();
        }

        Rollout rollout(String key, String value) {
            return confab.rollout()
                    .put(map.name(), key, value)
                    .to(Audience.requests())
                    .steps(Step.percent(10))
                    .paused();
        }

        /** That of the released data is far ahead, so a change for the next hour by the clock would be refused. */
        Instant logTime() {
            return NodeAccess.CONFAB.get().node(confab).replica().state().time();
        }

        CompletableFuture<?> schedule(String key, String value) {
            return confab.transaction()
                    .put(map.name(), key, value)
                    .effectiveAt(logTime().plusSeconds(3600))
                    .commit();
        }

        static void assertRefused(String key, CompletableFuture<?> write) {
            assertThatThrownBy(write::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            InvalidValueException.class,
                            invalid -> assertThat(invalid.violations())
                                    .extracting(Violation::key)
                                    .containsExactly(key));
        }
    }
}
