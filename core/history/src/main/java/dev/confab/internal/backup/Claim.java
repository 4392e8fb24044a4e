package dev.confab.internal.backup;

import java.io.IOException;

/**
 * One attempt to take the next generation from a heartbeat that has stopped. Of all attempts on one heartbeat at most one wins, however
 * long each pauses between two steps: either the higher one sees that the lower one has begun, or the lower one sees the higher one's file.
 * Used by one thread at a time; each step blocks on the directory.
 */
final class Claim {

    private enum Step {
        /** Creates an empty heartbeat, exclusively. */
        CREATE,
        /** Checks that no other heartbeat was written since the reading. */
        VERIFY,
        /** Writes the heartbeat. From now on others must assume that its cluster takes writes. */
        BEGIN,
        /** Checks that there is no higher claim. */
        CONFIRM,
        WON,
        LOST
    }

    private final BackupDirectory directory;
    private final HeartbeatWatch.Reading reading;
    private final Heartbeat heartbeat;
    private final long generation;
    private Step next = Step.CREATE;

    Claim(BackupDirectory directory, HeartbeatWatch.Reading reading, Heartbeat heartbeat) {
        this.directory = directory;
        this.reading = reading;
        this.heartbeat = heartbeat;
        this.generation = reading.listing().claimed() + 1;
    }

    /** Takes all steps, and returns whether it has won. */
    boolean run() throws IOException {
        while (!isWon() && !isLost()) {
            step();
        }
        return isWon();
    }

    /** Takes one step. After a failure the claim is lost. A claim that has won is confirmed again. */
    void step() throws IOException {
        Step step = next;
        next = Step.LOST;
        try {
            next = switch (step) {
                case CREATE -> directory.createHeartbeat(generation) ? Step.VERIFY : Step.LOST;
                case VERIFY ->
                    directory.latestHeartbeat(directory.list()).equals(reading.text()) ? Step.BEGIN : Step.LOST;
                case BEGIN -> {
                    directory.writeHeartbeat(generation, heartbeat);
                    yield Step.CONFIRM;
                }
                case CONFIRM, WON -> directory.list().claimed() == generation ? Step.WON : Step.LOST;
                case LOST -> Step.LOST;
            };
        } finally {
            // A failed upload may still arrive, and must not replace the heartbeat of another claim.
            boolean mayArrive = directory.location() instanceof BackupLocation.Bucket;
            if (isLost() && (step == Step.VERIFY || (step == Step.BEGIN && !mayArrive))) {
                directory.deleteHeartbeat(generation); // so that nobody waits for it
            }
        }
    }

    boolean isWon() {
        return next == Step.WON;
    }

    boolean isLost() {
        return next == Step.LOST;
    }
}
