package dev.confab.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.testing.LogCapture;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A node that was started with an older release than before leaves what it cannot read as it is. */
@Tag("slow")
final class NewerFilesTest {

    private static final ReleasedFiles FILES = new ReleasedFiles("0.1.0");

    @TempDir
    private Path home;

    private Path data;
    private ConfabOptions options;

    @BeforeEach
    void unpack() throws IOException {
        data = FILES.unpackData(home);
        options = ReleasedData.options(data);
        Files.write(data.resolve("fellows"), new byte[] {1, 0, 0, 0, 0, 0}); // only several voters have one
    }

    /** Proves that a voter does not forget a promise because it cannot read it. */
    @ParameterizedTest
    @EnumSource(names = {"VOTE", "MANIFEST", "LOG", "VOTER_SNAPSHOT", "CONFIGURATION"})
    void shouldReadWithoutAVoteBesideALedgerOfALaterRelease(NewerFile newer) throws IOException {
        // given
        Path file = newer.writeTo(data);
        Map<Path, Long> before = contents(data.resolve("ledger"));

        // when
        try (Confab confab = Confab.start(options).awaitReady(TestCluster.PATIENCE)) {

            // then
            assertThat(confab.map(ReleasedData.ORDERS).get("pool.max")).contains("16");
            assertThat(confab.status().isVoter()).isFalse();
            assertThat(confab.status().problem())
                    .hasValueSatisfying(problem -> assertThat(problem)
                            .contains("does not vote")
                            .endsWith(file.getFileName() + newer.message()));
        }
        assertThat(contents(data.resolve("ledger"))).isEqualTo(before);
    }

    @Test
    void shouldNotStartOverTheIdentityOfALaterRelease() throws IOException {
        // given
        NewerFile newer = NewerFile.IDENTITY;
        Path file = newer.writeTo(data);
        Map<Path, Long> before = contents(data);

        // when
        assertThatThrownBy(() -> Confab.start(options))

                // then
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("dataDirectory " + data + " was written by a later release")
                .hasMessageEndingWith(file.getFileName() + newer.message());
        assertThat(contents(data)).isEqualTo(before);
    }

    /** Proves that what others can give again costs no start, and is there when the later release comes back. */
    @ParameterizedTest
    @CsvSource({
        "COPY, replica.snapshot",
        "COPY_BEFORE, replica.snapshot.previous",
        "HISTORY, history",
        "LABEL, history",
        "VOTER_ADDRESSES, fellows"
    })
    void shouldGoOnBesideACopyOfALaterRelease(NewerFile newer, String left) throws IOException {
        // given
        Path file = newer.writeTo(data);
        Map<Path, Long> before = contents(data.resolve(left));

        try (LogCapture log = new LogCapture()) {
            try (Confab confab = Confab.start(options).awaitReady(TestCluster.PATIENCE)) {
                // when
                ConfigMap orders = confab.map(ReleasedData.ORDERS).within(TestCluster.PATIENCE);
                orders.label("release-2").join();
                orders.put("checkout.timeout", "1s").join();

                // then
                assertThat(orders.get("pool.max")).contains("16");
                assertThat(orders.at("release-2").get("checkout.timeout")).contains("300ms");
            }
            assertThat(log.lines()).anyMatch(line -> line.contains(file + newer.message()));
        }
        assertThat(contents(data.resolve(left))).isEqualTo(before);
    }

    @Test
    void shouldNotRestoreOverTheHistoryOfALaterRelease() throws IOException {
        // given
        Path file = NewerFile.HISTORY.writeTo(data);
        Path other = Files.createDirectory(home.resolve("other"));
        Path left = Files.move(file.getParent(), other.resolve("history")).resolve(file.getFileName());
        Path backup = FILES.copy("backup", home);

        // when
        assertThatThrownBy(() -> Confab.restore(ReleasedData.options(other), backup))

                // then
                .isInstanceOf(IllegalStateException.class)
                .hasMessage(left + NewerFile.HISTORY.message());
        assertThat(left).exists();
    }

    /** Checksums of that file, or of all files in that directory. */
    private static Map<Path, Long> contents(Path place) throws IOException {
        Map<Path, Long> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(place)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                CRC32C checksum = new CRC32C();
                checksum.update(Files.readAllBytes(file));
                contents.put(file, checksum.getValue());
            }
        }
        return contents;
    }
}
