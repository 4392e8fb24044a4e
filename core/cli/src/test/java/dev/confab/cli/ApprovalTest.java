package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.ConfigMap;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A command that asks writes exactly the difference that it showed, or nothing. */
@ClassTemplate
@Tag("slow")
final class ApprovalTest {

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofOne();

    private static final Map<String, String> BEFORE = Map.of("a", "1", "b", "1");

    @TempDir
    Path home;

    @Test
    void shouldNotRemoveAKeyThatWasWrittenWhileAnImportAsked() throws IOException {
        ConfigMap map = filled("approval/replace");

        Ended ended = shop.agreeAfter(() -> map.put("switch", "on").join(), "import", map.name(), file(), "--replace");

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.out()).contains("+++ approval/replace\n");
        assertThat(ended.err()).contains("conflict", "nothing was written");
        assertThat(map.toMap()).containsAllEntriesOf(BEFORE).containsEntry("switch", "on");
    }

    @Test
    void shouldMergeIfOnlyAnotherKeyChanged() throws IOException {
        ConfigMap map = filled("approval/merge");

        Ended ended = shop.agreeAfter(() -> map.put("switch", "on").join(), "import", map.name(), file());

        assertThat(ended.exitCode()).isZero();
        shop.node().sync().join();
        assertThat(map.toMap()).isEqualTo(Map.of("a", "2", "b", "2", "switch", "on"));
    }

    @Test
    void shouldNotRemoveAValueThatWasNotShown() {
        ConfigMap map = filled("approval/remove");

        Ended ended = shop.agreeAfter(() -> map.put("c", "1").join(), "remove", map.name(), "a", "b", "c");

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(map.toMap()).containsOnlyKeys("a", "b", "c");
    }

    @Test
    void shouldRollBackToWhatTheLabelMarkedWhenItAsked() {
        // given
        ConfigMap map = filled("approval/label");
        long first = shop.node().head().revision();
        map.label("good", first).join();
        long second = map.put("a", "2").join().revision();
        map.put("b", "2").join();

        // when
        Ended ended = shop.agreeAfter(
                () -> map.moveLabel("good", first, second).join(), "rollback", map.name(), "--to", "good");

        // then
        assertThat(ended.exitCode()).isZero();
        shop.node().sync().join();
        assertThat(map.toMap()).isEqualTo(BEFORE);
    }

    @Test
    void shouldNotAbortARolloutThatStartedWhileItAsked() throws IOException {
        // given
        ConfigMap map = filled("approval/rollout");
        AtomicReference<String> id = new AtomicReference<>("");
        Runnable start = () -> id.set(shop.node()
                .rollout()
                .put(map.name(), "a", "9")
                .to(Audience.requests())
                .steps(Step.parse("10%"))
                .paused()
                .start()
                .join());

        // when
        Ended ended = shop.agreeAfter(start, "import", map.name(), file());

        // then
        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(shop.node().rollout(id.get()).status().phase().isOpen()).isTrue();
        shop.node().rollout(id.get()).abort().join();
    }

    @Test
    void shouldSayThatATemporaryValueStays() throws IOException {
        ConfigMap map = filled("approval/temporary");
        map.put("a", "2", Duration.ofHours(1)).join();

        Ended ended = shop.run("import", map.name(), file());

        assertThat(ended.err())
                .startsWith("warning: the temporary value of a in approval/temporary stays")
                .hasLineCount(1);
    }

    @Test
    @Tag("system")
    void shouldMergeIntoANamespaceThatChangesAllTheTime() throws IOException {
        // given
        ConfigMap map = filled("approval/busy");
        map.put("a", "2").join();
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 5_000 && !isOver.get(); i++) {
                map.put("beat", "" + i).join();
            }
        });

        // when
        boolean isAnyDryRunInConflict = IntStream.range(0, 5_000)
                .anyMatch(i ->
                        map.dryRunImport(BEFORE, ImportMode.MERGE).outcome().orElseThrow() instanceof Outcome.Conflict);
        Ended oneKey = shop.run("import", map.name(), file());
        Ended replaced = shop.run("import", map.name(), file(), "--replace", "--yes");
        isOver.set(true);
        writer.join();

        // then
        assertThat(isAnyDryRunInConflict).isFalse();
        assertThat(oneKey.exitCode()).as(oneKey.err()).isZero();
        assertThat(replaced.exitCode()).as(replaced.err()).isZero();
    }

    private static ConfigMap filled(String namespace) {
        ConfigMap map = shop.map(namespace);
        map.importValues(BEFORE, ImportMode.REPLACE).join();
        return map;
    }

    private String file() throws IOException {
        return Files.writeString(home.resolve("new.properties"), "a=2\nb=2\n").toString();
    }
}
