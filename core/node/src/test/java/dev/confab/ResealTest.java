package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.format.ConfigFormat;
import dev.confab.model.ImportMode;
import dev.confab.model.Limit;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.schema.Rule;
import dev.confab.sealing.SealKey;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestSealKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Resealing changes no plaintext and loses no write, and its result names all that is not on the present key. */
@Tag("slow")
final class ResealTest {

    private static final SealKey FIRST = TestSealKey.generate().key();
    private static final SealKey SECOND = TestSealKey.generate().key();
    private static final String APP = "acme/app";

    private Confab confab;
    private Sealing acme;

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldEncryptPlaintextInAllNamespacesOfThePrefixAndSayToChangeIt() {
        start();
        List.of("acme", APP, "acme2")
                .forEach(name -> confab.map(name).put("k", "hunter").join());
        confab.map(APP).put("large", "x".repeat(200)).join();
        confab.changeLimit(Limit.VALUE_BYTES, 200).join();
        confab.schema(APP)
                .force()
                .set(Rule.parse("k", "type=integer regex=[0-9]"))
                .join();
        assertThatThrownBy(() -> acme.reseal().join()).hasMessageContaining("acme is not sealed");
        acme.to(FIRST.publicKey()).join();

        ResealResult result = acme.reseal().join();

        assertThat(result.rewritten()).extracting(ResealResult.Value::namespace).containsExactly("acme", APP);
        assertThat(result.toText())
                .contains("2 values were plaintext, which stays in the history, revision labels, logs and backups")
                .contains("skipped acme/app large (plaintext): a sealed value may have at most 63 bytes")
                .doesNotContain("hunter");
        assertThat(FIRST.open(APP, "k", confab.map(APP).toMap().get("k"))).isEqualTo("hunter");
        assertThat(confab.map("acme2").get("k")).contains("hunter");
        assertThat(acme.reseal().join().warning()).isEmpty();

        acme.to(SECOND.publicKey()).join();
        assertThat(acme.reseal().join().toText()).contains("acme k (key " + FIRST.id() + "): this node lacks that key");
    }

    @Test
    void shouldSkipTemporaryValuesAndCandidatesAndListWhatIsPending() {
        start(FIRST, SECOND);
        acme.to(FIRST.publicKey()).join();
        ConfigMap map = confab.map(APP);
        map.importValues(Map.of("plain", "1", "temporary", "1", "tried", "1"), ImportMode.MERGE)
                .join();
        map.put("temporary", "2", Duration.ofHours(1)).join();
        confab.transaction()
                .put(APP, "later", "2")
                .effectiveAt(Instant.now().plusSeconds(7200))
                .commit()
                .join();
        String rollout = confab.rollout()
                .put(APP, "tried", "2")
                .steps(Step.percent(50))
                .paused()
                .start()
                .join();
        acme.to(SECOND.publicKey()).join();

        ResealResult result = acme.reseal().join();

        assertThat(result.rewritten()).extracting(ResealResult.Value::key).containsExactly("plain");
        assertThat(result.skipped()).extracting(ResealResult.Value::key).containsExactly("temporary", "tried");
        assertThat(result.pending()).extracting(ResealResult.Value::key).containsExactly("temporary", "later", "tried");
        assertThat(result.oldKeysNeeded()).containsExactly(FIRST.id());
        assertThat(result.isComplete()).isFalse();
        assertThat(confab.pending()).hasSize(2);
        assertThat(confab.rollout(rollout).status().phase()).isEqualTo(RolloutPhase.PAUSED);
    }

    @Test
    void shouldLoseNoWriteAmongWritersAndRotationsWithinSmallLimits() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        start(FIRST, SECOND);
        acme.to(FIRST.publicKey()).join();
        Map<String, String> expected = new TreeMap<>();
        for (int i = 0; i < 30; i++) {
            expected.put("k" + i, "v".repeat(random.nextInt(100)));
        }
        confab.map(APP).importValues(expected, ImportMode.MERGE).join();
        confab.changeLimit(Limit.TRANSACTION_CHANGES, 6).join();
        confab.changeLimit(Limit.TRANSACTION_BYTES, 600).join();
        acme.to(SECOND.publicKey()).join();

        List<CompletableFuture<?>> all = new ArrayList<>(List.of(acme.reseal(), acme.reseal()));
        for (int i = 0; i < 30; i++) {
            String key = "k" + random.nextInt(30);
            expected.put(key, "w" + i);
            all.add(confab.map(APP).put(key, "w" + i));
            if (i % 10 == 5) {
                acme.to((i == 15 ? SECOND : FIRST).publicKey()).join();
            }
        }
        all.forEach(CompletableFuture::join);

        assertThat(acme.reseal().join().isComplete()).as("seed %d", seed).isTrue();
        assertThat(confab.map(APP).toMap()).as("seed %d", seed).isEqualTo(expected);
        assertThat(confab.map(APP).export(ConfigFormat.JSON)).doesNotContain(SECOND.id());
    }

    private void start(SealKey... keys) {
        ConfabOptions.Builder options = ConfabOptions.builder();
        List.of(keys).forEach(key -> options.unseal("acme", key));
        confab = Confab.start(options.buildInMemory()).awaitReady(TestCluster.PATIENCE);
        acme = confab.sealing("acme");
    }
}
