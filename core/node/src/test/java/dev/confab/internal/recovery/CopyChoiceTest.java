package dev.confab.internal.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.history.HistoryOptions;
import dev.confab.internal.backup.BackupCatalog;
import dev.confab.internal.backup.BackupLocation;
import dev.confab.internal.gossip.membership.NodeMetadata;
import dev.confab.internal.history.Backup;
import dev.confab.internal.history.BackupFile;
import dev.confab.internal.local.EpochCounter;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.TransportSecurity;
import dev.confab.internal.node.CopySurvey;
import dev.confab.internal.node.CopySurvey.PeerCopy;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Limits;
import dev.confab.internal.state.PersistentMap;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.StateMachine;
import dev.confab.runtime.UntrustedCopies;
import dev.confab.runtime.UntrustedCopyException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class CopyChoiceTest {

    private static final UUID CLUSTER = new UUID(1, 1);
    private static final UUID OTHER_CLUSTER = new UUID(2, 2);
    private static final Head OWN = head(1, 5);

    @TempDir
    Path home;

    @Test
    void shouldKeepTheNewestTrustedCopyAndNeverDropANewerOneUnasked() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            // given
            Path backups = Files.createDirectory(home.resolve("round-" + round));
            PeerCopy acme = follower("acme", head(random));
            PeerCopy globex = follower("globex", head(random));
            boolean isTrusting = random.nextBoolean();
            Head newest = isTrusting ? newer(OWN, acme.head()) : OWN;
            Head highest = newer(acme.head(), globex.head());
            for (int generation = random.nextInt(4); generation > 0; generation--) {
                Head head = head(random);
                boolean isOurs = random.nextBoolean();
                store(backups, generation, copy(isOurs ? CLUSTER : OTHER_CLUSTER, head));
                newest = isOurs ? newer(newest, head) : newest;
                highest = newer(highest, head);
            }
            UntrustedCopies careful = isTrusting ? UntrustedCopies.trust("acme") : UntrustedCopies.refuse();
            boolean losesRevisions = newest.isBehind(newer(acme.head(), globex.head()));

            // when
            ChosenCopy chosen =
                    choice(backups, acme, globex).choose(losesRevisions ? careful.discardOthers() : careful);

            // then
            assertThat(chosen.head()).as("round " + round).isEqualTo(newest);
            assertThat(chosen.highestEpoch())
                    .as("round " + round)
                    .isEqualTo(highest.epoch().counter());
            if (losesRevisions) {
                assertThat(chosen.describe()).contains("are discarded");
                assertThatThrownBy(() -> choice(backups, acme, globex).choose(careful))
                        .isInstanceOf(UntrustedCopyException.class);
            }
        }
    }

    @Test
    void shouldRefuseABackupThatContinuedFromLessThanTheLivingCopy() throws IOException {
        StateMachine onCopy = new StateMachine();
        Command first = new Command.Recover(copy(CLUSTER, head(1, 3)).state(), new Epoch(2, 2), true);
        onCopy.apply(new BatchItem.Whole(Client.founded().request(first)), Client.NOON);
        store(home, 2, Backup.of(onCopy.state()));

        assertThatThrownBy(() -> choice(home).choose(UntrustedCopies.discard())).hasMessageContaining("two timelines");
    }

    @Test
    void shouldNameMembersThatReportedNoHead() {
        assertThat(choice(home).choose(UntrustedCopies.refuse()).describe()).contains("members paused did not say");
    }

    @Test
    void shouldCountTheEpochOfAHeartbeatWithoutABackup() throws IOException {
        Files.writeString(
                home.resolve("shop.g000003.heartbeat"),
                "format=1\ncluster-id=" + CLUSTER + "\nepoch=7\nepoch-id=1\nrevision=9\nnonce=1\n");

        assertThat(choice(home).choose(UntrustedCopies.refuse()).highestEpoch()).isEqualTo(7);
    }

    @Test
    void shouldLimitTheEpochThatADiscardedCopyClaims() {
        long limit = EpochCounter.clockAt(Instant.now()) + CopyChoice.EPOCH_LEAD_MAX;
        CopyChoice choice = choice(null, follower("a", head(limit + 3_600, 1)), follower("b", head(limit, 1)));

        assertThat(choice.choose(UntrustedCopies.discard()).highestEpoch()).isEqualTo(limit);
    }

    @Test
    void shouldRefuseUntilADamagedNewestBackupIsMovedAway() throws IOException {
        store(home, 1, copy(CLUSTER, head(2, 6)));
        Path damaged = Files.writeString(store(home, 1, copy(CLUSTER, head(2, 7))), "damaged");

        assertThatThrownBy(() -> choice(home).choose(UntrustedCopies.discard()))
                .hasMessageContainingAll(damaged.toString(), "move it away");
        assertThat(new BackupCatalog(new BackupLocation.Directory(home), "shop", new Random(1)).highestEpoch())
                .as("for a restore")
                .isEqualTo(2);
        Files.delete(damaged);
        assertThat(choice(home).choose(UntrustedCopies.refuse()).head()).isEqualTo(head(2, 6));
    }

    @Test
    void shouldRefuseWithoutTheBackupsOfTheVotersUntilADirectoryIsNamed() {
        Path missing = home.resolve("missing");
        PeerCopy pod = new PeerCopy(PeerId.of("pod"), "config", true, OWN, missing.toString());

        assertThatThrownBy(() -> choice(null, pod).choose(UntrustedCopies.discard()))
                .hasMessageContainingAll(missing.toString(), "--backups");
        assertThatThrownBy(() -> choice(missing, pod).choose(UntrustedCopies.discard()))
                .hasMessageContaining("mount or create it");
        assertThat(choice(home, pod).choose(UntrustedCopies.refuse()).describe())
                .contains("has no backup of this cluster");
    }

    @Test
    void shouldIgnoreTheDirectoryThatAFollowerNames() throws IOException {
        store(home, 1, copy(CLUSTER, head(1, 9)));
        PeerCopy follower = new PeerCopy(PeerId.of("app"), "acme", false, OWN, home.toString());

        assertThat(choice(null, follower).choose(UntrustedCopies.refuse()).head())
                .isEqualTo(OWN);
    }

    @Test
    void shouldNameTheCertificatesIfANodeNameIsTrusted() {
        assertThatThrownBy(() -> choice(null, follower("acme", head(1, 9)))
                        .choose(UntrustedCopies.trust("acme-1").discardOthers()))
                .hasMessageContaining("acme-1 (certificate acme,");
    }

    @Test
    void shouldGiveUpTheBackupsAndCopiesOfARefusedEpochAndBeginAboveIt() throws IOException {
        store(home, 1, copy(CLUSTER, head(7, 9)));
        PeerCopy peer = new PeerCopy(PeerId.of("pod"), "config", true, head(6, 9), "");

        ChosenCopy chosen = choice(8, home, peer).choose(UntrustedCopies.refuse());

        assertThat(chosen.head()).isEqualTo(OWN);
        assertThat(chosen.highestEpoch()).isEqualTo(8);
    }

    private static CopyChoice choice(@Nullable Path backups, PeerCopy... peers) {
        return choice(0, backups, peers);
    }

    private static CopyChoice choice(long rival, @Nullable Path backups, PeerCopy... peers) {
        Duration any = Duration.ofSeconds(1);
        NodeOptions options = new NodeOptions(
                "shop",
                PeerId.of("self"),
                null,
                null,
                List.of(),
                null,
                new TransportSecurity(null, null, true),
                false,
                any,
                any,
                Limits.DEFAULT,
                NodeMetadata.NONE,
                null,
                0,
                any,
                null,
                any,
                HistoryOptions.DEFAULT,
                /* isHistoryOnDemand= */ false,
                List.of(),
                Keyring.EMPTY,
                0,
                backups == null ? null : new BackupLocation.Directory(backups),
                any,
                true,
                /* areBackupsOff= */ false);
        return new CopyChoice(
                options,
                copy(CLUSTER, OWN),
                rival,
                new CopySurvey.Result(List.of(peers), List.of(PeerId.of("paused"))),
                peer -> copy(CLUSTER, peer.head()));
    }

    private static Path store(Path directory, int generation, Backup backup) throws IOException {
        Path file = directory.resolve(
                "shop.g" + generation + ".r" + backup.state().revision() + ".20260301T120000Z.backup");
        try (OutputStream out = Files.newOutputStream(file)) {
            BackupFile.write(backup, out);
        }
        return file;
    }

    private static Backup copy(UUID cluster, Head head) {
        return Backup.of(new State(
                head,
                Instant.EPOCH,
                new ClusterSettings(cluster, Rules.GRANTS, Limits.DEFAULT),
                PersistentMap.empty(),
                0));
    }

    private static PeerCopy follower(String certificate, Head head) {
        return new PeerCopy(PeerId.of(certificate + "-1"), certificate, false, head, "");
    }

    private static Head newer(Head one, Head other) {
        return one.isBehind(other) ? other : one;
    }

    private static Head head(Random random) {
        return head(1L + random.nextInt(3), 1L + random.nextInt(9));
    }

    private static Head head(long epoch, long revision) {
        return new Head(new Epoch(epoch, 1), revision, Head.EMPTY.chain());
    }
}
