package dev.confab.internal.backup;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.confab.internal.replica.DurableFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.SdkPlugin;
import software.amazon.awssdk.core.io.ReleasableInputStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.FunctionalUtils;
import software.amazon.awssdk.utils.Md5Utils;

/** A prefix in a bucket of S3, or of a compatible store. A large file is spooled while it is sent or read. Thread-safe. */
final class BucketStore implements BackupStore {

    /** Of up to 1,000 names each. A cluster has about a dozen files. */
    static final int PAGES_MAX = 100;

    static final int CONFLICTS_MAX = 3;

    private static final int UNSPOOLED_BYTES_MAX = 1 << 20;
    private static final String CREATOR = "creator";

    private final BackupLocation.Bucket bucket;
    private final Random random;
    private final Path spoolDirectory;
    private final BucketClient client;

    BucketStore(BackupLocation.Bucket bucket, Random random, Path spoolDirectory) {
        this.bucket = bucket;
        this.random = random;
        this.spoolDirectory = spoolDirectory;
        this.client = new BucketClient(bucket);
    }

    @Override
    public List<String> list(String start) throws IOException {
        List<ListObjectsV2Response> pages = client.call(s3 -> s3
                .listObjectsV2Paginator(list -> list.bucket(bucket.name())
                        .prefix(key(start))
                        .delimiter("/")
                        .encodingType(EncodingType.URL))
                .stream()
                .limit(PAGES_MAX)
                .toList());
        if (Boolean.TRUE.equals(pages.get(pages.size() - 1).isTruncated())) {
            throw new IOException(
                    "its list is incomplete after " + pages.size() + " pages; use a prefix that has only backups");
        }
        return pages.stream()
                .flatMap(page -> page.contents().stream())
                .map(object -> object.key().substring(bucket.prefix().length()))
                .toList();
    }

    /** Reads it whole, so that a broken connection is not taken for a damaged backup. */
    @Override
    public InputStream read(String name) throws IOException {
        return client.call(s3 -> {
            try (ResponseInputStream<GetObjectResponse> in =
                    s3.getObject(get -> get.bucket(bucket.name()).key(key(name)))) {
                Body body = new Body(out -> {
                    long length = in.transferTo(out);
                    if (length != Objects.requireNonNullElse(in.response().contentLength(), length)) {
                        throw new IOException("the download of " + name + " broke off; check the network");
                    }
                });
                return body.open(null);
            } catch (NoSuchKeyException e) {
                throw new NoSuchFileException(bucket.file(name));
            }
        });
    }

    @Override
    public void write(String name, String draft, DurableFile.Content content, Upload upload) throws IOException {
        Body body = new Body(content);
        try {
            client.send(
                    body.length,
                    upload,
                    s3 -> put(s3, PutObjectRequest.builder().key(key(name)), body, upload));
        } finally {
            body.release();
        }
    }

    @Override
    public long repeatedWrites() {
        return client.repeatedUploads();
    }

    /** The SDK repeats a PUT whose answer was lost, and gets 412 for its own object. So the object says who created it. */
    @Override
    public boolean create(String name) throws IOException {
        String creator = HexFormat.of().toHexDigits(random.nextLong());
        return client.call(s3 -> {
            for (int attempt = 1; ; attempt++) {
                try {
                    var request = PutObjectRequest.builder().ifNoneMatch("*").metadata(Map.of(CREATOR, creator));
                    put(s3, request.key(key(name)), new Body(out -> {}), new Upload());
                    return true;
                } catch (S3Exception e) {
                    if (e.statusCode() == 412) {
                        return isCreatedBy(s3, name, creator);
                    } else if (e.statusCode() != 409
                            || attempt == CONFLICTS_MAX) { // 409: a concurrent request conflicted
                        throw e;
                    }
                }
            }
        });
    }

    private boolean isCreatedBy(S3Client s3, String name, String creator) {
        try {
            return s3.headObject(head -> head.bucket(bucket.name()).key(key(name)))
                    .metadata()
                    .containsValue(creator);
        } catch (NoSuchKeyException withdrawn) {
            return false;
        }
    }

