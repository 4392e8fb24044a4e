package dev.confab.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The harnesses run and give figures; what they are is nobody's business here. */
@Tag("system")
final class SmokeTest {

    private static final Scale TINY = new Scale(1, Duration.ofMillis(100), 1, 0);

    @BeforeAll
    static void doNotWaitForTheHeap() {
        System.setProperty(LiveHeap.PAUSE, "100");
    }

    @Test
    void shouldMeasureSignatures() throws Exception {
        assertThat(new SignedFleet(4).run(TINY)).hasSize(3).allSatisfy(SmokeTest::hasFigures);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldMeasureALargeFleet() throws Exception {
        assertThat(new LargeFleet(4, false, LargeFleet.Extent.ALL).run(TINY))
                .hasSize(13)
                .allSatisfy(row -> assertThat(row.measured()).matches("\\d.*"));
    }

    @Test
    void shouldMeasureAStartWithSealedValues() throws Exception {
        assertThat(new SealedStart(List.of(10)).run(TINY)).hasSize(2).allSatisfy(SmokeTest::hasFigures);
    }

    @Test
    void shouldMeasureTheDelayOfListeners() throws Exception {
        assertThat(new InTurns(ListenerDelays.class).run(TINY)).hasSize(6).allSatisfy(SmokeTest::hasFigures);
    }

    @Test
    void shouldMeasureWrites() throws Exception {
        assertThat(new InTurns(WriteCosts.class).run(TINY)).hasSize(6).allSatisfy(SmokeTest::hasFigures);
    }

    @Test
    void shouldMeasureReadsOfAHistory() throws Exception {
        assertThat(new HistoryReads().run(TINY)).hasSize(6).allSatisfy(SmokeTest::hasFigures);
    }

    @Test
    void shouldMeasureTheHeapOfEntries() {
        assertThat(new EntryHeap().run(TINY)).hasSize(3).allSatisfy(SmokeTest::hasFigures);
    }

    @Test
    void shouldMeasureWaitsOverHttp() throws Exception {
        assertThat(new HttpWaits(20).run(TINY)).hasSize(3).allSatisfy(SmokeTest::hasFigures);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldMeasureAClient() throws Exception {
        assertThat(new ClientCosts(1_000).run(TINY).subList(0, 6)).allSatisfy(SmokeTest::hasFigures);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldMeasureARolloutAmongClients() throws Exception {
        assertThat(new ClientRollout(4).run(TINY)).hasSize(3).allSatisfy(SmokeTest::hasFigures);
    }

    @Test
    void shouldMeasureRegions() throws Exception {
        assertThat(new Regions(2, Duration.ofMillis(10)).run(TINY)).hasSize(4).allSatisfy(SmokeTest::hasFigures);
    }

    @Test
    void shouldMeasureTheFloorOfAPut() throws Exception {
        assertThat(new Floor().run(TINY)).hasSize(1).allSatisfy(SmokeTest::hasFigures);
    }

    @Test
    void shouldMeasureSustainedWrites() throws Exception {
        assertThat(new Sustained(2).run(TINY)).hasSize(5).allSatisfy(SmokeTest::hasFigures);
    }

    /** Proves that all that is read beside each other has the same keys. */
    @Test
    void shouldReadTheSameThroughSettingsAndLayers() {
        String[] keys = Data.keys(100);
        try (SettingKeys shared = SettingKeys.start(keys, 0)) {
            assertThat(keys).allSatisfy(key -> {
                String value = shared.plain().get(key);
                assertThat(shared.handle(key).get()).isEqualTo(value);
                assertThat(shared.map().get(key, "")).isEqualTo(value);
                assertThat(shared.layered().get(key, "")).isEqualTo(value);
            });
        }
    }

    @Test
    void shouldTurnEachFlagOnForItsShareOfTheSubjects() {
        for (FlagWorkload workload : FlagWorkload.values()) {
            FlagBenchmark benchmark = new FlagBenchmark();
            benchmark.workload = workload;
            try {
                assertThatNoException().isThrownBy(benchmark::start);
            } finally {
                benchmark.stop();
            }
        }
    }

    @Test
    void shouldSimulateAFleet() {
        assertThat(FleetRun.of(100)).hasSize(4).allSatisfy(run -> {
            assertThat(FleetReport.row(run)).matches("(?s).*\\d.*").doesNotContain("NaN", "Infinity");
            assertThat(run.copiesOfTheBusiest()).isLessThanOrEqualTo(10);
        });
    }

    @Test
    void shouldSimulateAFleetWithEverything() {
        WholeRun run = WholeRun.of(30, WholeRun.SEED);
        assertThat(WholeReport.members(run) + WholeReport.commits(run))
                .matches("(?s).*\\d.*")
                .doesNotContain("NaN", "Infinity");
        assertThat(run.wrongVerdicts()).isZero();
    }

    @Test
    void shouldHaveItsBenchmarksGenerated() throws IOException {
        try (InputStream list = SmokeTest.class.getResourceAsStream("/META-INF/BenchmarkList")) {
            assertThat(new String(list.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("ReadBenchmark_confabFallback", "SettingBenchmark_oneSetting");
        }
    }

    @Test
    void shouldTellTheMedianAndTheRangeOfRuns() {
        assertThat(Spread.of(List.of(3.0, 1.0, 2.0).stream().mapToDouble(Double::doubleValue))
                        .text("%.1f"))
                .isEqualTo("2.0 (1.0-3.0)");
    }

    private static void hasFigures(Row row) {
        assertThat(row.markdown("smoke")).matches(".*\\d.*").doesNotContain("NaN");
    }
}
