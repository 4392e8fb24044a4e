package dev.confab.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.model.VersionedValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class EntryChunkTest {

    private static final int KEY_BITS = 18;

    /** Each new key rebuilds its chunk on every voter. Probing past all earlier keys would take 34 billion steps here. */
    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldPlaceKeysOfOneHashCodeWithoutProbing() {
        int count = 1 << KEY_BITS;
        EntryChunk.Filling filling = new EntryChunk.Filling(count);
        for (int i = 0; i < count; i++) {
            filling.add(collidingKey(i), new VersionedValue("value", 1, i));
        }

        EntryChunk chunk = filling.build();

        for (int i : new int[] {0, count / 2, count - 1}) {
            assertThat(chunk.get(collidingKey(i))).isEqualTo(new VersionedValue("value", 1, i));
        }
    }

    /** Strings of "Aa" and "BB" of one length have one hash code. */
    private static String collidingKey(int number) {
        StringBuilder key = new StringBuilder();
        for (int bit = 0; bit < KEY_BITS; bit++) {
            key.append(((number >> bit) & 1) == 0 ? "Aa" : "BB");
        }
        return key.toString();
    }
}