    /** Every store checks Content-MD5, and a bucket with Object Lock demands a checksum. */
    private PutObjectResponse put(S3Client s3, PutObjectRequest.Builder request, Body body, Upload upload)
            throws IOException {
        bucket.option("sse").ifPresent(request::serverSideEncryption);
        bucket.option("kms-key").ifPresent(request::ssekmsKeyId);
        var stream = FunctionalUtils.safeSupplier(() -> new BufferedInputStream(body.open(upload), 1 << 15));
        request.bucket(bucket.name()).contentMD5(Md5Utils.md5AsBase64(stream.get()));
        return s3.putObject(
                request.build(), RequestBody.fromContentProvider(stream::get, body.length, "application/octet-stream"));
    }

    /** Without retries: a second try could delete the claim that another node has made meanwhile. */
    @Override
    public void delete(String name) throws IOException {
        SdkPlugin once =
                settings -> settings.overrideConfiguration(calls -> calls.retryStrategy(AwsRetryStrategy.doNotRetry()));
        client.call(s3 -> s3.deleteObject(delete ->
                delete.bucket(bucket.name()).key(key(name)).overrideConfiguration(call -> call.addPlugin(once))));
    }

    private String key(String name) {
        return bucket.prefix() + name;
    }

    @Override
    public String explain(IOException failure) {
        return bucket.describe() + " cannot be used: " + failure.getMessage();
    }

    @Override
    public String explainRepeatedCreate() {
        return client.server() + " ignores If-None-Match, so two clusters could begin in " + bucket
                + " at once; upgrade that server, or use another store";
    }

    @Override
    public void close() {
        client.close();
    }

    /** Bytes of which the first are in a file without a name, if they are many, and the rest in memory. */
    private final class Body extends OutputStream {

        private final List<ByteBuffer> pieces = new ArrayList<>();
        private @Nullable FileChannel file;
        private long length;
        private long spooled;

        Body(DurableFile.Content content) throws IOException {
            try {
                OutputStream out = new BufferedOutputStream(this, 1 << 15);
                content.writeTo(out);
                out.flush();
            } catch (IOException | RuntimeException | Error e) {
                release();
                throw e;
            }
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            pieces.add(ByteBuffer.wrap(Arrays.copyOfRange(bytes, offset, offset + count)));
            length += count;
            try {
                while (length - spooled > UNSPOOLED_BYTES_MAX) {
                    if (file == null) { // Unix unlinks it at once, so a kill leaves nothing
                        Path path = Files.createTempFile(spoolDirectory, "confab-", ".spool");
                        file = FileChannel.open(path, READ, WRITE, DELETE_ON_CLOSE);
                    }
                    spooled += file.write(pieces.get(0));
                    pieces.removeIf(piece -> !piece.hasRemaining());
                }
            } catch (IOException e) { // a full disk must not prevent a backup that fits into the heap
                if (length - spooled > Runtime.getRuntime().maxMemory() / 4) {
                    throw new IOException("a large backup needs space and write access in " + spoolDirectory, e);
                }
            }
        }

        /** Reads from the start, which invalidates earlier streams. An upload is read again; a download, which has none, only once. */
        InputStream open(@Nullable Upload upload) throws IOException {
            List<InputStream> parts = new ArrayList<>();
            if (file != null) {
                InputStream in = Channels.newInputStream(file.position(0));
                parts.add(upload != null ? ReleasableInputStream.wrap(in).disableClose() : in);
            }
            for (ByteBuffer piece : pieces) {
                int start = piece.arrayOffset() + piece.position();
                parts.add(new ByteArrayInputStream(piece.array(), start, piece.remaining()));
            }
            return new SequenceInputStream(Collections.enumeration(parts)) {
                private double position;

                @Override
                public int read(byte[] bytes, int offset, int count) throws IOException {
                    int read = super.read(bytes, offset, count);
                    position += Math.max(read, 0);
                    if (upload != null && client.restartSendTimeout()) {
                        upload.onSent(position / Math.max(length, 1));
                    }
                    return read;
                }
            };
        }

        void release() throws IOException {
            if (file != null) {
                file.close();
            }
        }
    }
}
