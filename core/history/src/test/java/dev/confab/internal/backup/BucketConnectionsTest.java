package dev.confab.internal.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.confab.internal.replica.DurableFile;
import dev.confab.testing.FakeS3;
import dev.confab.testing.Sleep;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class BucketConnectionsTest {

    /** Far more than sockets buffer. */
    private static final int MIBS = 20;

    private static final int MIB = 1 << 20;
    private static final String PASSWORD = "secret";
    private static final String STS_ANSWER = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>a</AccessKeyId><SecretAccessKey>b</SecretAccessKey><SessionToken>c</SessionToken>
            <Expiration>2200-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""";

    @TempDir
    static Path home;

    private static SSLContext tls;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Properties properties;

    @BeforeAll
    static void createCertificate() throws Exception {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=localhost"));
        command.addAll(List.of("-keystore", home.resolve("keys").toString(), "-storepass", PASSWORD));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(home.resolve("keys").toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
    }

    @BeforeEach
    void setCredentials() throws IOException {
        new FakeS3().close();
        properties = (Properties) System.getProperties().clone();
    }

    @AfterEach
    void stop() {
        System.setProperties(properties);
        threads.shutdownNow();
    }

    /** All at once, because each takes the whole timeout. */
    @Test
    void shouldRepeatStalledUploadsButNotASlowOne() throws Exception {
        System.setProperty("javax.net.ssl.trustStore", home.resolve("keys").toString());
        System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
        SSLContext.getInstance("TLS").init(null, null, null); // while the JDK loads it, other threads get the old one
        List<Callable<Void>> cases = List.of(
                () -> stall(listen(ServerSocketFactory.getDefault())),
                () -> stall(listen("TLSv1.2")),
                () -> stall(listen("TLSv1.3")),
                this::readSlowly);

        assertThat(threads.invokeAll(cases, 60, SECONDS))
                .allSatisfy(result -> assertThat(result).succeedsWithin(Duration.ZERO));
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("confab-upload")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportProgressAndDisconnectWhenCancelled(boolean hasTls) throws Exception {
        System.setProperty("javax.net.ssl.trustStore", home.resolve("keys").toString());
        System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
        Upload progress = new Upload();
        try (ServerSocket server = hasTls ? listen("TLSv1.3") : listen(ServerSocketFactory.getDefault())) {
            Future<Void> upload = upload(server, MIBS, progress);
            try (Socket socket = server.accept()) {
                readHeaders(socket);
                socket.getInputStream().skipNBytes(MIBS / 4 * MIB);
                assertThat(progress.sentShare()).isBetween(0.25, 0.9);

                progress.cancel();

                assertThatThrownBy(() -> socket.getInputStream().skipNBytes(MIBS / 4 * 3 * MIB))
                        .isInstanceOf(IOException.class);
                assertThatThrownBy(upload::get).hasCauseInstanceOf(CancellationException.class);
            }
        }
    }

    @Test
    void shouldNotHideASmallUploadInTheSocketsBufferAndEndItWhileItIsBlocked() throws Exception {
        System.setProperty("javax.net.ssl.trustStore", home.resolve("keys").toString());
        System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
        Upload progress = new Upload();
        try (ServerSocket server = listen("TLSv1.3")) {
            Future<Void> upload = upload(server, 1, progress);
            try (Socket socket = server.accept()) {
                readHeaders(socket);
                await().during(Duration.ofSeconds(1)).until(progress::sentShare, share -> share > 0 && share < 0.75);

                progress.cancel();

                assertThat(upload)
                        .failsWithin(BucketClient.SOCKET_TIMEOUT.dividedBy(2))
                        .withThrowableThat()
                        .withCauseInstanceOf(CancellationException.class);
            }
        }
    }

    @Test
    void shouldSayHowToTrustAPrivateAuthority() throws Exception {
        System.setProperty("aws.maxAttempts", "1");
        try (ServerSocket server = listen("TLSv1.3")) {
            Future<Void> upload = upload(server, 0);
            try (Socket socket = server.accept()) {
                assertThatThrownBy(() -> readHeaders(socket)).isInstanceOf(IOException.class);
            }
            assertThatThrownBy(upload::get).hasMessageContaining("-Djavax.net.ssl.trustStore");
        }
    }

    @Test
    void shouldUseTheProxyOfTheSdk() throws Exception {
        try (ServerSocket server = listen(ServerSocketFactory.getDefault());
                ServerSocket proxy = listen(ServerSocketFactory.getDefault())) {
            useProxy(proxy);
            Future<Void> upload = upload(server, 0);
            try (Socket socket = proxy.accept()) {
                assertThat(readHeaders(socket)).contains("PUT http://localhost:" + server.getLocalPort(), "Basic YTpi");
                finish(socket, upload);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotSendTheLoginThroughTheTunnel(boolean isToSts) throws Exception {
        System.setProperty("javax.net.ssl.trustStore", home.resolve("keys").toString());
        System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
        try (ServerSocket server = listen("TLSv1.3");
                ServerSocket proxy = listen(ServerSocketFactory.getDefault())) {
            useProxy(proxy);
            if (isToSts) {
                useWebIdentity(server);
            }
            Future<Void> upload = upload(server, 0);
            if (isToSts) {
                assertThat(answerInTunnel(proxy, STS_ANSWER)).startsWith("POST").doesNotContain("YTpi");
            }
            assertThat(answerInTunnel(proxy, "")).startsWith("PUT").doesNotContain("YTpi");
            upload.get();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "source_profile=keys, 1, Credential=mine/",
        "credential_process=false|source_profile=keys|region=eu-west-3, 1, /eu-west-3/sts/",
        "source_profile=keys|external_id=e|role_session_name=s, 1, RoleSessionName=s&ExternalId=e",
        "source_profile=middle, 2, Credential=a/",
        "web_identity_token_file=TOKEN, 1, WebIdentityToken=token",
        "source_profile=pod, 2, Credential=a/"
    })
    void shouldNotSendTheLoginToStsForTheRoleOfAProfile(String lines, int calls, String inLastCall) throws Exception {
        System.setProperty("javax.net.ssl.trustStore", home.resolve("keys").toString());
        System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
        try (ServerSocket server = listen("TLSv1.3");
                ServerSocket proxy = listen(ServerSocketFactory.getDefault())) {
            useProxy(proxy);
            useProfile(server, "role_arn=arn:aws:iam::1:role/shop|" + lines);
            Future<Void> upload = upload(server, 0);
            String request = "";
            for (int call = 0; call < calls; call++) {
                boolean hasToken = call == 0 && lines.matches(".*(TOKEN|pod)");
                request = answerInTunnel(proxy, hasToken ? STS_ANSWER : STS_ANSWER.replace("WithWebIdentity", ""));
                assertThat(request).startsWith("POST").doesNotContain("YTpi");
            }
            assertThat(request).contains("role%2Fshop", inLastCall);
            assertThat(answerInTunnel(proxy, ""))
                    .startsWith("PUT")
                    .contains("Credential=a/")
                    .doesNotContain("YTpi");
            upload.get();
        }
    }

    @Test
    void shouldAssumeTheRoleOfAProfileWithTheCredentialsOfTheContainer() throws Exception {
        System.setProperty("javax.net.ssl.trustStore", home.resolve("keys").toString());
        System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
        try (ServerSocket server = listen("TLSv1.3");
                ServerSocket container = listen(ServerSocketFactory.getDefault());
                ServerSocket proxy = listen(ServerSocketFactory.getDefault())) {
            useProxy(proxy);
            useProfile(server, "role_arn=arn:aws:iam::1:role/shop|credential_source=EcsContainer");
            System.setProperty("aws.containerCredentialsFullUri", "http://localhost:" + container.getLocalPort());
            Future<Void> upload = upload(server, 0);
            try (Socket socket = container.accept()) {
                readHeaders(socket);
                write(socket, """
                        HTTP/1.0 200 OK\r
                        \r
                        {"AccessKeyId": "task", "SecretAccessKey": "b", "Token": "c", "Expiration": "2200-01-01T00:00:00Z"}""");
            }
            assertThat(answerInTunnel(proxy, STS_ANSWER.replace("WithWebIdentity", "")))
                    .contains("Credential=task/")
                    .doesNotContain("YTpi");
            assertThat(answerInTunnel(proxy, "")).contains("Credential=a/");
            upload.get();
        }
    }

    @Test
    void shouldUseTheKeysOfAProfileBehindAProxy() throws Exception {
        try (ServerSocket server = listen(ServerSocketFactory.getDefault());
                ServerSocket proxy = listen(ServerSocketFactory.getDefault())) {
            useProxy(proxy);
            useProfile(server, "aws_access_key_id=plain|aws_secret_access_key=b");
            Future<Void> upload = upload(server, 0);
            try (Socket socket = proxy.accept()) {
                assertThat(readHeaders(socket)).contains("Credential=plain/");
                finish(socket, upload);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "source_profile=shop",
                "source_profile=missing",
                "credential_source=Other",
                "credential_source=Environment",
                "credential_source=Environment|source_profile=keys"
            })
    void shouldFindNoCredentialsForARoleWithoutAUsableSource(String lines) throws Exception {
        try (ServerSocket server = listen(ServerSocketFactory.getDefault());
                ServerSocket proxy = listen(ServerSocketFactory.getDefault())) {
            useProxy(proxy);
            useProfile(server, "role_arn=arn:aws:iam::1:role/shop|" + lines);

            assertThatThrownBy(upload(server, 0)::get).hasMessageContaining("the AWS SDK gets no credentials;");
        }
    }

    @Test
    void shouldNameTheProxyAndThePropertyIfTheJdkForbidsTheLogin() throws Exception {
        System.setProperty("aws.maxAttempts", "1");
        try (ServerSocket server = listen("TLSv1.3");
                ServerSocket proxy = listen(ServerSocketFactory.getDefault())) {
            useProxy(proxy);
            System.setProperty("http.proxyPassword", "sesame");
            Future<Void> upload = upload(server, 0);
            try (Socket socket = proxy.accept()) {
                readHeaders(socket);
                write(socket, "HTTP/1.1 407 sesame\r\nProxy-Authenticate: Basic realm=\"a\"\r\n\r\n");
            }
            assertThatThrownBy(upload::get)
                    .hasMessageContainingAll(
                            "proxy localhost:" + proxy.getLocalPort(), "jdk.http.auth.tunneling.disabledSchemes")
                    .hasMessageNotContaining("sesame");
        }
    }

    private static void useProxy(ServerSocket proxy) {
        System.setProperty("http.proxyHost", "localhost");
        System.setProperty("http.proxyPort", String.valueOf(proxy.getLocalPort()));
        System.setProperty("http.nonProxyHosts", "other");
        System.setProperty("http.proxyUser", "a");
        System.setProperty("http.proxyPassword", "b");
    }

    /** Without a container's variables, and with EC2's metadata turned off, the SDK asks nobody else for credentials. */
    private static void useSts(ServerSocket sts) {
        assumeTrue(
                System.getenv().keySet().stream()
                        .noneMatch(name -> name.matches("AWS_(ACCESS_KEY_ID|(CONTAINER|WEB)_.*)")),
                "the environment has credentials");
        System.setProperty("aws.disableEc2Metadata", "true");
        System.clearProperty("aws.accessKeyId");
        System.setProperty("aws.endpointUrlSts", "https://localhost:" + sts.getLocalPort());
    }

    /** The lines of the chosen profile are separated by {@code |}. */
    private static void useProfile(ServerSocket sts, String lines) throws IOException {
        useSts(sts);
        String token = Files.writeString(home.resolve("token"), "token").toString();
        String profiles = """
                [profile keys]
                aws_access_key_id=mine
                aws_secret_access_key=b
                [profile middle]
                role_arn=arn:aws:iam::1:role/middle
                source_profile=keys
                [profile pod]
                role_arn=arn:aws:iam::1:role/pod
                web_identity_token_file=TOKEN
                [profile shop]
                """ + lines.replace('|', '\n');
        Path config = Files.writeString(home.resolve("config"), profiles.replace("=TOKEN", "=" + token));
        System.setProperty("aws.configFile", config.toString());
        System.setProperty("aws.sharedCredentialsFile", home.resolve("none").toString());
        System.setProperty("aws.profile", "shop");
    }

    private static void useWebIdentity(ServerSocket sts) throws IOException {
        useSts(sts);
        System.setProperty("aws.roleArn", "arn:aws:iam::1:role/shop");
        System.setProperty(
                "aws.webIdentityTokenFile",
                Files.writeString(home.resolve("token"), "token").toString());
    }

    /** Plays the proxy, then the server. Returns the request that the server gets. */
    private static String answerInTunnel(ServerSocket proxy, String body) throws IOException {
        try (Socket plain = proxy.accept()) {
            assertThat(readHeaders(plain)).startsWith("CONNECT localhost:");
            write(plain, "HTTP/1.1 200 OK\r\n\r\n");
            Socket tunnel = tls.getSocketFactory().createSocket(plain, null, true);
            String headers = readHeaders(tunnel);
            Matcher length = Pattern.compile("Content-Length: (\\d+)").matcher(headers);
            byte[] content = tunnel.getInputStream().readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
            write(
                    tunnel,
                    "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
            return headers + new String(content, ISO_8859_1);
        }
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    private Void stall(ServerSocket server) throws Exception {
        Future<Void> upload = upload(server, MIBS);
        try (server;
                Socket silent = server.accept()) {
            readHeaders(silent);
            try (Socket second = server.accept()) {
                readHeaders(second);
                assertThatThrownBy(() -> silent.getInputStream().skipNBytes((long) MIBS * MIB))
                        .isInstanceOf(IOException.class);
                second.getInputStream().skipNBytes((long) MIBS * MIB);
                return finish(second, upload);
            }
        }
    }

    private Void readSlowly() throws Exception {
        try (ServerSocket server = listen(ServerSocketFactory.getDefault())) {
            Future<Void> upload = upload(server, MIBS);
            try (Socket socket = server.accept()) {
                readHeaders(socket);
                for (int i = 0; i < MIBS; i++) {
                    Sleep.atLeast(Duration.ofSeconds(i <= BucketClient.SOCKET_TIMEOUT.toSeconds() ? 1 : 0));
                    socket.getInputStream().skipNBytes(MIB);
                }
                return finish(socket, upload);
            }
        }
    }

    private Future<Void> upload(ServerSocket server, int mibs) {
        return upload(server, mibs, new Upload());
    }

    private Future<Void> upload(ServerSocket server, int mibs, Upload progress) {
        String endpoint =
                (server instanceof SSLServerSocket ? "https" : "http") + "://localhost:" + server.getLocalPort();
        var bucket = (BackupLocation.Bucket) BackupLocation.parse("s3://acme?endpoint=" + endpoint);
        return threads.submit(() -> {
            try (BucketStore store = new BucketStore(bucket, new Random(1), home)) {
                DurableFile.Content zeros = out -> {
                    for (int i = 0; i < mibs; i++) {
                        out.write(new byte[MIB]);
                    }
                };
                store.write("a", "", zeros, progress);
            }
            return null;
        });
    }

    private static ServerSocket listen(String protocol) throws IOException {
        SSLServerSocket server = (SSLServerSocket) listen(tls.getServerSocketFactory());
        server.setEnabledProtocols(new String[] {protocol});
        return server;
    }

    private static ServerSocket listen(ServerSocketFactory factory) throws IOException {
        ServerSocket server = factory.createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        server.setReceiveBufferSize(1 << 17);
        server.setSoTimeout(30_000);
        return server;
    }

    private static String readHeaders(Socket socket) throws IOException {
        StringBuilder headers = new StringBuilder();
        while (headers.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new IOException("closed within the headers");
            }
            headers.append((char) next);
        }
        if (headers.indexOf("100-continue") >= 0) {
            socket.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1));
        }
        return headers.toString();
    }

    private static Void finish(Socket socket, Future<Void> upload) throws Exception {
        socket.getOutputStream()
                .write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n".getBytes(ISO_8859_1));
        return upload.get();
    }
}
