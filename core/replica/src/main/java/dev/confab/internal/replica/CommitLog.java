package dev.confab.internal.replica;

/**
 * The commits on disk that lead on from a {@link DiskCopy}, so that a small change need not write the whole copy anew. Thread-safe;
 * blocks on the disk, and throws nothing.
 */
public interface CommitLog {

    /** After so many bytes the copy is written anew, however large it is: a start reads them. Where that fails twice as many are kept. */
    long BYTES_MAX = 16 << 20;

    /** What {@link #append} returns where the copy must be written. */
    long NOT_THERE = -1;

    /** There are none: each change writes the whole copy. */
    CommitLog NONE = new CommitLog() {
        @Override
        public long append(long copy, long upTo) {
            return NOT_THERE;
        }

        @Override
        public void onCopied(long revision) {}
    };

    /**
     * Brings the commits to disk up to that revision.
     *
     * @param copy the revision of the copy on disk, from which they are to lead on; -1 where there is none
     * @return how many bytes were written since the last call, or {@link #NOT_THERE} where the disk does not have all commits from the copy on
     */
    long append(long copy, long upTo);

    /** The copy on disk has that revision now: commits before it are not needed for the next start. */
    void onCopied(long revision);
}
