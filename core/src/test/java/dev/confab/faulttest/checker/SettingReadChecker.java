package dev.confab.faulttest.checker;

import dev.confab.faulttest.history.History;
import dev.confab.faulttest.history.NodeRun;
import dev.confab.faulttest.history.Registers;
import dev.confab.faulttest.history.SettingRead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A record or a flag shows what the log has for all its keys at one revision. That revision is at least the one that its reader was told
 * of, and never goes back within one life of the node.
 */
final class SettingReadChecker implements Checker {

    private record Setting(NodeRun life, SettingRead.Way way, String namespace) {}

    @Override
    public List<Violation> check(History history) {
        Registers registers = Registers.of(history);
        Map<Setting, Long> shown = new HashMap<>();
        List<Violation> violations = new ArrayList<>();
        for (SettingRead read : history.settingReads()) {
            Setting setting = new Setting(read.life(), read.way(), read.namespace());
            long floor = Math.max(read.told(), shown.getOrDefault(setting, 0L));
            OptionalLong revision = firstMatch(registers, read, floor);
            if (revision.isPresent()) {
                shown.put(setting, revision.getAsLong());
            } else if (firstMatch(registers, read, 0).isPresent()) {
                violations.add(Violation.of(this, "stale: revision %d was told of or read before %s", floor, read));
            } else {
                violations.add(Violation.of(this, "no revision has these values: %s", read));
            }
        }
        return violations;
    }

    /** The oldest revision from that one on at which the read is right. */
    private static OptionalLong firstMatch(Registers registers, SettingRead read, long from) {
        for (long revision = from; revision <= read.to(); revision = registers.nextAfter(revision, read.namespace())) {
            if (valuesAt(registers, revision, read).equals(read.values())) {
                return OptionalLong.of(revision);
            }
        }
        return OptionalLong.empty();
    }

    /** What that read would have returned at that revision. */
    static Map<String, String> valuesAt(Registers registers, long revision, SettingRead read) {
        Map<String, String> values = new HashMap<>();
        for (String key : read.values().keySet()) {
            Registers.Value value = registers.at(revision, read.namespace(), key);
            values.put(key, value == null || value.text() == null ? SettingRead.ABSENT : value.text());
        }
        return values;
    }
}
