package dev.confab.internal.history;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A queue with an index: added to at both ends, taken from at the front. Not thread-safe. */
final class IndexedDeque<T> {

    private static final int INITIAL = 4;

    private @Nullable Object[] elements = new Object[INITIAL];
    private int head;
    private int size;

    int size() {
        return size;
    }

    void add(T element) {
        makeRoom();
        elements[slot(size)] = element;
        size++;
    }

    void addFirst(T element) {
        makeRoom();
        head = slot(-1);
        elements[head] = element;
        size++;
    }

    @SuppressWarnings("unchecked") // nothing else is put in
    T get(int index) {
        if (index < 0 || index >= size) {
            throw new IndexOutOfBoundsException("index " + index + " of " + size);
        }
        return (T) elements[slot(index)];
    }

    T removeFirst() {
        T first = get(0);
        elements[head] = null;
        head = slot(1);
        size--;
        return first;
    }

    private int slot(int index) {
        return Math.floorMod(head + index, elements.length);
    }

    /** The array is a ring, so elements are moved only when it is full. */
    private void makeRoom() {
        if (size == elements.length) {
            @Nullable Object[] wider = Arrays.copyOfRange(elements, head, head + size + size / 2);
            System.arraycopy(elements, 0, wider, size - head, head);
            elements = wider;
            head = 0;
        }
    }
}
