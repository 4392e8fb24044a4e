package dev.confab.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.util.VersionInfo;

final class BackupLocationTest {

    @ParameterizedTest
    @CsvSource({
        "s3://acme, s3://acme/",
        "s3://acme/, s3://acme/",
        "' S3://acme/a//b ', s3://acme/a/b/",
        "s3://a.b-c/ä ö/, s3://a.b-c/ä ö/"
    })
    void shouldReadABucketHoweverItIsTyped(String typed, String read) {
        assertThat(BackupLocation.parse(typed)).hasToString(read).isEqualTo(BackupLocation.parse(read));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3://",
                "s3:/acme",
                "gs://acme",
                "https://host/acme",
                "s3://id:hunter2@acme/a",
                "s3://acme/a?endpoint=https://id:hunter2@localhost",
                "s3://acme/a?endpoint=localhost",
                "s3://acme/a?sse=aes",
                "s3://acme/a?sse=AES256&kms-key=k",
                "s3://acme/a?region=a&region=b",
                "s3://acme/a?region=a&sse=AES256&sse=aws:kms",
                "s3://acme/a?key=hunter2"
            })
    void shouldRefuseOtherUrlsWithoutQuotingThem(String typed) {
        assertThatThrownBy(() -> BackupLocation.parse(typed))
                .hasMessageContaining("s3://BUCKET/PREFIX")
                .hasMessageContaining(typed.contains("?") ? "an option" : "must be")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"awssdk", "sts-", "url-connection-client"})
    void shouldNeedTheSdkOnlyForABucket(String missing) throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains(File.separator + missing)) {
                classPath.add(new File(entry).toURI().toURL());
            }
        }
        try (URLClassLoader bare =
                new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Runnable program = (Runnable)
                    bare.loadClass(OpenBoth.class.getName()).getConstructor().newInstance();

            assertThatThrownBy(program::run)
                    .hasMessageContainingAll("s3://acme/ need software.amazon.awssdk:s3", VersionInfo.SDK_VERSION);
        }
    }

    @Test
    void shouldNameABucketWithOptionsAsEarlierReleasesDo() {
        BackupLocation location = BackupLocation.parse("s3://acme/a?endpoint=http://[::1]:9000&sse=AES256");

        assertThat(location).hasToString("s3://acme/a/").isEqualTo(BackupLocation.parse(location.withOptions()));
    }

    /** Each service of the SDK brings Netty 4.1. */
    @Test
    void shouldDocumentTheTestedSdkWithoutItsNetty() throws IOException {
        String manual =
                Files.readString(Path.of("../../docs/reference/backups.md")).replaceAll("\\s", "");
        String version = "</artifactId><version>" + VersionInfo.SDK_VERSION + "</version>";
        String exclusion = "<exclusions><exclusion><groupId>*</groupId><artifactId>netty-nio-client<";

        assertThat(manual)
                .contains(
                        ">s3" + version + exclusion, ">sts" + version + exclusion, ">url-connection-client" + version);
    }

    public static final class OpenBoth implements Runnable {
        @Override
        public void run() {
            Stream.of("directory", "s3://acme")
                    .forEach(text -> new BackupDirectory(BackupLocation.parse(text), "shop", new Random(1)).close());
        }
    }
}
