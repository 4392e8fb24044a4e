package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.history.HistoryOptions;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.codec.StateCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {

    private static final String ORDERS = "prod/orders";
    private static final int FORMAT_OFFSET = 8;
    private static final int HASH_BYTES = 32;

    @TempDir
    Path directory;

    private Path file;
    private Shop shop;

    @BeforeEach
    void write() {
        file = directory.resolve("backup");
        shop = new Shop(null, HistoryOptions.DEFAULT);
        shop.put(ORDERS, "a", "1");
        shop.put(ORDERS, "a", "2");
        shop.put("other", "b", "3");
        shop.put(SystemNamespaces.labels(ORDERS), "first", "2");
        BackupFile.write(file, shop.history().backup());
    }

    @Test
    void shouldReadWhatItWrote() {
        Backup read = BackupFile.read(file);

        assertThat(StateCodec.encode(read.state())).isEqualTo(StateCodec.encode(shop.stateAt(shop.revision())));
        assertThat(read.oldest()).isEqualTo(1); // the founding, which changed no namespace
        assertThat(read.state().revision() - read.oldest()).isEqualTo(4);
        assertThat(read.labelled()).map(LabelSnapshot::decode).hasSize(1).allSatisfy(copy -> {
            assertThat(copy.place()).isEqualTo(new LabelSnapshot.Place(ORDERS, 2));
            assertThat(copy.namespace().toMap()).isEqualTo(Map.of("a", "1"));
        });
    }

    @Test
    void shouldRefuseAFileThatWasCutAnywhere() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertRefused("cut at " + length);
        }
        Files.write(file, Arrays.copyOf(whole, whole.length + 1));
        assertRefused("one byte more");
    }

    @Test
    void shouldRefuseAFileWithAFlippedBitAnywhere() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int at = 0; at < whole.length; at++) {
            byte[] flipped = whole.clone();
            flipped[at] ^= (byte) (1 << at % 8);
            Files.write(file, flipped);
            assertRefused("a bit flipped in byte " + at);
        }
    }

    @Test
    void shouldSayThatANewerFormatNeedsANewerVersion() throws Exception {
        // given
        byte[] newer = Files.readAllBytes(file);
        ByteBuffer.wrap(newer).putInt(FORMAT_OFFSET, 3);
        seal(newer);

        // when // then
        Files.write(file, newer);
        assertThatThrownBy(() -> BackupFile.read(file))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("has format 3 and this version of Confab reads formats up to 2");
    }

    /** Release 0.1.0 reads the first format alone, and would lead by its own rules from there. */
    @Test
    void shouldHaveAnotherFormatOnceTheRulesWereUpgraded() throws IOException {
        Client client = Client.founded();
        client.machine.apply(new BatchItem.Whole(client.request(new Command.UpgradeRules(2))), Client.NOON);
        State state = client.machine.state();

        BackupFile.write(file, Backup.of(state));

        assertThat(ByteBuffer.wrap(Files.readAllBytes(file)).getInt(FORMAT_OFFSET))
                .isEqualTo(2);
        assertThat(BackupFile.read(file).state().head()).isEqualTo(state.head());
    }

    /** As if a restore was cut off, and another backup is taken then: the node would follow the commits of the first one. */
    @Test
    void shouldTakeThePlaceOfTheHistoryThatIsThere() throws IOException {
        Path history = directory.resolve("history");
        shop.history().backup().writeHistory(history, Shop.NODE, HistoryOptions.DEFAULT);
        State earlier = shop.stateAt(3);

        Backup.of(earlier).writeHistory(history, Shop.NODE, HistoryOptions.DEFAULT);

        assertThat(History.follow(earlier, history, Shop.NODE).head()).isEqualTo(earlier.head());
    }

    /** Whole files whose parts do not belong together: each checksum fits, and what it says does not. */
    @Test
    void shouldRefuseAHistoryThatDoesNotLeadToTheState() {
        Backup backup = shop.history().backup();
        List<byte[]> records = backup.records();
        Shop another = new Shop(null, HistoryOptions.DEFAULT);
        another.put(ORDERS, "a", "7");
        another.put(ORDERS, "a", "8");
        another.put(ORDERS, "a", "9");
        another.put(ORDERS, "a", "10");

        assertUnchained(backup, records.subList(0, 3));
        assertUnchained(backup, records.subList(1, 4));
        assertUnchained(backup, another.history().backup().records());
    }

    private static void assertUnchained(Backup backup, List<byte[]> records) {
        assertThatThrownBy(() -> new Backup(
                        backup.state(), backup.base(), backup.baseMillis(), records, List.of(), List.of(), () -> {}))
                .isInstanceOf(MalformedException.class);
    }

    private void assertRefused(String how) {
        assertThatThrownBy(() -> BackupFile.read(file))
                .as(how)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("nothing was restored");
    }

    private static void seal(byte[] file) throws Exception {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        digest.update(file, 0, file.length - HASH_BYTES);
        System.arraycopy(digest.digest(), 0, file, file.length - HASH_BYTES, HASH_BYTES);
    }
}
