package dev.confab.internal.backup;

import dev.confab.internal.text.Escapes;
import java.util.Map;

/** The file that both locations of a {@link BackupMove} have: lines of {@code name=value}. Immutable. */
record MoveMarker(String from, String to) {

    /** A damaged file still marks a move. */
    static MoveMarker decode(String text) {
        Map<String, String> fields = Heartbeat.fields(text);
        return new MoveMarker(fields.getOrDefault("from", "FROM"), fields.getOrDefault("to", "TO"));
    }

    String encode() {
        return "from=" + from + "\nto=" + to + "\n";
    }

    boolean hasSameEnds(MoveMarker other) {
        return equals(other) || equals(new MoveMarker(other.to, other.from));
    }

    String finishCommand(BackupDirectory directory) {
        return Escapes.line(directory.command("move", from, to)) + " --finish";
    }
}
