package dev.confab.cli;

import dev.confab.cli.client.ClusterClient;
import dev.confab.model.Limit;
import java.nio.file.Path;
import java.util.function.IntConsumer;
import picocli.CommandLine.Option;

/** The option {@code --raw} of the commands that read a value from a file. */
public final class RawOption {

    @Option(names = "--raw", description = "Keep every character of the file, and give no advice about $${name}.")
    private boolean isGiven;

    public boolean isGiven() {
        return isGiven;
    }

    /** Reads the value of a key, up to the size that the cluster allows. Refuses an empty one. */
    public String read(Path file, ClusterClient cluster, String key) {
        return read(file, cluster.program(), sizeCheck(cluster, key), "give \"\" as the value in place of --file");
    }

    /** The same for a value whose last line break does not matter, so only {@code --raw} keeps it. */
    public String readWithoutLineBreak(Path file, ClusterClient cluster, String key) {
        String value = read(file, cluster, key);
        return isGiven ? value : TextInput.withoutLineBreak(value);
    }

    private static IntConsumer sizeCheck(ClusterClient cluster, String key) {
        return size -> {
            long max = cluster.lastHead().valueBytesMax();
            if (size > max) {
                throw new RefusedException(Limit.VALUE_BYTES + " allows at most " + max + ", and the value of " + key
                        + " has " + size + " bytes or more; make it smaller or split it");
            }
        };
    }

    /**
     * Reads a value, and refuses an empty one, which is what a failed command leaves in a pipe or a file.
     *
     * @param requireSize gets the least size in bytes as a large one is read, and throws if that is too much
     * @param wayToEmpty says how this command takes the empty text
     */
    public String read(Path file, ConfabCommand program, IntConsumer requireSize, String wayToEmpty) {
        String value =
                isGiven ? TextInput.rawValue(file, program, requireSize) : TextInput.value(file, program, requireSize);
        if (value.isEmpty()) {
            throw new RefusedException(TextInput.name(file)
                    + " is empty, as after a failed command; nothing was written. If the empty text is meant, "
                    + wayToEmpty);
        }
        return value;
    }

    /** Returns the filter for the warnings of the write. */
    public WarningFilter filter() {
        return isGiven ? WarningFilter.PLACEHOLDERS : WarningFilter.NONE;
    }
}
