package dev.confab.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.history.BackupFile;
import dev.confab.internal.state.State;
import dev.confab.testing.FakeS3;
import dev.confab.testing.TestS3;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class BucketStoreTest extends BackupStoreContract {

    private FakeS3 s3;

    @Override
    protected String newLocation(Path home) throws IOException {
        s3 = new FakeS3();
        return s3.newPrefix();
    }

    @AfterEach
    void stop() {
        s3.close();
    }

    @Test
    void shouldRecogniseItsOwnCreateAfterALostAnswerAndNeverRepeatADelete() throws IOException {
        s3.losesAnswer.set(true);
        assertThat(store.create("a")).isTrue();
        s3.losesAnswer.set(true);
        assertThatThrownBy(() -> store.delete("a")).hasMessageContaining("500");

        assertThat(s3.requests).containsExactly("PUT", "PUT", "HEAD", "DELETE");
    }

    @Test
    void shouldRepeatACreateAfterAConflictUpToALimit() throws IOException {
        s3.refusals.addAll(Collections.nCopies(2 * BucketStore.CONFLICTS_MAX - 1, 409));

        assertThatThrownBy(() -> store.create("a")).hasMessageContaining("409");
        assertThat(store.create("a")).isTrue();
    }

    @Test
    void shouldListAllPagesOrFail() throws IOException {
        s3.pageSize = 1;
        for (int i = 0; i <= BucketStore.PAGES_MAX; i++) {
            store.create("a" + i);
        }

        assertThat(store.list("a2")).hasSize(11);
        assertThatThrownBy(() -> store.list("a")).hasMessageContaining("incomplete");
    }

    @Test
    void shouldNotTakeABrokenDownloadForAShortFile() throws IOException {
        store.write("a", "", out -> out.write(new byte[100]));
        s3.cutsDownloads = true;

        assertThatThrownBy(() -> read("a")).isInstanceOf(IOException.class);
    }

    @Test
    void shouldKeepBackupsThatCannotBeReadAndPruneTheOthers() throws IOException {
        BackupNames names = new BackupNames("shop");
        store.create(names.marker());
        List<String> unread = List.of(names.backup(1, 2, Instant.EPOCH), names.backup(1, 3, Instant.EPOCH));
        for (String name : unread) {
            store.create(name);
            s3.archived.add(name);
        }
        for (int revision = 1; revision <= 15; revision++) {
            store.create(names.backup(2, revision, Instant.EPOCH.plus(Duration.ofDays(revision))));
        }
        BackupDirectory directory = new BackupDirectory(location, store, "shop", new Random(1), BackupFile.TEMPORARY);

        directory.prune(2);

        assertThat(directory.list().backups())
                .map(StoredBackup::name)
                .containsAll(unread)
                .hasSize(BackupRetention.BACKUPS_MAX + 1);
        assertThatThrownBy(() -> read(unread.get(0)))
                .hasMessageContainingAll("403 InvalidObjectState", "Glacier Deep Archive")
                .hasMessageNotContaining("credentials");
    }

    @Test
    void shouldQuoteNoCredentials() {
        s3.refusals.add(403);
        assertThatThrownBy(() -> store.list(""))
                .hasMessageContaining("s3:ListBucket")
                .hasMessageNotContaining(TestS3.KEY_ID)
                .hasNoCause();

        System.setProperty("aws.accessKeyId", TestS3.KEY_ID + "\npasted"); // the JDK quotes a header that it refuses
        assertThatThrownBy(() -> store.list(""))
                .hasMessageNotContaining(TestS3.KEY_ID)
                .hasNoCause();
    }

    @Test
    void shouldFoundNothingWithoutAMarkerAListOrConditions(@TempDir Path unused) {
        Pods pods = new Pods(unused);
        String backups = s3.newBackups();

        assertRefuses(pods.start(location.toString()), "confab backups init " + location + " --cluster shop");
        s3.denied.add(backups);
        assertRefuses(pods.start(backups), "answers 403");
        s3.denied.clear();
        s3.ignoresConditions = true;
        assertRefuses(
                pods.start(backups),
                System.getProperty("aws.endpointUrlS3").replace("http://", "") + " ignores If-None-Match");
    }

    @Test
    void shouldReportIgnoredConditionsOnANodeThatOnlyJoins(@TempDir Path unused) {
        Pods pods = new Pods(unused);
        String backups = s3.newBackups();
        State state = pods.start(backups).found().state();
        s3.ignoresConditions = true;

        assertThat(pods.start(backups).follow(state).backups.problem().orElseThrow())
                .contains("ignores If-None-Match");
    }

    /** The manual states this cost. */
    @Test
    void shouldMakeThreeRequestsForAHeartbeatAndNoneOnAFollower(@TempDir Path unused) {
        Pods pods = new Pods(unused);
        String backups = s3.newBackups();
        pods.start(backups).follow(pods.start(backups).found().state());
        s3.requests.clear();

        pods.pass(60);

        assertThat(String.join("", s3.requests)).isEqualTo("LISTGETPUT".repeat(12));
    }

    @Test
    void shouldEncryptAsTheAdviceSays(@TempDir Path spool) throws IOException {
        s3.demandedHeaders = Map.of("x-amz-server-side-encryption", "AES256");
        assertThatThrownBy(() -> store.create("a")).hasMessageContainingAll("s3:PutObject", "?sse=AES256");

        reopen("?sse=AES256", spool);

        assertThat(store.create("a")).isTrue();
    }

    @Test
    void shouldUseItsOwnEndpointRegionAndKey(@TempDir Path spool) throws IOException {
        String key = "arn:aws:kms:eu-west-1:1:key/a-b";
        s3.demandedHeaders = Map.of(
                "x-amz-server-side-encryption",
                "aws:kms",
                "x-amz-server-side-encryption-aws-kms-key-id",
                key,
                "Authorization",
                "/eu-west-1/");
        reopen(
                "?sse=aws:kms&kms-key=" + key + "&region=eu-west-1&endpoint=" + System.getProperty("aws.endpointUrlS3"),
                spool);

        try (FakeS3 ofApplication = new FakeS3()) {
            store.write("a", "", out -> out.write(7));

            assertThat(ofApplication.requests).isEmpty();
        }
        assertThat(s3.requests).containsExactly("PUT");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldSpoolInAFileWithoutANameAndCloseIt(@TempDir Path spool) throws IOException {
        reopen("", spool);
        store.write("a", "", out -> {
            out.write(new byte[2_200_000]);
            out.close();
            assertThat(openFiles(spool)).isOne();
            assertThat(spool).isEmptyDirectory();
        });
        try (InputStream in = store.read("a")) {
            assertThat(in.read()).isZero();
            assertThat(openFiles(spool)).isOne();
        }
        s3.cutsDownloads = true;
        assertThatThrownBy(() -> read("a")).isInstanceOf(IOException.class);

        assertThat(openFiles(spool)).isZero();
    }

    @Test
    void shouldUseTheHeapIfItCannotSpool(@TempDir Path home) throws IOException {
        reopen("", Files.createFile(home.resolve("no-directory")));
        byte[] bytes = new byte[1_100_000];
        new Random(1).nextBytes(bytes);

        store.write("a", "", out -> out.write(bytes));

        assertThat(read("a")).isEqualTo(bytes);
    }

    private void reopen(String query, Path spool) {
        store.close();
        store = new BucketStore((BackupLocation.Bucket) BackupLocation.parse(location + query), new Random(1), spool);
    }

    private static int openFiles(Path directory) throws IOException {
        int count = 0;
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    count += Files.readSymbolicLink(descriptor).startsWith(directory.toRealPath()) ? 1 : 0;
                } catch (NoSuchFileException e) {
                    // closed meanwhile
                }
            }
        }
        return count;
    }

    private static void assertRefuses(Pods.Pod pod, String why) {
        assertThat(pod.claim()).isEmpty();
        assertThat(pod.backups.objection().orElseThrow()).contains(why);
    }
}
