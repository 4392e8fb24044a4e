package dev.confab.internal.journal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The checksum of everything that lies on disk: CRC32C. Finds what broke by chance, not what somebody forged. */
public final class Checksum {

    private Checksum() {}

    /** Of all the bytes. */
    public static int of(byte[] bytes) {
        return of(ByteBuffer.wrap(bytes));
    }

    /** Of what remains of the buffer, which is consumed. */
    public static int of(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /** Of all but the first four bytes, which are to hold the result. Leaves the buffer as it is. */
    static int afterOwn(ByteBuffer bytes) {
        return of(bytes.slice(Integer.BYTES, bytes.limit() - Integer.BYTES));
    }

    /** Returns the body, followed by its checksum. */
    public static byte[] append(byte[] body) {
        byte[] bytes = Arrays.copyOf(body, body.length + Integer.BYTES);
        return ByteBuffer.wrap(bytes).putInt(body.length, of(body)).array();
    }

    /** Returns the body that was given to {@link #append}; null if the checksum does not fit. */
    public static byte @Nullable [] strip(byte[] bytes) {
        byte[] body = Arrays.copyOf(bytes, Math.max(0, bytes.length - Integer.BYTES));
        return bytes.length >= Integer.BYTES && ByteBuffer.wrap(bytes).getInt(body.length) == of(body) ? body : null;
    }
}
