package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.model.Pending;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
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

/** Each way to write a file leaves the same temporary values alone. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TemporaryValuesStayTest {

    private static final Duration HOUR = Duration.ofHours(1);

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
    void shouldLeaveATemporaryValueUnlessTheFileHasAThirdOne(FileWay way) {
        write(FileWay.JAVA, "{returns: 1, same: 1, other: 1, old-name: 1, gone: 1}");
        for (String key : List.of("returns", "same", "other", "old-name", "added", "new-name")) {
            node.map(name).put(key, "0", HOUR).join();
        }

        Ended ended = write(way, "{returns: 1, same: 0, other: 2, oldName: 1, newName: 1}");

        assertThat(node.map(name).toMap())
                .isEqualTo(Map.of(
                        "returns", "0", "same", "0", "other", "2", "oldName", "1", "newName", "1", "added", "0"));
        assertThat(temporary()).containsExactlyInAnyOrder("returns", "same", "added");
        if (way != FileWay.SOURCE) { // it logs them
            assertThat(ended.err()).contains("will be restored", "confab pending cancel " + name + ":same", "replace");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldCompareAListAsAWhole(FileWay way) {
        write(FileWay.JAVA, "{longer: [a], shorter: [a, b], edited: [a, b]}");
        succeed("list put " + name + " longer x y --for 1h");
        succeed("list put " + name + " shorter x --for 1h");
        node.map(name).put("edited[0]", "x", HOUR).join();

        write(way, "{longer: [a], shorter: [a, b], edited: [a, c]}");

        assertThat(node.map(name).toMap())
                .isEqualTo(Map.of(
                        "longer[0]", "x", "longer[1]", "y", "shorter[0]", "x", "edited[0]", "a", "edited[1]", "c"));
        assertThat(temporary()).containsExactlyInAnyOrder("longer[0]", "longer[1]", "shorter[0]", "shorter[1]");
    }

    @Test
    void shouldChooseNoTypeForAKeyThatItLeaves() {
        write(FileWay.JAVA, "pin: '1'");
        node.map(name).put("pin", "none", HOUR).join();
        git.write(name + ".yml", "{pin: '1', zip: '2'}");

        succeed("import " + name + " ~/config/" + name + ".yml --keep-types --yes");

        assertThat(succeed("schema " + name).out()).contains("zip").doesNotContain("pin");
        assertThat(temporary()).containsExactly("pin");
    }

    @Test
    void shouldCompareThePlaintextOfASealedValueWithTheKeyFile() {
        TestSealKey key = TestSealKey.generate();
        key.writePrivate(git.home().resolve("k.key"));
        node.sealing(name).to(key.publicKey()).join();
        node.map(name).put("token", "old").join();
        node.map(name).put("token", "brief", HOUR).join();
        git.write(name + ".yml", "{token: old, k: 1}");
        String importing = "import " + name + " ~/config/" + name + ".yml --yes";

        succeed(importing + " --key-file ~/k.key");
        assertThat(temporary()).containsExactly("token");

        assertThat(succeed(importing).err()).contains("token in " + name + " is replaced");
        assertThat(temporary()).isEmpty();
    }

    private List<String> temporary() {
        node.sync().join();
        return node.pending().stream()
                .filter(pending -> pending.namespaces().contains(name))
                .map(pending -> ((Pending.Expiry) pending).key())
                .toList();
    }

    private Ended write(FileWay way, String file) {
        Ended ended = way.write(node, git.write(name + ".yml", file), name, "");
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        node.sync().join();
        return ended;
    }

    private Ended succeed(String line) {
        Ended ended = git.run(line);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return ended;
    }
}
