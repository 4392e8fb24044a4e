package dev.confab.internal.history;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.wire.MalformedException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What a file of commits has, without its records. Immutable by agreement.
 *
 * @param hasHead whether one of its records leads to the head that is looked for
 */
record SegmentScan(SegmentFile file, boolean hasHead) {

    /** @throws MalformedException if not even its header can be read, or it does not lead to the next file */
    static SegmentScan of(Path path, Head head, @Nullable SegmentScan next) throws IOException {
        boolean[] hasHead = {false};
        SegmentFile file = SegmentFile.read(
                path, (body, offset) -> hasHead[0] |= CommitRecord.head(body).equals(head));
        boolean isWhole = file.isWhole();
        if (next != null && !(isWhole && file.last() == next.file.base())) {
            throw new MalformedException(isWhole ? "the next one begins elsewhere" : "its end is not whole");
        }
        return new SegmentScan(file, hasHead[0]);
    }
}
