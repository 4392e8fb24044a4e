package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.model.ImportMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order of a file through import, export, plan and apply. */
final class OrderCommandsTest {

    private static final String GRADUALLY = "--steps 10% --requests --paused";

    private static ShopCluster.Nodes nodes;
    private static Confab node;
    private GitRepository git;

    @BeforeAll
    static void start() {
        nodes = ShopCluster.Nodes.start(1);
        node = nodes.all().get(0);
    }

    @AfterAll
    static void stop() throws IOException {
        nodes.close();
    }

    @BeforeEach
    void open(@TempDir Path home) {
        git = new GitRepository(home, nodes.urlEnvironment());
    }

    @Test
    void shouldExportWhatPlansWithoutAChange() {
        git.write("in.yml", "{z: {b: 1, a: 1}, y: 1}").run("import in ~/config/in.yml --yes");
        node.map("in").put("z.c", "1").join();

        git.run("export --all ~/out --in in");

        assertThat(exported("in")).isEqualTo("z.b z.a y z.c");
        assertThat(git.run("plan ~/out --in in --check").exitCode()).isZero();
    }

    @Test
    void shouldShowAndApplyAChangeOfOrderAloneAndKeepATemporaryValue() {
        git.write("moved.yml", "{c: 1, b: 1, a: 1}").merge("moved", "");
        Ended check = git.write("moved.yml", "{c: 1, a: 1, b: 1}").run("plan ~/config --in moved --check");
        node.map("moved").put("a", "2", Duration.ofHours(1)).join();

        Ended gradually = git.merge("moved", GRADUALLY);
        git.merge("moved", "");

        assertThat(check.exitCode()).isOne();
        assertThat(check.out()).endsWith("+++ moved\n~a now comes after c\n1 change\n");
        assertThat(gradually.err()).contains("without --steps");
        assertThat(exported("moved")).isEqualTo("c a b");
        assertThat(node.pending()).hasSize(1);
    }

    @Test
    void shouldRefuseAPlanFromBeforeAChangeOfOrder() {
        git.write("late.yml", "{c: 1, b: 1, a: 1}").merge("late", "");
        git.write("late.yml", "{c: 1, b: 1, a: 2}").run("plan ~/config --in late --out ~/early.json");
        git.write("late.yml", "{b: 1, c: 1, a: 1}").merge("late", "");

        assertThat(git.run("apply ~/early.json").err()).contains("conflict: late");
    }

    @Test
    void shouldPassTheCheckWhileNoOrderIsStored() {
        node.map("old")
                .importValues(Map.of("a", "1", "b", "1"), ImportMode.REPLACE)
                .join();

        Ended check = git.write("old.yml", "{b: 1, a: 1}").run("plan ~/config --in old --check");
        git.merge("old", GRADUALLY);

        assertThat(check.exitCode()).isZero();
        assertThat(check.err()).contains("not stored yet");
        assertThat(exported("old")).isEqualTo("a b");
        git.merge("old", "");
        assertThat(exported("old")).isEqualTo("b a");
    }

    @Test
    void shouldRollOutANewRuleInItsPlace() {
        git.write("steps.yml", "{z: 1, y: 1, a: 1}").merge("steps", "");

        Ended started = git.write("steps.yml", "{z: 1, m: 1, a: 1}").merge("steps", GRADUALLY);

        assertThat(exported("steps")).isEqualTo("z y a");
        node.rollout(started.out().strip()).promote().join();
        assertThat(exported("steps")).isEqualTo("z m a");
    }

    private String exported(String namespace) {
        return git.run("export " + namespace).out().replaceAll("=.*\n", " ").strip();
    }
}
