package dev.confab.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.confab.benchmarks.comparison.Table;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class PeersTest {

    private static final String FIGURE = " [-\\d,.]+ \\([-\\d,.]+\\) \\|";

    /** The peers run as single voters: on a busy machine, a join of JGroups times out. */
    @Test
    @Tag("slow")
    void shouldMeasureEachEmbeddedProductAndLeaveNoProcess() throws Exception {
        assumeTrue(Files.isDirectory(Peers.lib(Contender.BUILD)), "the peers are built only with -Ppeers");
        List<ProcessHandle> before = ProcessHandle.current().descendants().toList();

        String ofCluster = run("--quick", "first", "build", "baseline");
        String ofPeers = run("--quick", "heap", "jgroups-raft", "infinispan");

        assertThat(ofCluster).contains("baseline is left out").containsPattern("the tenth put, ms \\|" + FIGURE);
        assertThat(ofPeers).containsPattern("that a put wrote, B \\|" + FIGURE.repeat(2));
        assertThat(ProcessHandle.current().descendants()).isSubsetOf(before);
    }

    @Test
    void shouldShowMediansAndFailuresInTheirCells() {
        Table<Contender> table = new Table<>(List.of(Contender.BUILD, Contender.BASELINE, Contender.ETCD), 3);
        for (double millis : new double[] {30, 20, 70}) {
            table.add(Row.FIRST_PUT, Contender.BUILD, millis);
            table.add(Row.FIRST_PUT, Contender.BASELINE, 60);
            table.add(Row.TENTH_PUT, Contender.BUILD, 5);
        }
        table.add(Row.FIRST_PUT, Contender.ETCD, 1);
        table.fail(Group.FIRST, Contender.ETCD, "no\nleader");

        assertThat(table.markdown(Row.of(List.of(Group.FIRST))))
                .contains("| 30.0 (20.0-70.0) | 60.0 (60.0-60.0) | failed: no leader [^1] |\n")
                .contains("| 5.00 (5.00-5.00) | - | failed: no leader [^1] |\n");
    }

    private static String run(String... arguments) throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Peers.run(List.of(arguments), new PrintStream(output, true, StandardCharsets.UTF_8));
        return output.toString(StandardCharsets.UTF_8);
    }
}
