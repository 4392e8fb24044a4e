package dev.confab.faulttest.backup;

import dev.confab.testing.TestS3;
import java.net.URI;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A new prefix for backups, read directly and without Confab's own client. Thread-safe. */
final class Prefix implements AutoCloseable {
    private static final String BUCKET = "acme";

    private final String location;
    private final String path;
    private final S3Client s3;

    record Stored(String name, long bytes) {
        /** Whether this backup is large enough to have a full history of that size. */
        boolean hasHistoryOf(int mib) {
            return bytes > ((long) mib << 20) * 3 / 4;
        }

        long revision() {
            return Long.parseLong(name.replaceFirst(".*\\.r(\\d+)\\..*", "$1"));
        }
    }

    Prefix(TestS3 server) {
        location = server.newBackups();
        path = URI.create(location).getPath().substring(1);
        s3 = S3Client.builder()
                .endpointOverride(URI.create(server.environment().get("AWS_ENDPOINT_URL_S3")))
                .region(Region.US_EAST_1)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(TestS3.KEY_ID, TestS3.SECRET)))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .forcePathStyle(true)
                .build();
    }

    String location() {
        return location;
    }

    /** Sorted by name, which is oldest first. */
    List<Stored> list(String ending) {
        return s3.listObjectsV2(list -> list.bucket(BUCKET).prefix(path)).contents().stream()
                .filter(object -> object.key().endsWith(ending))
                .map(object -> new Stored(object.key().substring(path.length()), object.size()))
                .toList();
    }

    Stored newest(String ending) {
        return list(ending).stream().reduce((older, newer) -> newer).orElseThrow();
    }

    String heartbeat() {
        String key = path + newest(".heartbeat").name();
        return s3.getObjectAsBytes(get -> get.bucket(BUCKET).key(key)).asUtf8String();
    }

    void copy(Stored file, Prefix target, String name) {
        s3.copyObject(copy -> copy.sourceBucket(BUCKET)
                .sourceKey(path + file.name())
                .destinationBucket(BUCKET)
                .destinationKey(target.path + name));
    }

    @Override
    public void close() {
        s3.close();
    }
}
