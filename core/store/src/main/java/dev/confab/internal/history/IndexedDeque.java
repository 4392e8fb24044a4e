package dev.confab.internal.history;

import java.util.Arrays;
import java.util.Objects;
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
        if (head + size == elements.length) {
            makeRoom();
        }
        elements[head + size++] = element;
    }

    void addFirst(T element) {
        if (head == 0) {
            makeRoomInFront();
        }
        elements[--head] = element;
        size++;
    }

    @SuppressWarnings("unchecked") // nothing else is put in
    T get(int index) {
        return (T) elements[head + Objects.checkIndex(index, size)];
    }

    T removeFirst() {
        T first = get(0);
        elements[head++] = null;
        size--;
        return first;
    }

    /** Leaves room for half as many again, so each element is moved twice on average. */
    private void makeRoom() {
        elements = Arrays.copyOfRange(elements, head, head + size + size / 2 + INITIAL);
        head = 0;
    }

    private void makeRoomInFront() {
        int room = size + INITIAL;
        @Nullable Object[] longer = new Object[room + elements.length];
        System.arraycopy(elements, 0, longer, room, size);
        elements = longer;
        head = room;
    }
}
