package dev.confab.internal.raft.storage;

import io.atomix.storage.buffer.AbstractBuffer;
import io.atomix.storage.buffer.Buffer;

/** A buffer of the engine over {@link PagedBytes}. Several may read the same bytes, each on its own thread. */
final class PagedBuffer extends AbstractBuffer {

    private final PagedBytes pages;

    private PagedBuffer(PagedBytes pages, int length, int lengthMax) {
        super(pages, 0, length, lengthMax, null);
        this.pages = pages;
    }

    /** An empty one that grows. */
    static PagedBuffer create() {
        return new PagedBuffer(new PagedBytes(), PagedBytes.PAGE_BYTES, Integer.MAX_VALUE);
    }

    /** Returns a buffer that reads so many of those bytes. */
    static PagedBuffer of(PagedBytes pages, int length) {
        return new PagedBuffer(pages, length, length);
    }

    PagedBytes pages() {
        return pages;
    }

    @Override
    public Buffer duplicate() {
        return new PagedBuffer(pages, capacity(), maxCapacity());
    }

    @Override
    protected void compact(int from, int to, int length) {
        throw new UnsupportedOperationException("a snapshot is written from the front to the end");
    }
}
