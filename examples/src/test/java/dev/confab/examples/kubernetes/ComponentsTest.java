package dev.confab.examples.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.fixtures.Programs;
import io.fabric8.certmanager.api.model.v1.Certificate;
import io.fabric8.certmanager.api.model.v1.CertificateSpec;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code kubectl kustomize} makes of the components. It contacts no cluster. */
@Tag("slow")
final class ComponentsTest {

    private static final Path EXAMPLES = Path.of("kubernetes");
    private static final String TEAM = Manifest.text("../src/test/resources/kubernetes/team.yaml");

    private final Path home;

    ComponentsTest(@TempDir Path home) {
        this.home = home;
    }

    @Test
    void shouldBuildWhatThePlainManifestsHave() throws Exception {
        List<HasMetadata> built =
                new ArrayList<>(build(EXAMPLES.resolve("cluster")).objects());
        built.addAll(build(EXAMPLES.resolve("applications/checkout")).objects());

        assertThat(Manifest.read("deployment.yaml").objects()).containsExactlyInAnyOrderElementsOf(built);
    }

    @ParameterizedTest
    @CsvSource({"checkout, true, 1", "reader, false, 0", "voters, true, 0"})
    void shouldBuildApplicationsThatOwnNothingShared(String name, boolean votes, int emptyDirs) throws Exception {
        Manifest application = build(EXAMPLES.resolve("applications/" + name));
        PodSpec pod = application.pod().getSpec();

        ManifestsTest.assertRestricted(application);
        assertThat(application.objects())
                .allMatch(object -> object.getMetadata().getName().startsWith(name));
        assertThat(pod.getContainers().get(0).getEnv().contains(founders("3"))).isEqualTo(votes);
        assertThat(pod.getVolumes())
                .filteredOn(volume -> volume.getEmptyDir() != null)
                .hasSize(emptyDirs);
    }

    @ParameterizedTest
    @CsvSource({"voter, first, 0", "voter, second, 1", "voter, third, 2", "follower, second, 1"})
    void shouldKeepWhatATeamsDeploymentHas(String component, String position, int index) throws Exception {
        PodSpec before = Manifest.parse(TEAM).pod().getSpec();

        PodSpec after =
                buildTeam(component, position, "namespace: billing").pod().getSpec();

        Container node = after.getContainers().get(index);
        assertThat(node.getStartupProbe())
                .isEqualTo(Manifest.read("deployment.yaml")
                        .pod()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getStartupProbe());
        assertThat(after.getVolumes()).containsAll(before.getVolumes());
        assertThat(node.getVolumeMounts())
                .allSatisfy(mount -> assertThat(after.getVolumes())
                        .extracting(Volume::getName)
                        .contains(mount.getName()));
        node.setStartupProbe(before.getContainers().get(index).getStartupProbe());
        node.getEnv().removeIf(variable -> variable.getName().startsWith("CONFAB_"));
        node.getPorts().removeIf(port -> port.getName().startsWith("confab"));
        node.getVolumeMounts().removeIf(mount -> mount.getName().startsWith("confab"));
        after.setVolumes(before.getVolumes());
        assertThat(after).isEqualTo(before);
    }

    @Test
    void shouldNeedNoSharedVolumeWithABucket() throws Exception {
        Manifest voters = build(EXAMPLES.resolve("applications/voters-with-bucket"));
        Container node = voters.pod().getSpec().getContainers().get(0);

        ManifestsTest.assertRestricted(voters);
        assertThat(node.getEnv()).contains(new EnvVar("CONFAB_BACKUPS", "s3://acme/confab", null));
        assertThat(voters.pod().getSpec().getVolumes())
                .noneMatch(volume -> volume.getPersistentVolumeClaim() != null)
                .hasSameSizeAs(node.getVolumeMounts());
        assertThat(build(EXAMPLES.resolve("cluster-with-bucket")).objects())
                .extracting(HasMetadata::getKind)
                .contains("Service")
                .doesNotContain("PersistentVolumeClaim");
    }

    @ParameterizedTest
    @CsvSource({"voter secret, first, 0", "follower secret, second, 1"})
    void shouldAddTheSecretAndAUdpPortBesideTheTcpPort(String components, String position, int index) throws Exception {
        PodSpec pod = buildTeam(components, position, "").pod().getSpec();

        Container node = pod.getContainers().get(index);
        assertThat(node.getEnv()).contains(new EnvVar("CONFAB_SECRET_FILE", "/etc/confab/secret/secret", null));
        assertThat(node.getVolumeMounts())
                .anyMatch(mount -> mount.getMountPath().equals("/etc/confab/secret"));
        assertThat(pod.getVolumes()).extracting(Volume::getName).contains("confab-secret");
        assertThat(node.getPorts())
                .filteredOn(port -> port.getContainerPort() == 7600)
                .extracting(ContainerPort::getProtocol)
                .containsExactly(null, "UDP");
    }

