package dev.confab.faulttest.backup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Draws a fault for each request to a bucket. Uploads with a history may fail without end, and the first one always hangs. The other
 * requests lose about 12 s in all, so that the store can take the values within 20 s. Thread-safe.
 */
final class RequestFaults {
    /** How long a stall lasts, and about how long the values take on a slow link. */
    static final Duration DELAY = Duration.ofMillis(250);

    private static final int VALUES_BYTES_MAX = 1 << 20;
    private static final int BRIEF_FAULTS_MAX = 6;
    private static final List<Fault> HANGING = List.of(Fault.SILENT, Fault.SLOW, Fault.SILENT_AND_LATE);

    private final Random random;
    private final List<String> trace = new ArrayList<>();
    private final Map<String, Fault> previous = new HashMap<>();
    private boolean hasUploadBegun;
    private int silencesLeft;
    private int briefFaultsLeft;

    enum Fault {
        NONE,
        STALL,
        /** The body is read at 1 MB/s, which all slow requests share. */
        SLOW,
        /** The connection is reset in the middle of the body. */
        RESET,
        /** The store carries the request out, and the connection is reset. */
        LOST_ANSWER,
        /** The connection is reset, and the store gets the upload later. */
        RESET_AND_LATE,
        /** From the middle of the body on, nothing is read or answered. */
        SILENT,
        /** Nothing is answered, and the store gets the upload later. */
        SILENT_AND_LATE;

        boolean isSilent() {
            return this == SILENT || this == SILENT_AND_LATE;
        }
    }

    RequestFaults(long seed) {
        random = new Random(new Random(seed).nextLong()); // adjacent seeds begin with similar numbers
    }

    /** Lets small requests fail too. At a start they do not, because a failed claim costs 30 s. */
    synchronized void extendToAllRequests() {
        silencesLeft = 1;
        briefFaultsLeft = BRIEF_FAULTS_MAX;
    }

    synchronized boolean hasUploadBegun() {
        return hasUploadBegun;
    }

    synchronized Fault draw(String request, long bytes) {
        Fault fault = bytes > VALUES_BYTES_MAX ? forHistory() : forSmall(request);
        previous.put(request, fault);
        if (hasUploadBegun) {
            trace.add(fault + " " + request + ", " + bytes + " bytes");
        }
        return fault;
    }

    private Fault forHistory() {
        List<Fault> choices = hasUploadBegun ? List.of(Fault.values()) : HANGING;
        hasUploadBegun = true;
        return oneOf(choices);
    }

    /** A retry succeeds, so that the SDK's growing, random back-off does not decide the test. */
    private Fault forSmall(String request) {
        if (briefFaultsLeft == 0 || previous.getOrDefault(request, Fault.NONE) != Fault.NONE) {
            return Fault.NONE;
        }
        Fault fault = oneOf(Stream.of(Fault.values())
                .filter(each -> silencesLeft > 0 || !each.isSilent())
                .toList());
        if (fault.isSilent()) {
            silencesLeft--;
        } else if (fault != Fault.NONE) {
            briefFaultsLeft--;
        }
        return fault;
    }

    private Fault oneOf(List<Fault> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public synchronized String toString() {
        return String.join("\n", trace);
    }
}
