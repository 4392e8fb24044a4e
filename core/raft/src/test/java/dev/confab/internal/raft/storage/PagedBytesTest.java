package dev.confab.internal.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.storage.buffer.Buffer;
import io.atomix.storage.buffer.HeapBuffer;
import java.io.ByteArrayOutputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PagedBytesTest {

    /** Proves that the engine reads back what it wrote, and that it is what it would have written into an array. */
    @Test
    void shouldHoldTheSameBytesAsTheEnginesOwnBuffer() {
        // given
        PagedBuffer paged = PagedBuffer.create();
        HeapBuffer own = HeapBuffer.allocate(4_096, Integer.MAX_VALUE);

        // when
        write(paged);
        write(own);

        // then
        int length = paged.flip().remaining();
        byte[] expected = new byte[own.flip().remaining()];
        own.read(expected);
        assertThat(length).isEqualTo(expected.length).isGreaterThan(3 * PagedBytes.PAGE_BYTES);
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        paged.pages().pages(length).forEach(page -> written.write(page.array(), 0, page.remaining()));
        assertThat(written.toByteArray()).isEqualTo(expected);
        byte[] read = new byte[length];
        PagedBuffer.of(paged.pages(), length).read(read);
        assertThat(read).isEqualTo(expected);
    }

    private static void write(Buffer buffer) {
        Random random = new Random(1);
        for (int i = 0; i < 400; i++) {
            byte[] bytes = new byte[random.nextInt(1_500)];
            random.nextBytes(bytes);
            buffer.writeLong(random.nextLong()).writeString("name-" + i).writeBoolean(i % 2 == 0);
            Buffer slice = buffer.mark().writeInt(0).slice();
            slice.writeInt(bytes.length).write(bytes).writeUTF8("ä");
            int length = slice.position();
            buffer.reset().writeInt(length).skip(length);
        }
    }
}
