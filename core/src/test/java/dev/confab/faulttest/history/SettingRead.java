package dev.confab.faulttest.history;

import java.util.Map;

/**
 * One read of a record or a flag. Immutable.
 *
 * @param way with the namespace, names the setting
 * @param told the revision that a sync or a listener had told of before; {@link #NOT_TOLD} if no revision was promised
 * @param to the node's revision just after
 * @param values by key, for all keys of the setting; {@link #ABSENT} stands for a default
 */
public record SettingRead(NodeRun life, Way way, String namespace, long told, long to, Map<String, String> values) {

    public static final long NOT_TOLD = 0;
    public static final String ABSENT = "absent";

    public enum Way {
        RECORD,
        FLAG
    }

    public SettingRead {
        values = Map.copyOf(values);
    }

    public SettingRead withTold(long newTold) {
        return new SettingRead(life, way, namespace, newTold, to, values);
    }

    public SettingRead withValues(Map<String, String> newValues) {
        return new SettingRead(life, way, namespace, told, to, newValues);
    }
}
