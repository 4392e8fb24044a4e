package dev.confab.internal.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.confab.access.PermissionDeniedException;
import dev.confab.access.Right;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Finding;
import dev.confab.model.ImportMode;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.RequestId;
import dev.confab.source.FileSourceOptions;
import dev.confab.source.SourceProblem;
import dev.confab.source.SourceProblem.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node and its files, in virtual time. */
@Tag("slow")
final class FilePublisherTest {

    private static final String ORDERS = "prod/acme/orders";

    @TempDir
    private Path home;

    private Village village;

    @BeforeEach
    void begin() {
        village = new Village(home);
    }

    @Test
    void shouldPublishAfterAWriteRanOutOfMemory() throws IOException {
        village.failure = new IllegalStateException(new OutOfMemoryError("Java heap space"));
        village.file(ImportMode.MERGE, options -> options).write("orders.properties", "a=1");
        village.passSeconds(5);

        village.failure = null;
        village.passSeconds(2);

        assertThat(village.value(ORDERS, "a")).isEqualTo("1");
    }

    @Test
    void shouldPublishAFileOnceItIsAtRest() throws IOException {
        Village.Node node = village.file(
                ImportMode.REPLACE, options -> options.as("pipeline").gitRevision(() -> Optional.of("4d5c6b")));
        village.put(ORDERS, "by-hand", "1");
        node.write("orders.properties", "timeout=300ms\n");

        village.pass(Duration.ofMillis(500));
        int tooEarly = village.commits.size();
        village.passSeconds(10);

        String checksum = Checksum.of("timeout=300ms\n".getBytes(StandardCharsets.UTF_8));
        assertThat(tooEarly).isEqualTo(1);
        assertThat(village.commits).hasSize(2);
        assertThat(village.commits.get(1).cause().author()).isEqualTo("pipeline");
        assertThat(village.commits.get(1).cause().reason())
                .isEqualTo("orders.properties sha256=" + checksum + " git=4d5c6b");
        assertThat(village.state().namespace(ORDERS).toMap()).containsOnlyKeys("timeout");
        assertThat(village.value(SystemNamespaces.source(ORDERS), "orders.properties"))
                .isEqualTo("sha256=" + checksum + " mode=REPLACE namespace=" + ORDERS);
        assertThat(node.filePublisher.status().isPublished()).isTrue();
        assertThat(node.filePublisher.status().revision()).isEqualTo(3);
        assertThat(node.problems).isEmpty();
    }

    @Test
    void shouldPublishOnceWheneverTheCommitOfAnotherNodeArrives() throws IOException {
        for (int reads = 0; reads < 20; reads++) {
            village = new Village(home.resolve("after-" + reads));
            village.isHolding = true;
            village.file(ImportMode.REPLACE, UnaryOperator.identity()).write("orders.properties", "k=1");
            village.passSeconds(2);
            Village.Node late = village.file(ImportMode.REPLACE, UnaryOperator.identity());
            late.write("orders.properties", "k=1");
            AtomicInteger readsLeft = new AtomicInteger(reads);
            late.beforeRead = () -> {
                if (readsLeft.getAndDecrement() == 0) {
                    village.release();
                }
            };

            village.passSeconds(5);

            assertThat(village.commits).as("it arrives after %d reads", reads).hasSize(1);
        }
    }

    @Test
    void shouldReplaceAListThatItMergesAlsoWhereSomebodyWritesMeanwhile() throws IOException {
        Village.Node node = village.directory(ImportMode.MERGE, UnaryOperator.identity());
        village.put(ORDERS, "by-hand", "1");
        node.write("orders.yaml", "hosts: [a, b]\n");
        village.passSeconds(2);
        village.isHolding = true;
        node.write("orders.yaml", "hosts: [x]\n");
        village.passSeconds(2);

        village.put(ORDERS, "hosts[2]", "c");
        village.release();
        village.passSeconds(2);

        assertThat(village.state().namespace(ORDERS).toMap()).isEqualTo(Map.of("by-hand", "1", "hosts[0]", "x"));
        assertThat(node.problems).isEmpty();
    }

    /** Each piece but the last is no YAML, or lacks keys: none of them may be seen, and none reported. */
    @Test
    void shouldNotPublishAFileThatIsStillWritten() throws IOException {
        Village.Node node = village.directory(ImportMode.REPLACE, UnaryOperator.identity());
        String whole = "timeout: 300ms\nhosts: [a, b]\nretries: 3\n";

        for (int end = 5; end < whole.length(); end += 5) {
            node.write("orders.yaml", whole.substring(0, end));
            village.pass(Duration.ofMillis(400));
        }
        assertThat(village.commits).isEmpty();
        node.write("orders.yaml", whole);
        village.passSeconds(2);

        assertThat(village.commits).hasSize(1);
        assertThat(village.state().namespace(ORDERS).toMap()).hasSize(4);
        assertThat(node.problems).isEmpty();
    }

