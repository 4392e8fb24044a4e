package dev.confab;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.access.Right;
import dev.confab.fixtures.FreePorts;
import dev.confab.runtime.NewerBackups;
import dev.confab.runtime.Recovered;
import dev.confab.runtime.RecoveryNotForcedException;
import dev.confab.runtime.Restored;
import dev.confab.runtime.UntrustedCopies;
import dev.confab.runtime.UntrustedCopyException;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** A recovery keeps the newest of all copies and backups, or refuses. The only voter returns with an old copy of its disk. */
@Tag("slow")
final class RecoverNewestTest {

    private static final Recovery LOOK = Recovery.look().survey(Duration.ofSeconds(1));
    private static final String FOLLOWER = "globex.example";

    @TempDir
    Path home;

    private final List<Confab> nodes = new ArrayList<>();
    private final List<String> addresses = FreePorts.addresses(2);

    @AfterEach
    void close() {
        nodes.forEach(Confab::close);
    }

    @Test
    @Execution(CONCURRENT)
    void shouldTakeTheCopyOfAFollowerOnlyIfItsCertificateIsTrusted() throws IOException {
        // given
        Confab voter = startAfterSavingItsDisk(voter());
        Confab follower = start(follower());
        voter.access().revoke("cert:acme", "prod").join();
        long revoked = voter.head().revision();
        voter.sealing("vault").to(TestSealKey.generate().publicKey()).join();
        voter.access().enforce().join();
        voter.map("app").put("key", "new", Duration.ofHours(1)).join();
        follower.sync().join();
        voter.close();
        ConfabOptions old = oldDisk().build();

        // when it is only previewed, then nothing of the copy stays
        assertThatThrownBy(() -> Confab.recover(old, LOOK, UntrustedCopies.trust(FOLLOWER)))
                .isInstanceOf(RecoveryNotForcedException.class)
                .hasMessageContainingAll(
                        "\"cert:acme\" on prod: WRITE -> none", "mode: OFF -> ENFORCING", "sealed vault: none -> ");
        assertThatThrownBy(() -> Confab.recover(old, LOOK.force()))
                .isInstanceOfSatisfying(
                        UntrustedCopyException.class,
                        e -> assertThat(e.certificates()).isEqualTo(Map.of("app", FOLLOWER)));

        // when
        Recovered recovered = Confab.recover(old, LOOK.force(), UntrustedCopies.trust(FOLLOWER));

        // then
        assertThat(recovered.kept()).isEqualTo(follower.head());
        assertThat(recovered.describe()).contains("permissions are ENFORCING", "as of " + recovered.asOf());
        Confab again = start(oldDisk());
        again.map("app").put("next", "1").join();
        assertThat(again.access().grants()).isEmpty();
        assertThat(again.pending()).hasSize(1);
        assertThat(again.at(revoked).map("app").get("key")).contains("old");
        await().atMost(PATIENCE).until(() -> follower.map("app").get("next").isPresent());
    }

    @Test
    @Execution(CONCURRENT)
    void shouldTakeANewerBackupAndLetARestoreOutrankIt() throws IOException {
        // given
        Path backups = Files.createDirectory(home.resolve("backups"));
        Confab voter = startAfterSavingItsDisk(voter().backups(backups));
        long early = voter.backup(backups.resolve("early"));
        voter.map("app").put("key", "new").join();
        voter.close();

        // when
        Recovered recovered = Confab.recover(
                oldDisk().backups(backups).build(), LOOK.survey(Duration.ZERO).force());
        Confab again = start(oldDisk().backups(backups));
        again.map("app").put("next", "1").join();

        // then
        assertThat(recovered.describe()).contains("the source is backup " + backups);
        assertThat(again.map("app").get("key")).contains("new");
        assertThat(again.at(early).map("app").get("key")).contains("old");

        // when
        again.close();
        ConfabOptions unnamed = voter().dataDirectory(home.resolve("a")).build();
        assertThatThrownBy(() -> Confab.restore(unnamed, backups.resolve("early")))
                .hasMessageContaining("is newer");
        Restored beside = Confab.restore(unnamed, backups.resolve("early").toString(), NewerBackups.DISCARD);
        Path moved = Files.move(backups.resolve("early"), home.resolve("early"));
        ConfabOptions.Builder fresh = voter().dataDirectory(home.resolve("b")).backups(backups);
        Restored named = Confab.restore(fresh.build(), moved.toString(), NewerBackups.DISCARD);

        // then
        assertThat(List.of(beside.epoch(), named.epoch())).allMatch(epoch -> epoch > recovered.epoch());
        assertThat(named.describe()).contains("permissions are OFF", "as of " + named.asOf());
        Confab restored = start(fresh);
        restored.map("app").put("next", "2").join();
        assertThat(restored.map("app").get("key")).contains("old");
    }

    private Confab startAfterSavingItsDisk(ConfabOptions.Builder options) throws IOException {
        try (Confab first = start(options)) {
            first.access().grant("cert:acme", "prod", Right.WRITE).join();
            first.map("app").put("key", "old").join();
        }
        Path disk = home.resolve("voter");
        try (Stream<Path> files = Files.walk(disk)) {
            for (Path file : files.toList()) {
                Files.copy(file, home.resolve("old").resolve(disk.relativize(file)));
            }
        }
        return start(options);
    }

    private ConfabOptions.Builder voter() {
        return options("voter", TestAuthority.VOTER).listen(addresses.get(0)).dataDirectory(home.resolve("voter"));
    }

    private ConfabOptions.Builder oldDisk() {
        return voter().dataDirectory(home.resolve("old")).seeds(addresses);
    }

    private ConfabOptions.Builder follower() {
        return options("app", FOLLOWER).listen(addresses.get(1)).seeds(addresses.get(0));
    }

    private static ConfabOptions.Builder options(String node, String certificate) {
        return ConfabOptions.builder()
                .node(node)
                .writeDeadline(PATIENCE)
                .tls(TestAuthority.tls(certificate).voters(TestAuthority.VOTER));
    }

    private Confab start(ConfabOptions.Builder options) {
        Confab node = Confab.start(options.build());
        nodes.add(node);
        return node.awaitReady(PATIENCE);
    }
}
