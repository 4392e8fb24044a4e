package dev.confab.internal.backup;

import dev.confab.internal.proxy.ProxyLogin;
import dev.confab.internal.proxy.ProxySettings;
import dev.confab.internal.proxy.Route;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.FunctionalUtils;
import software.amazon.awssdk.utils.Lazy;
import software.amazon.awssdk.utils.ThreadFactoryBuilder;

/**
 * The SDK's client, made at the first call because finding a region and credentials may block. Its failures are plain {@link IOException}s
 * without the SDK's messages and causes, which can quote credentials. Thread-safe.
 */
@SuppressWarnings("ThreadLocalUsage") // each call removes its values
final class BucketClient {

    static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration CALL_MAX = Duration.ofMinutes(10);

    private final BackupLocation.Bucket bucket;
    private final ThreadLocal<HttpURLConnection> connection = new ThreadLocal<>();
    private final ThreadLocal<Sending> sending = new ThreadLocal<>();
    private final ThreadLocal<Future<?>> abort = new ThreadLocal<>();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            0, new ThreadFactoryBuilder().threadNamePrefix("confab-upload").build());
    private final ProxySettings proxies = ProxySettings.ofProcess();
    private final Lazy<BucketConnections> connections =
            new Lazy<>(FunctionalUtils.safeSupplier(BucketConnections::create));
    private final RoutingHttpClient toStore = new RoutingHttpClient(proxies, this::beginAttempt);
    private final RoutingHttpClient toSts = new RoutingHttpClient(
            proxies, (uri, route) -> connections.getValue().open(uri, route));
    private final Lazy<AwsCredentialsProvider> chain = new Lazy<>(() -> BucketCredentials.chain(proxies, toSts));
    private final AtomicLong repeatedUploads = new AtomicLong();
    private @Nullable S3Client client;
    private boolean isClosed;
    private volatile String server = "Amazon S3";

    BucketClient(BackupLocation.Bucket bucket) {
        this.bucket = bucket;
        timer.setRemoveOnCancelPolicy(true); // so its thread ends with the last upload
    }

    /** A call that handles the errors which it expects. */
    interface Call<T> {
        T on(S3Client s3) throws IOException;
    }

    private record Sending(long bytes, Upload upload) {}

    /** As {@link #call}, for a request with a body of that length. Cancelling the upload disconnects it. */
    <T> T send(long bytes, Upload upload, Call<T> call) throws IOException {
        sending.set(new Sending(bytes, upload));
        try {
            return call(call);
        } finally {
            sending.remove();
        }
    }

    <T> T call(Call<T> call) throws IOException {
        try {
            chain.getValue().resolveCredentials();
        } catch (RuntimeException e) {
            throw new IOException(
                    "the AWS SDK gets no credentials" + toSts.note() + "; give the pod a role whose trust policy admits"
                            + " its service account, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY;"
                            + " for an SSO profile, run aws sso login and eval \"$(aws configure export-credentials --format env)\"");
        }
        S3Client s3 = client();
        try {
            return call.on(s3);
        } catch (S3Exception e) {
            String code = e.awsErrorDetails() == null
                    ? ""
                    : Objects.requireNonNullElse(e.awsErrorDetails().errorCode(), "");
            throw new IOException(server + " answers " + e.statusCode() + (code.matches("\\w{1,64}") ? " " + code : "")
                    + toStore.note() + "; " + advice(e.statusCode(), code));
        } catch (CancellationException e) {
            Optional.ofNullable(connection.get()).ifPresent(HttpURLConnection::disconnect);
            throw e;
        } catch (RuntimeException e) {
            String advice = e.getCause() instanceof SSLHandshakeException
                    ? "check the host name; add a private certificate authority to a copy of Java's cacerts with keytool -importcert,"
                            + " and start Java with -Djavax.net.ssl.trustStore=COPY"
                    : "check the endpoint with its http or https, the network and the credentials";
            throw new IOException(
                    "a request to " + server + " failed with " + kindOf(e) + toStore.note() + "; " + advice);
        } finally {
            endAttempt();
        }
    }

    /**
     * Restarts the timeout of this thread's upload. Sockets have none for sending, so a timer disconnects them. Returns false if there is
     * no connection yet: the SDK reads the body for its checksums first.
     */
    boolean restartSendTimeout() {
        if (connection.get() == null) {
            return false;
        }
        Optional.ofNullable(abort.get()).ifPresent(pending -> pending.cancel(false));
        abort.set(timer.schedule(connection.get()::disconnect, SOCKET_TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        return true;
    }

    /** The SDK makes each attempt on the calling thread. */
    private HttpURLConnection beginAttempt(URI uri, Route route) throws IOException {
        Sending body = Objects.requireNonNullElseGet(sending.get(), () -> new Sending(0, new Upload()));
        body.upload().requireWanted();
        if (abort.get() != null) {
            repeatedUploads.incrementAndGet();
        }
        endAttempt();
        HttpURLConnection opened = connections.getValue().forBody(body.bytes()).open(uri, route);
        connection.set(opened);
        body.upload().whenCancelled(() -> timer.execute(opened::disconnect));
        return opened;
    }

    private void endAttempt() {
        Optional.ofNullable(sending.get()).ifPresent(body -> body.upload().whenCancelled(() -> {}));
        Optional.ofNullable(abort.get()).ifPresent(pending -> pending.cancel(false));
        abort.remove();
        connection.remove();
    }

    private static String advice(int status, String code) {
        if (code.equals("InvalidObjectState")) {
            return "the object is in Glacier Flexible Retrieval, Glacier Deep Archive or an archive tier of Intelligent-Tiering;"
                    + " bring it back with aws s3api restore-object, and let no lifecycle rule archive this prefix";
        }
        return switch (status) {
            case 301, 307, 400 -> "check AWS_REGION or ?region=, the endpoint, ?sse= and the credentials";
            case 401, 403 ->
                "check the credentials, and allow s3:ListBucket, s3:GetObject, s3:PutObject and s3:DeleteObject;"
                        + " if the bucket demands encryption of a PUT, add ?sse=AES256, ?sse=aws:kms or ?sse=aws:kms&kms-key=KEY to its location";
            case 404 -> "correct the bucket's name, or create it; leave that name out of the endpoint";
            case 407 -> ProxyLogin.HOW_TO_SET + ", or correct it";
            case 501 -> "use a store that supports PUT with If-None-Match, and the encryption if ?sse= is set";
            default -> "check the server";
        };
    }

    private static String kindOf(Throwable failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return cause.getClass().getSimpleName();
    }

    private synchronized S3Client client() throws IOException {
        if (isClosed) {
            throw new IOException("this node is closed");
        }
        try {
            client = client == null ? build() : client;
            return client;
        } catch (RuntimeException e) {
            throw new IOException(
                    "the AWS SDK finds no region, or an invalid setting (" + kindOf(e)
                            + "); set AWS_REGION, and for an S3-compatible store AWS_ENDPOINT_URL_S3 to https://HOST:PORT, or add ?region=REGION&endpoint=URL to the location");
        }
    }

    /** Compatible stores seldom have a host name for each bucket, and many refuse or store the SDK's chunks and trailing checksums. */
    private S3Client build() {
        connections.getValue(); // an invalid key store fails here, as a setting
        S3ClientBuilder builder = S3Client.builder()
                .credentialsProvider(() -> chain.getValue().resolveCredentials()) // or the first client closes it
                .region(bucket.option("region").map(Region::of).orElse(null))
                .endpointOverride(bucket.option("endpoint").map(URI::create).orElse(null))
                .httpClient(toStore)
                .overrideConfiguration(calls -> calls.apiCallTimeout(CALL_MAX))
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
        try (S3Client resolved = builder.build()) {
            Optional<URI> endpoint = resolved.serviceClientConfiguration().endpointOverride();
            endpoint.ifPresent(uri -> server = uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort()));
            return builder.forcePathStyle(endpoint.isPresent()).build();
        }
    }

    long repeatedUploads() {
        return repeatedUploads.get();
    }

    /** Who answers, for messages. */
    String server() {
        return server;
    }

    synchronized void close() {
        isClosed = true;
        Optional.ofNullable(client).ifPresent(S3Client::close);
        chain.close();
    }
}