    @Test
    void shouldChangeNothingForAFileThatIsMalformedAndSaySoOnce() throws IOException {
        Village.Node node = village.directory(ImportMode.REPLACE, UnaryOperator.identity());
        node.write("orders.yaml", "timeout: 1\n");
        node.write("billing.yaml", "currency: EUR\n");
        village.passSeconds(2);

        node.write("orders.yaml", "timeout: 2\nhosts: [unclosed\n");
        node.write("billing.yaml", "currency: USD\n");
        village.passSeconds(100);
        assertThat(village.commits).hasSize(1);
        assertThat(node.problems).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(Kind.MALFORMED);
            assertThat(problem.message()).contains("orders.yaml:");
        });
        assertThat(node.filePublisher.status().problem()).contains(node.problems.get(0));
        node.write("orders.yaml", "timeout: 2\nhosts: [closed]\n");
        village.passSeconds(2);

        assertThat(village.commits).hasSize(2);
        assertThat(village.value("prod/acme/billing", "currency")).isEqualTo("USD");
        assertThat(node.filePublisher.status().problem()).isEmpty();
    }

    @Test
    void shouldSeeAFileThatIsRenamedIntoItsPlaceThoughSizeAndTimeAreTheSame() throws IOException {
        Village.Node node = village.file(ImportMode.REPLACE, UnaryOperator.identity());
        FileTime time = FileTime.fromMillis(1_700_000_000_000L);
        node.write("orders.properties", "a=1\n");
        Files.setLastModifiedTime(node.directory.resolve("orders.properties"), time);
        village.passSeconds(2);

        Path other = Files.writeString(node.directory.resolve(".orders.properties.swp"), "a=2\n");
        Files.setLastModifiedTime(other, time);
        boolean hasFileKeys =
                Files.readAttributes(other, BasicFileAttributes.class).fileKey() != null;
        Files.move(other, node.directory.resolve("orders.properties"), StandardCopyOption.REPLACE_EXISTING);
        village.passSeconds(hasFileKeys ? 2 : 62); // Windows has none, so only the periodic read finds the change

        assertThat(village.value(ORDERS, "a")).isEqualTo("2");
    }

    @Test
    void shouldSeeInTimeWhatNoStampShows() throws IOException {
        Village.Node node = village.file(ImportMode.REPLACE, UnaryOperator.identity());
        Path file = node.directory.resolve("orders.properties");
        FileTime time = FileTime.fromMillis(1_700_000_000_000L);
        node.write("orders.properties", "a=1\n");
        Files.setLastModifiedTime(file, time);
        village.passSeconds(2);

        node.write("orders.properties", "a=2\n");
        Files.setLastModifiedTime(file, time);
        village.passSeconds(62);

        assertThat(village.value(ORDERS, "a")).isEqualTo("2");
    }

    /** As Kubernetes does: each file is a link to ..data/file, and ..data is a link that is swapped. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void shouldPublishASwapOfLinksAsOneCommit() throws IOException {
        Village.Node node = village.directory(ImportMode.REPLACE, UnaryOperator.identity());
        Path first = volume(node.directory, "..2026_01", "1");
        Path data = node.directory.resolve("..data");
        try {
            Files.createSymbolicLink(data, first.getFileName());
        } catch (IOException | UnsupportedOperationException e) {
            assumeTrue(false, "this file system makes no symbolic links, so a swap of them is NOT tested: " + e);
        }
        for (String name : List.of("orders.yaml", "billing.json")) {
            Files.createSymbolicLink(node.directory.resolve(name), Path.of("..data", name));
        }
        village.passSeconds(2);
        assertThat(village.commits).hasSize(1);

        volume(node.directory, "..2026_02", "2");
        Path swapped = Files.createSymbolicLink(node.directory.resolve("..data_tmp"), Path.of("..2026_02"));
        Files.move(swapped, data, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        for (String name : List.of("orders.yaml", "billing.json")) {
            Files.delete(first.resolve(name));
        }
        Files.delete(first);
        village.passSeconds(2);

        assertThat(village.commits).hasSize(2);
        assertThat(village.value(ORDERS, "n")).isEqualTo("2");
        assertThat(village.value("prod/acme/billing", "n")).isEqualTo("2");
        assertThat(node.filePublisher.status().files()).containsOnlyKeys("orders.yaml", "billing.json");
        assertThat(node.problems).isEmpty();
    }

    private static Path volume(Path directory, String name, String value) throws IOException {
        Path volume = Files.createDirectory(directory.resolve(name));
        Files.writeString(volume.resolve("orders.yaml"), "n: " + value + "\n");
        Files.writeString(volume.resolve("billing.json"), "{\"n\": \"" + value + "\"}");
        return volume;
    }

    @Test
    void shouldPublishADirectoryAsOneCommitAndTouchOnlyWhatChanged() throws IOException {
        Village.Node node = village.directory(ImportMode.REPLACE, UnaryOperator.identity());
        node.write("orders.yaml", "n: 1\n");
        node.write("billing.json", "{\"n\": 1}");
        node.write("stock.properties", "n=1\n");
        node.write("README.md", "# no configuration\n");
        node.write(".draft.yaml", "n: 1\n");
        village.passSeconds(2);
        village.put("prod/acme/stock", "n", "by hand");

        node.write("orders.yaml", "n: 2\n");
        node.write("billing.json", "{\"n\": 2}");
        village.passSeconds(2);

        assertThat(village.commits).hasSize(3);
        Commit last = village.commits.get(2);
        assertThat(last.changes().stream().map(Change::namespace).distinct())
                .containsExactlyInAnyOrder(ORDERS, "prod/acme/billing", SystemNamespaces.source("prod/acme"));
        assertThat(last.cause().reason()).contains("billing.json sha256=").contains(", orders.yaml sha256=");
        assertThat(village.value("prod/acme/stock", "n")).isEqualTo("by hand");
        assertThat(node.filePublisher.status().files())
                .containsOnlyKeys("orders.yaml", "billing.json", "stock.properties");
    }

    @Test
    void shouldLeaveWhatAFileHeldThatIsGone() throws IOException {
        Village.Node node = village.directory(ImportMode.REPLACE, UnaryOperator.identity());
        node.write("orders.yaml", "n: 1\n");
        node.write("billing.yaml", "n: 1\n");
        village.passSeconds(2);

        Files.delete(node.directory.resolve("orders.yaml"));
        village.passSeconds(4);
        assertThat(village.commits).hasSize(1);
        village.passSeconds(4);

        assertThat(village.value(ORDERS, "n")).isEqualTo("1");
        assertThat(village.commits).hasSize(2);
        assertThat(village.commits.get(1).cause().reason()).isEqualTo("orders.yaml gone");

        Files.delete(node.directory.resolve("billing.yaml"));
        village.passSeconds(8);
        assertThat(village.commits).hasSize(2);
        assertThat(node.problems).extracting(SourceProblem::kind).containsExactly(Kind.EMPTY);
    }

    @Test
    void shouldEmptyTheNamespaceOfAFileThatIsGoneWhereThatIsAllowed() throws IOException {
        Village.Node node = village.directory(ImportMode.REPLACE, FileSourceOptions.Builder::allowEmpty);
        node.write("orders.yaml", "n: 1\n");
        node.write("billing.yaml", "n: 1\n");
        village.passSeconds(2);

        Files.delete(node.directory.resolve("orders.yaml"));
        village.passSeconds(8);

        assertThat(village.state().namespace(ORDERS).size()).isZero();
        assertThat(village.value("prod/acme/billing", "n")).isEqualTo("1");
    }

    /** A second node comes with a directory in which a file never was: it knows nothing of its end. */
    @Test
    void shouldEmptyNothingThatItDidNotSee() throws IOException {
        Village.Node one = village.directory(ImportMode.REPLACE, FileSourceOptions.Builder::allowEmpty);
        one.write("orders.yaml", "n: 1\n");
        one.write("billing.yaml", "n: 1\n");
        village.passSeconds(2);

        Village.Node two = village.directory(ImportMode.REPLACE, FileSourceOptions.Builder::allowEmpty);
        two.write("billing.yaml", "n: 2\n");
        village.passSeconds(10);

        assertThat(village.value("prod/acme/billing", "n")).isEqualTo("2");
        assertThat(village.value(ORDERS, "n")).isEqualTo("1");
    }

    @Test
    void shouldNotBeTakenInByAFileWithoutKeysOrADirectoryThatIsAway() throws IOException {
        Village.Node node = village.directory(ImportMode.REPLACE, UnaryOperator.identity());
        node.write("orders.properties", "n=1\n");
        village.passSeconds(2);

        node.write("orders.properties", ""); // as a full disk leaves it
        village.passSeconds(2);
        assertThat(node.problems).extracting(SourceProblem::kind).containsExactly(Kind.EMPTY);

        Files.delete(node.directory.resolve("orders.properties"));
        Files.delete(node.directory);
        village.passSeconds(20);
        assertThat(node.problems).extracting(SourceProblem::kind).containsExactly(Kind.EMPTY, Kind.UNREADABLE);

        Files.createDirectory(node.directory);
        node.write("orders.properties", "n=1\n");
        village.passSeconds(2);
        assertThat(village.commits).hasSize(1);
        assertThat(node.filePublisher.status().problem()).isEmpty();
    }

    @Test
    void shouldTryAgainWithoutAQuorumAndPublishTheNewest() throws IOException {
        Village.Node node = village.file(ImportMode.REPLACE, UnaryOperator.identity());
        village.failure = new NoQuorumException("nobody", null);
        node.write("orders.properties", "n=1\n");
        village.passSeconds(10);
        node.write("orders.properties", "n=2\n");
        village.passSeconds(100);
        assertThat(node.problems).extracting(SourceProblem::kind).containsExactly(Kind.NO_QUORUM);

        village.failure = null;
        village.pass(Duration.ofNanos(FilePublisher.BACKOFF_MOST_NANOS));

        assertThat(village.commits).hasSize(1);
        assertThat(village.value(ORDERS, "n")).isEqualTo("2");
        assertThat(node.filePublisher.status().problem()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPublishARevertOfAWriteThatWasGivenUp(boolean arrivesDuringTheOutage) throws IOException {
        Village.Node node = village.file(ImportMode.REPLACE, UnaryOperator.identity());
        node.write("orders.properties", "n=good\n");
        village.passSeconds(10);
        village.failure = new IndeterminateWriteException(new RequestId(1, 1), "no answer", null);
        node.write("orders.properties", "n=mistake\n");
        village.passSeconds(10);
        node.write("orders.properties", "n=good\n");
        village.passSeconds(10);
        if (arrivesDuringTheOutage) {
            village.deliverLate();
        }

        village.failure = null;
        village.pass(Duration.ofNanos(FilePublisher.BACKOFF_MOST_NANOS));
        village.deliverLate();
        village.passSeconds(100);

        assertThat(village.value(ORDERS, "n")).isEqualTo("good");
        assertThat(village.commits).hasSize(arrivesDuringTheOutage ? 3 : 1);
        assertThat(node.filePublisher.status().problem()).isEmpty();
    }

    @Test
    void shouldPublishByItselfOnceItHasTheGrant() throws IOException {
        Village.Node node = village.file(ImportMode.REPLACE, UnaryOperator.identity());
        village.failure = new PermissionDeniedException("cert:orders", ORDERS, Right.WRITE);
        node.write("orders.properties", "n=1\n");
        village.passSeconds(100);
        assertThat(node.problems).extracting(SourceProblem::kind).containsExactly(Kind.REFUSED);

        village.failure = null;
        village.pass(Duration.ofNanos(FilePublisher.BACKOFF_MOST_NANOS));

        assertThat(village.value(ORDERS, "n")).isEqualTo("1");
    }

    @Test
    void shouldRepeatABreakingPublicationOnlyAfterTheClusterHasChanged() throws IOException {
        Village.Node node = village.file(ImportMode.REPLACE, UnaryOperator.identity());
        village.failure = new BreakingWriteException(List.of(new Finding("parent-rule", "n breaks a rule")));
        node.write("orders.properties", "n=1\n");
        village.passSeconds(5);
        village.failure = null;
        village.passSeconds(100);
        assertThat(node.problems)
                .singleElement()
                .satisfies(problem -> assertThat(problem.message())
                        .contains("n breaks a rule [parent-rule]", "force(\"parent-rule\")"));
        assertThat(village.value(ORDERS, "n")).isEqualTo("null");

        village.put("prod", "other", "1");
        village.passSeconds(2);

        assertThat(village.value(ORDERS, "n")).isEqualTo("1");
    }

    @Test
    void shouldReportWhatTheClusterRefusesAndGoOnWithTheNextContent() throws IOException {
        Village.Node node = village.file(ImportMode.REPLACE, UnaryOperator.identity());
        node.write("orders.properties", "large=" + "x".repeat(1 << 21) + "\n");
        village.passSeconds(10);
        assertThat(node.problems).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(Kind.REFUSED);
            assertThat(problem.message()).contains("VALUE_BYTES");
        });

        node.write("orders.properties", "small=x\n");
        village.passSeconds(2);
        assertThat(village.value(ORDERS, "small")).isEqualTo("x");
    }

    @Test
    void shouldLeaveWhatSomebodyChangedByHandUntilItIsForced() throws IOException {
        Village.Node node = village.file(ImportMode.REPLACE, UnaryOperator.identity());
        node.write("orders.properties", "n=1\n");
        village.passSeconds(2);
        village.put(ORDERS, "n", "by hand");
        village.passSeconds(200);
        assertThat(village.value(ORDERS, "n")).isEqualTo("by hand");

        node.filePublisher.force();
        village.passSeconds(1);

        assertThat(village.value(ORDERS, "n")).isEqualTo("1");
        assertThat(node.filePublisher.isAsked()).isFalse();
    }

    @Test
    void shouldSayWhatIsWrongWithFilesForOneNamespaceOrTooLargeOrTooMany() throws IOException {
        Village.Node node = village.directory(
                ImportMode.REPLACE,
                options -> options.limits(dev.confab.format.FormatLimits.builder()
                        .fileBytesMax(100)
                        .build()));
        node.write("orders.yaml", "n: 1\n");
        node.write("orders.json", "{}");
        village.passSeconds(2);
        assertThat(node.problems)
                .singleElement()
                .extracting(SourceProblem::message)
                .asString()
                .contains("each namespace must come from one file");

        node.write("orders.json", " ".repeat(101));
        village.passSeconds(2);
        assertThat(node.problems.get(1).message()).contains("at most 100 bytes (fileBytesMax), has 101");

        Files.delete(node.directory.resolve("orders.json"));
        for (int i = 0; i < WatchedFiles.FILES_MAX; i++) {
            node.write("f" + i + ".yaml", "n: 1\n");
        }
        village.passSeconds(2);
        assertThat(node.problems.get(2).message()).contains("at most 1000 configuration files");
        Files.delete(node.directory.resolve("f0.yaml"));
        village.passSeconds(8);
        assertThat(village.commits).hasSize(1);
        assertThat(village.commits.get(0).cause().reason()).contains(" and 997 more");
    }

    @Test
    void shouldLiveWithCodeOfTheApplicationThatFails() throws IOException {
        AtomicReference<String> calls = new AtomicReference<>("");
        Village.Node node = village.directory(
                ImportMode.REPLACE,
                options -> options.gitRevision(() -> {
                            throw new IllegalStateException("no repository");
                        })
                        .onProblem(problem -> {
                            calls.updateAndGet(all -> all + problem.kind());
                            throw new IllegalStateException("a listener's own");
                        })
                        .namespaces(file -> file.startsWith("bad") ? ".confab/labels" : ORDERS));
        node.write("orders.yaml", "n: 1\n");
        village.passSeconds(2);
        assertThat(village.value(ORDERS, "n")).isEqualTo("1");
        assertThat(calls.get()).isEqualTo("CALLBACK");

        node.write("bad.yaml", "n: 1\n");
        village.passSeconds(2);
        assertThat(calls.get()).isEqualTo("CALLBACKCALLBACK");
        assertThat(village.commits).hasSize(1);
    }

    @Test
    void shouldPublishNothingBeforeItsNodeIsReadyNorAfterItsEnd() throws IOException {
        Village.Node node = village.file(ImportMode.REPLACE, UnaryOperator.identity());
        node.isReady = false;
        node.write("orders.properties", "n=1\n");
        village.passSeconds(5);
        assertThat(village.commits).isEmpty();
        node.isReady = true;
        village.passSeconds(1);
        assertThat(village.commits).hasSize(1);

        node.write("orders.properties", "n=2\n");
        node.filePublisher.close();
        village.passSeconds(5);
        assertThat(village.commits).hasSize(1);
    }

    @Test
    void shouldRefuseOptionsThatMeanNothing() {
        assertThatThrownBy(() -> FileSourceOptions.file(Path.of("orders.txt"), ORDERS, ImportMode.MERGE))
                .hasMessageContaining("must end with .properties");
        assertThatThrownBy(() -> FileSourceOptions.directory(home, ".confab/labels", ImportMode.MERGE))
                .hasMessageContaining("must not begin with .confab/");
        assertThatThrownBy(() -> FileSourceOptions.directory(home, "a", ImportMode.MERGE)
                        .allowEmpty()
                        .build())
                .hasMessageContaining("must stand with REPLACE");
        assertThatThrownBy(() ->
                        FileSourceOptions.directory(home, "a", ImportMode.MERGE).debounce(Duration.ZERO))
                .hasMessageContaining("debounce must be PT0.01S to PT24H");
    }
}
