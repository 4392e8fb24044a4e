package dev.confab.internal.replica;

import static dev.confab.internal.replica.SteppedOpening.CANDIDATES;
import static dev.confab.internal.replica.SteppedOpening.KEY;
import static dev.confab.internal.replica.SteppedOpening.KEYRING;
import static dev.confab.internal.replica.SteppedOpening.OTHER_KEY;
import static dev.confab.internal.replica.SteppedOpening.SHOP;
import static dev.confab.internal.replica.SteppedOpening.sealed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.state.Change;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.model.VersionedValue;
import dev.confab.testing.LogCapture;
import dev.confab.watch.Watch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Whatever the commits, snapshots and turns of the threads, what is shown equals the stored state decrypted afresh, or a last good value. */
final class OpenedReplicaRandomTest {

    private static final List<String> KEYS = List.of("a", "b", "c");
    private static final List<String> NAMESPACES = List.of(SHOP, CANDIDATES, "prod/acme2");

    private final List<String> texts = Stream.concat(
                    KEYS.stream().flatMap(key -> Stream.of(sealed(key, key + 1), sealed(key, key + 2))),
                    Stream.of(
                            "plain",
                            sealed("a", ""),
                            SealedText.of(KEY.id(), new byte[3]),
                            OTHER_KEY.publicKey().seal(SHOP, "a", "foreign")))
            .toList();
    private final Map<List<String>, Optional<String>> decrypted = new HashMap<>();

    @Test
    void shouldShowWhatAFreshDecryptionGives() {
        try (LogCapture log = new LogCapture()) {
            for (int seed = 0; seed < 15; seed++) {
                run(seed);
            }
            assertThat(log.lines()).noneMatch(line -> line.contains("an observer failed"));
        }
        assertThat(decrypted.values()).contains(Optional.of("a1"), Optional.empty());
    }

    private void run(int seed) {
        Random random = new Random(seed);
        SteppedOpening node = new SteppedOpening(new ReplicaLimits(1 + random.nextInt(6), 1 << 20, 1));
        Map<String, String> heard = new HashMap<>();
        node.watches.listen(
                SHOP,
                Watch.namespace(),
                event -> event.changes().forEach(change -> {
                    heard.remove(change.key());
                    change.newValue().ifPresent(value -> heard.put(change.key(), value));
                }));
        int sealedAt = random.nextInt(15);
        for (int step = 0; step < 50; step++) {
            State before = node.opened.state();
            if (step == sealedAt) {
                node.sealTo(KEY);
            } else {
                act(node, random);
            }
            check(node.opened.opened(), before, "seed " + seed + ", step " + step);
        }
        node.settle();
        assertThat(node.opened.opened().stored()).as("seed %d", seed).isSameAs(node.replica.state());
        assertThat(heard)
                .as("seed %d", seed)
                .isEqualTo(node.opened.state().namespace(SHOP).toMap());
    }

    private void act(SteppedOpening node, Random random) {
        int dice = random.nextInt(10);
        if (dice < 3 && !node.worker.isEmpty()) {
            node.worker.removeFirst().run();
        } else if (dice < 6 && !node.loop.isEmpty()) {
            node.loop.removeFirst().run();
        } else if (dice == 9) {
            agree(node, random);
            agree(node, random);
            node.replica.jump(node.agreed);
        } else {
            node.replica.offer(agree(node, random));
        }
        if (random.nextBoolean()) {
            node.listeners.runAll();
        }
    }

    private Commit agree(SteppedOpening node, Random random) {
        List<Change> changes = new ArrayList<>();
        for (String namespace : NAMESPACES) {
            if (random.nextBoolean()) {
                String text = (namespace.equals(CANDIDATES) ? "=" : "") + texts.get(random.nextInt(texts.size()));
                String key = KEYS.get(random.nextInt(KEYS.size()));
                changes.add(node.agreed.change(namespace, key, random.nextInt(6) == 0 ? null : text));
            }
        }
        return node.agree(changes);
    }

    private void check(OpenedState now, State before, String where) {
        State stored = now.stored();
        assertThat(now.shown().head()).as(where).isEqualTo(stored.head());
        assertThat(now.shown().revision()).as(where).isGreaterThanOrEqualTo(before.revision());
        int unopened = 0;
        for (String namespace : NAMESPACES) {
            for (String key : KEYS) {
                VersionedValue value = stored.namespace(namespace).lookup(key);
                VersionedValue expected = null;
                if (value != null) {
                    Optional<String> fresh = fresh(stored, namespace, key, value.value());
                    boolean isFailed = fresh.isEmpty() && namespace.equals(SHOP);
                    unopened += isFailed ? 1 : 0;
                    String lastGood = isFailed ? before.namespace(SHOP).value(key) : null;
                    String text = fresh.or(() -> readable(lastGood)).orElse(value.value());
                    expected = new VersionedValue(text, value.version(), value.revision());
                }
                assertThat(now.shown().namespace(namespace).lookup(key))
                        .as("%s: %s in %s", where, key, namespace)
                        .isEqualTo(expected);
            }
        }
        assertThat(now.unopenedCount()).as(where).isEqualTo(unopened);
    }

    private Optional<String> fresh(State stored, String namespace, String key, String text) {
        String marker = namespace.equals(CANDIDATES) ? "=" : "";
        String value = text.substring(marker.length());
        if (!stored.seals().isCiphertext(marker.isEmpty() ? namespace : SHOP, value)) {
            return Optional.of(text);
        }
        return decrypted
                .computeIfAbsent(List.of(key, value), absent -> KEYRING.open(SHOP, key, value))
                .map(plain -> marker + plain);
    }

    private static Optional<String> readable(@Nullable String text) {
        return Optional.ofNullable(text).filter(value -> !SealedText.isSealed(value));
    }
}
