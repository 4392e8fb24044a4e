package dev.confab.internal.history;

import java.nio.file.Path;

/** Where the bytes of a {@link CommitRecord} commit lie. */
sealed interface RecordLocation {

    /** That of a commit which never came here. */
    RecordLocation NONE = new Gone(0);

    int length();

    /** In memory. Immutable by agreement. */
    record Kept(byte[] bytes) implements RecordLocation {
        @Override
        public int length() {
            return bytes.length;
        }
    }

    /** On disk, behind its checksum, which lies just before the offset. Immutable. */
    record Filed(Path file, int offset, int length) implements RecordLocation {}

    /** Nobody needs it any more. Immutable. */
    record Gone(int length) implements RecordLocation {}
}