    @Test
    void shouldServeATeamAtTheUrlOfItsClients() throws Exception {
        Manifest voters = build(EXAMPLES.resolve("applications/voters-with-api"));
        Manifest team = build(EXAMPLES.resolve("teams/orders"));
        URI url = URI.create(team.properties().get("confab.client.url"));
        Service service = voters.first(Service.class);
        ServicePort port = service.getSpec().getPorts().get(0);
        Container node = voters.pod().getSpec().getContainers().get(0);

        ManifestsTest.assertRestricted(voters);
        assertThat(url).hasHost(service.getMetadata().getName() + ".shop.svc").hasPort(port.getPort());
        assertThat(voters.pod().getMetadata().getLabels())
                .containsAllEntriesOf(service.getSpec().getSelector());
        assertThat(node.getPorts())
                .filteredOn(each -> each.getName().equals(port.getTargetPort().getStrVal()))
                .map(each -> new EnvVar("CONFAB_HTTP_API_LISTEN", "0.0.0.0:" + each.getContainerPort(), null))
                .singleElement()
                .isIn(node.getEnv());
        assertThat(voters.all(Certificate.class).map(Certificate::getSpec))
                .filteredOn(certificate -> certificate.getDnsNames().contains(url.getHost()))
                .map(CertificateSpec::getSecretName)
                .containsExactly(ManifestsTest.volume(voters, "/etc/confab/api")
                        .getSecret()
                        .getSecretName());
    }

    @ParameterizedTest
    @CsvSource({"voter secret api, first, 0", "follower api secret, second, 1"})
    void shouldAddTheApiBesideTheOtherPorts(String components, String position, int index) throws Exception {
        PodSpec pod = buildTeam(components, position, "").pod().getSpec();

        assertThat(pod.getContainers().get(index).getPorts())
                .extracting(ContainerPort::getName)
                .contains("confab", "confab-probes", "confab-api");
    }

    @Test
    void shouldLeaveADeploymentWithoutANodeAlone() throws Exception {
        Manifest built = buildTeam("voter", "none", "");

        assertThat(built.first(Deployment.class).getSpec())
                .isEqualTo(Manifest.parse(TEAM).first(Deployment.class).getSpec());
    }

    @Test
    void shouldRefuseAnUnknownPosition() throws Exception {
        buildTeam("voter", "first", ""); // skips the test without kubectl

        assertThatThrownBy(() -> buildTeam("voter", "server", ""))
                .hasMessageContaining("confab-container must be first");
    }

    @Test
    void shouldLowerTheFoundersByThePatchOfTheManual() throws Exception {
        String manual = Manifest.text("../../docs/guide/kubernetes.md");
        int start = manual.indexOf("patches:");

        Manifest built = buildTeam("voter", "second", manual.substring(start, manual.indexOf("```", start)));

        assertThat(built.pod().getSpec().getContainers())
                .flatExtracting(Container::getEnv)
                .contains(founders("1"))
                .doesNotContain(founders("3"));
    }

    private static EnvVar founders(String count) {
        return new EnvVar("CONFAB_FOUNDERS", count, null);
    }

    private Manifest buildTeam(String components, String position, String more) throws Exception {
        Path relative =
                home.toRealPath().relativize(EXAMPLES.resolve("components").toRealPath());
        List<String> paths = Stream.of(components.split(" ", -1))
                .map(name -> "'" + relative.resolve(name) + "'")
                .toList();
        Files.writeString(home.resolve("team.yaml"), TEAM.replace("container: second", "container: " + position));
        Files.writeString(
                home.resolve("kustomization.yaml"), "resources: [team.yaml]\ncomponents: " + paths + "\n" + more);
        return build(home);
    }

    private Manifest build(Path directory) throws Exception {
        Path output = home.resolve("output");
        Path errors = home.resolve("errors");
        Programs.assumeRuns("kubectl", "version", "--client");
        Process kubectl = new ProcessBuilder("kubectl", "kustomize", directory.toString())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertThat(kubectl.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(kubectl.exitValue()).as(Files.readString(errors)).isZero();
            return Manifest.parse(Files.readString(output));
        } finally {
            kubectl.destroyForcibly();
        }
    }
}
