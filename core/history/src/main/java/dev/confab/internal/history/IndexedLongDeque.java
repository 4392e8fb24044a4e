package dev.confab.internal.history;

import java.util.Arrays;
import java.util.Objects;

/** As {@link IndexedDeque}, of numbers. Not thread-safe. */
final class IndexedLongDeque {

    private static final int INITIAL = 2;

    private long[] numbers = new long[INITIAL];
    private int head;
    private int size;

    int size() {
        return size;
    }

    void add(long number) {
        if (head + size == numbers.length) {
            makeRoom();
        }
        numbers[head + size++] = number;
    }

    void addFirst(long number) {
        if (head == 0) {
            makeRoomInFront();
        }
        numbers[--head] = number;
        size++;
    }

    long get(int index) {
        return numbers[head + Objects.checkIndex(index, size)];
    }

    long removeFirst() {
        long first = get(0);
        head++;
        size--;
        if (numbers.length > 2 * (size + INITIAL)) { // or each namespace would keep the room of its busiest day
            makeRoom();
        }
        return first;
    }

    /** The index of the first number above that one, if they never fall; the size if there is none. */
    int firstAbove(long number) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (numbers[head + middle] > number) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private void makeRoom() {
        numbers = Arrays.copyOfRange(numbers, head, head + size + size / 4 + INITIAL);
        head = 0;
    }

    private void makeRoomInFront() {
        int room = size / 4 + INITIAL;
        long[] longer = new long[room + size];
        System.arraycopy(numbers, 0, longer, room, size);
        numbers = longer;
        head = room;
    }
}
