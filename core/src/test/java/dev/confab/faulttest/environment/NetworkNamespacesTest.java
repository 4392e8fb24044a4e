package dev.confab.faulttest.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A partition that lets packets through proves nothing, nor one that stays when it is healed. */
@Tag("slow")
final class NetworkNamespacesTest {

    private static final int REFUSED = 1;
    private static final int SILENT = 124;

    @BeforeEach
    void require() {
        NetworkNamespaces.missing().ifPresent(Assumptions::abort);
    }

    @Test
    void shouldCutALinkAndHealIt() {
        try (NetworkNamespaces network = NetworkNamespaces.create(3)) {
            assertThat(knock(network, 0, 1)).isEqualTo(REFUSED);

            network.cutOneWay(1, 0);
            assertThat(knock(network, 0, 1)).as("the answer is lost").isEqualTo(SILENT);
            assertThat(knock(network, 0, 2)).isEqualTo(REFUSED);

            network.heal();
            assertThat(knock(network, 0, 1)).isEqualTo(REFUSED);
        }
    }

    @Test
    void shouldLeaveNothingBehind() {
        // given
        NetworkNamespaces network = NetworkNamespaces.create(3);
        String tag = network.tag() + "-"; // other JVMs may have networks too
        String before = Shell.run("ip", "netns", "list").said();

        // when
        network.close();

        // then
        assertThat(before).contains(tag);
        assertThat(Shell.run("ip", "netns", "list").said()).doesNotContain(tag);
    }

    /** Nobody listens on that port: who is reached refuses at once, who is not says nothing. */
    private static int knock(NetworkNamespaces network, int from, int to) {
        String host = network.addresses(9).get(to).replace(":9", "");
        List<String> command = new ArrayList<>(network.inside(from));
        command.addAll(List.of("timeout", "0.7", "bash", "-c", "exec 3<>/dev/tcp/" + host + "/9"));
        return Shell.run(command.toArray(String[]::new)).exitCode();
    }
}
