package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.ConfabOptions;
import dev.confab.gossip.DnsDiscovery;
import dev.confab.gossip.transport.Tls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class DeploymentExamplesTest {

    private static Tls certificates() {
        Tls tls = Tls.pem(Path.of("orders-1.pem"), Path.of("orders-1.key"), Path.of("authority.pem"));
        return tls;
    }

    private static ConfabOptions inPod(Tls tls) {
        ConfabOptions options = ConfabOptions.builder()
                .cluster("shop")
                .node(System.getenv("POD_NAME"))
                .listen("0.0.0.0:7600")
                .advertise(System.getenv("POD_IP") + ":7600")
                .seeds(
                        "orders-0=orders-0.orders:7600",
                        "orders-1=orders-1.orders:7600",
                        "orders-2=orders-2.orders:7600")
                .dataDirectory(Path.of("/var/lib/confab"))
                .tls(tls)
                .build();
        return options;
    }

    private static ConfabOptions inDeployment(Tls tls) {
        ConfabOptions options = ConfabOptions.builder()
                .cluster("shop")
                .discovery(DnsDiscovery.of("shop-confab:7600"))
                .founders(3)
                .dataDirectory(Path.of("/var/lib/confab"))
                .backups(Path.of("/mnt/shared/confab"))
                .statusPage("0.0.0.0:7680")
                .tls(tls)
                .build();
        return options;
    }

    @Test
    void shouldNameTheFileThatIsMissing() {
        assertThatThrownBy(DeploymentExamplesTest::certificates)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("orders-1.pem");
    }

    @Test
    void shouldTakeTheOptionsOfAPod(@TempDir Path home) throws Exception {
        Path store = selfSigned(home);
        Path log = home.resolve("pod.log");
        ProcessBuilder pod = new ProcessBuilder(program("java"), Pod.class.getName(), store.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        pod.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        pod.environment().put("POD_NAME", "orders-0");
        pod.environment().put("POD_IP", "10.1.2.3");

        assertThat(pod.start().waitFor()).as("%s", Files.readString(log)).isZero();
        assertThat(inDeployment(tls(store))).isNotNull();
    }

    /** Runs in a process of its own, because a test cannot set variables. */
    static final class Pod {
        private Pod() {}

        public static void main(String[] arguments) {
            assertThat(inPod(tls(Path.of(arguments[0])))).isNotNull();
        }
    }

    private static String program(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    private static Path selfSigned(Path home) throws IOException, InterruptedException {
        Path store = home.resolve("node.p12");
        Process keytool = new ProcessBuilder(
                        program("keytool"),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=node",
                        "-storepass",
                        "changeit",
                        "-keystore",
                        store.toString())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("keytool.log").toFile())
                .start();
        assertThat(keytool.waitFor()).isZero();
        return store;
    }

    private static Tls tls(Path store) {
        char[] password = "changeit".toCharArray();
        return Tls.pkcs12(store, password, store, password);
    }
}
