package dev.confab.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.cli.RefusedException;
import dev.confab.fixtures.Programs;
import dev.confab.format.ConfigFile;
import dev.confab.internal.disk.PrivateFiles;
import dev.confab.internal.gossip.transport.tls.CertificateNames;
import dev.confab.sealing.PublicSealKey;
import dev.confab.sealing.SealKey;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class ClusterDirectoryTest {

    @SuppressWarnings("TimeInStaticInitializer") // OpenSSL and the JDK judge the certificates by the real clock
    private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    private static final List<String> MEMBERS = List.of("10.0.0.1", "app.example.com-7700", "fd00--1", "operator");

    /** Keys take long to make, so each test gets a copy of these files. */
    private static final Map<String, String> ORIGINAL = new TreeMap<>();

    private static final Map<String, String> MODES = new TreeMap<>();

    private final Path shop;

    ClusterDirectoryTest(@TempDir Path home) {
        this.shop = home.resolve("shop");
    }

    @BeforeAll
    static void create(@TempDir Path home) throws IOException {
        Path made = home.resolve("shop");
        List<Host> hosts = Stream.of("10.0.0.1", "app.example.com:7700", "fd00::1")
                .map(Host::parse)
                .toList();
        ClusterDirectory.create(made, hosts, NOW, ClusterDirectoryTest::unexpected);
        ORIGINAL.putAll(contents(made));
        assertThat(names(home)).containsExactly("shop");
        try (Stream<Path> all = Files.walk(made)) {
            for (Path path : all.filter(PrivateFiles::hasModes).toList()) {
                MODES.put(path.toString(), PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
            }
        }
    }

    @BeforeEach
    void copy() {
        new NewDirectory(shop).write(ORIGINAL, ClusterDirectoryTest::unexpected);
    }

    @Test
    void shouldGiveEachDirectoryOnlyWhatItsUserNeeds() throws IOException {
        at(NOW).issue(Host.parse("follower"), false, ClusterDirectoryTest::unexpected);
        at(NOW).issue(Host.parse("spare"), true, ClusterDirectoryTest::unexpected);

        List<String> member = List.of("authority.pem", "confab.properties", "node.key", "node.pem");
        assertThat(names(shop.resolve("follower"))).isEqualTo(member);
        assertThat(names(shop.resolve("authority"))).containsExactly("authority.key", "authority.pem", "secrets.key");
        assertThat(names(shop.resolve("operator")))
                .containsAll(member)
                .contains("console.token", "secrets.pub")
                .hasSize(6);
        for (String voter : List.of("fd00--1", "spare")) {
            assertThat(names(shop.resolve(voter))).containsAll(member).hasSize(6);
            assertThat(shop.resolve(voter + "/console.token")).hasContent(ORIGINAL.get("operator/console.token"));
            assertThat(shop.resolve(voter + "/secrets.key")).hasContent(ORIGINAL.get("authority/secrets.key"));
        }
        assertThat(options("follower").keySet()).noneMatch(key -> key.contains("http-api"));
        assertThat(options("spare").values()).noneMatch(value -> value.contains("secrets"));
        assertThat(CertificateNames.of(certificate("follower"))).isEqualTo("confab:shop:node:follower");
        assertThat(List.of("spare", "fd00--1", "app.example.com-7700", "operator"))
                .allMatch(name -> CertificateNames.of(certificate(name))
                        .equals(options("follower").get("confab.tls.voters")));
        assertThat(contents(shop)).containsAllEntriesOf(ORIGINAL);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // has access lists in place of these modes
    void shouldLetOnlyTheOwnerUseTheFiles() {
        assertThat(MODES.values()).containsOnly("rwx------", "rw-------");
    }

    @Test
    void shouldWarnOfAFileSystemWithoutRights() throws IOException {
        List<String> warnings = new ArrayList<>();
        try (FileSystem zip = FileSystems.newFileSystem(shop.resolveSibling("a.zip"), Map.of("create", "true"))) {
            new NewDirectory(zip.getPath("/shop")).write(Map.of(), warnings::add);
        }

        assertThat(warnings).singleElement().asString().contains("cannot keep other users from the keys");
    }

    @Test
    void shouldLeaveNothingIfAFileCannotBeWritten() throws IOException {
        Map<String, String> files = new TreeMap<>(Map.of("a", "a file", "a/b", "not in a directory"));

        assertThatThrownBy(() ->
                        new NewDirectory(shop.resolveSibling("other")).write(files, ClusterDirectoryTest::unexpected))
                .hasMessageContaining("nothing was written");
        assertThat(names(shop.resolve(".."))).containsExactly("shop");
    }

    @Test
    void shouldStartNoServiceWithTheOperatorsFile() {
        Map<String, String> environment = Map.of(
                "CONFAB_CONFIG", shop.resolve("operator/confab.properties").toString(), "CONFAB_IN_MEMORY", "true");

        assertThatThrownBy(() -> Confab.startFromEnvironment(environment).close())
                .hasMessageContaining("a host's file");
    }

    @Test
    void shouldMakeAKeyPairForSecrets() {
        assertThat(SealKey.pem(shop.resolve("10.0.0.1/secrets.key")).publicKey())
                .isEqualTo(PublicSealKey.pem(shop.resolve("operator/secrets.pub")));
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, -verify_ip, 10.0.0.1",
        "fd00--1, -verify_ip, fd00::1",
        "app.example.com-7700, -verify_hostname, app.example.com",
        "operator, -purpose, sslclient"
    })
    void shouldPassStrictVerificationAlsoAfterARenewal(String member, String check, String expected) {
        assertThat(verify(member, check, expected)).contains(": OK");
        at(NOW).renew();
        assertThat(verify(member, check, expected)).contains(": OK");
    }

    @Test
    void shouldBeValidForAYearAndOnAHostWhoseClockIsBehind() {
        assertThat(certificate("10.0.0.1").getNotBefore()).isEqualTo(NOW.minus(Duration.ofDays(1)));
        assertThat(certificate("10.0.0.1").getNotAfter()).isEqualTo(NOW.plus(Duration.ofDays(365)));
    }

    @Test
    void shouldRenewOneFileOfEachMemberWithItsKeyAndNamesEvenAfterItExpired() throws Exception {
        X509Certificate old = certificate("fd00--1");
        Instant later = NOW.plus(Duration.ofDays(400));

        List<Path> files = at(later).renew();

        assertThat(files)
                .isEqualTo(MEMBERS.stream()
                        .map(name -> shop.resolve(name + "/node.pem"))
                        .toList());
        assertThat(changed()).hasSameSizeAs(files);
        X509Certificate renewed = certificate("fd00--1");
        assertThat(renewed.getNotAfter()).isEqualTo(later.plus(Duration.ofDays(365)));
        assertThat(renewed.getPublicKey()).isEqualTo(old.getPublicKey());
        assertThat(renewed.getSubjectAlternativeNames()).containsExactlyElementsOf(old.getSubjectAlternativeNames());
        assertThat(renewed.getSerialNumber()).isNotEqualTo(old.getSerialNumber());
    }

    @Test
    void shouldRenewTheAuthorityInItsLastYearSoThatOldCertificatesStayValid() throws IOException {
        Instant late = NOW.plus(Duration.ofDays(3650 - 364));
        X509Certificate old = certificate("10.0.0.1");
        assertThatThrownBy(() -> at(late).issue(Host.parse("next"), true, ClusterDirectoryTest::unexpected))
                .hasMessageContaining("--renew first");

        assertThat(at(late).renew()).hasSize(2 * MEMBERS.size() + 1);

        assertThat(changed()).hasSize(2 * MEMBERS.size() + 1);
        assertThat(Authority.read(shop.resolve("authority"), late).hasIssued(old))
                .isTrue();
        assertThat(at(late).renew()).hasSameSizeAs(MEMBERS);
        assertThat(at(late).issue(Host.parse("next"), true, ClusterDirectoryTest::unexpected))
                .isEqualTo("confab:shop:voter");
        String afterTheOldEnd =
                Long.toString(late.plus(Duration.ofDays(364)).plusSeconds(3600).getEpochSecond());
        assertThat(verify("10.0.0.1", "-attime", afterTheOldEnd)).contains(": OK");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // the recipe needs sh
    void shouldRenewWhatOpenSslIssued() throws IOException {
        needOpenSsl();
        String made = Programs.output("sh", "-ec", """
                mkdir -p "$0/authority" "$0/voter-1"; cd "$0"
                openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj "/CN=shop confab authority" \\
                    -addext keyUsage=critical,keyCertSign,cRLSign -keyout authority/authority.key -out authority/authority.pem
                cp authority/authority.pem voter-1
                printf 'extendedKeyUsage = serverAuth, clientAuth\\nsubjectAltName = DNS:one\\n' > extensions
                for name in node api; do
                  openssl req -new -newkey rsa:2048 -nodes -subj /CN=shop-voter -keyout voter-1/$name.key |
                    openssl x509 -req -CA authority/authority.pem -CAkey authority/authority.key -days 1 \\
                      -extfile extensions -out voter-1/$name.pem
                done
                echo made""", shop.resolve("old").toString());
        assertThat(made).contains("made");
        ClusterDirectory old = new ClusterDirectory(shop.resolve("old"), NOW);

        assertThat(old.renew())
                .containsExactly(shop.resolve("old/voter-1/api.pem"), shop.resolve("old/voter-1/node.pem"));

        assertThat(certificate("old/voter-1").getNotAfter()).isEqualTo(old.expires());
        assertThat(verify("old/voter-1", "-verify_hostname", "one")).contains(": OK");
    }

    @Test
    void shouldSignNothingThatAnotherAuthorityIssued() throws IOException {
        Authority other = Authority.create("shop", NOW);
        Files.writeString(shop.resolve("operator/node.pem"), Pem.of(other.renew(certificate("operator"))));
        assertThatThrownBy(() -> at(NOW).renew()).hasMessageContaining("not issued by this authority");

        Files.writeString(shop.resolve("authority/authority.key"), Pem.of(other.key()));
        assertThatThrownBy(() -> at(NOW)).hasMessageContaining("a self-signed certificate and its key");
        assertThat(changed()).containsExactly("authority/authority.key", "operator/node.pem");
    }

    @ParameterizedTest
    @CsvSource({
        "authority/secrets.key, authority/authority.key, not RSA",
        "authority/authority.pem, authority/authority.key, found BEGIN CERTIFICATE",
        "operator/node.pem, authority/authority.pem, a self-signed certificate",
        "operator/console.token, operator/node.pem, found 0 PEM blocks"
    })
    void shouldRenewNothingIfFilesAreMixedUp(String from, String to, String message) throws IOException {
        Files.copy(shop.resolve(from), shop.resolve(to), StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(() -> at(NOW).renew())
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(message);
        assertThat(changed()).containsExactly(to);
    }

    @Test
    void shouldOverwriteNothing() throws IOException {
        assertThatThrownBy(() ->
                        ClusterDirectory.create(shop, List.of(Host.parse("a")), NOW, ClusterDirectoryTest::unexpected))
                .hasMessageContaining("shop exists");
        assertThatThrownBy(() -> at(NOW).issue(Host.parse("10.0.0.1"), true, ClusterDirectoryTest::unexpected))
                .hasMessageContaining("10.0.0.1 exists");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> at(NOW).issue(Host.parse("10.0.0.1:7600"), true, ClusterDirectoryTest::unexpected))
                .withMessageContaining("different hosts");
        assertThat(changed()).isEmpty();
    }

    @Test
    void shouldTakeTheSeedsFromTheOperatorAndLetEachOfThemVote() throws IOException {
        Path file = shop.resolve("operator/confab.properties");
        Files.writeString(file, Files.readString(file).replace("10.0.0.1:7600", "10.0.0.4:7600"));

        assertThatThrownBy(() -> at(NOW).issue(Host.parse("10.0.0.4"), false, ClusterDirectoryTest::unexpected))
                .hasMessageContaining("add --voter");
        at(NOW).issue(Host.parse("10.0.0.4"), true, ClusterDirectoryTest::unexpected);

        assertThat(options("10.0.0.4"))
                .containsEntry("confab.seeds", "10.0.0.4:7600,app.example.com:7700,[fd00::1]:7600");
    }

    private static void needOpenSsl() {
        Programs.assumeInstalled(Programs.output("openssl", "version").matches("(?s).*OpenSSL [3-9].*"), "OpenSSL 3");
    }

    private String verify(String member, String check, String expected) {
        needOpenSsl();
        String directory = shop.resolve(member).toString();
        return Programs.output(
                "openssl",
                "verify",
                "-x509_strict",
                "-auth_level",
                "2",
                "-purpose",
                "sslserver",
                check,
                expected,
                "-CAfile",
                directory + "/authority.pem",
                directory + "/node.pem");
    }

    private ClusterDirectory at(Instant now) {
        return new ClusterDirectory(shop, now);
    }

    private X509Certificate certificate(String member) {
        return Pem.readCertificate(shop.resolve(member + "/node.pem"));
    }

    private Map<String, String> options(String member) {
        return ConfigFile.read(shop.resolve(member + "/confab.properties"));
    }

    private List<String> changed() throws IOException {
        return contents(shop).entrySet().stream()
                .filter(file -> !file.getValue().equals(ORIGINAL.get(file.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Map<String, String> contents(Path root) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(root.relativize(file).toString().replace('\\', '/'), Files.readString(file));
            }
        }
        return contents;
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.map(path -> String.valueOf(path.getFileName())).sorted().toList();
        }
    }

    private static void unexpected(String warning) {
        throw new AssertionError(warning);
    }
}
