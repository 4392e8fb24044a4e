package dev.confab.faulttest.history;

import dev.confab.faulttest.client.Workload;
import dev.confab.internal.state.Operation;
import dev.confab.model.Condition;
import dev.confab.model.VersionedValue;
import dev.confab.watch.KeyChange;
import dev.confab.watch.WatchEvent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How a child tells its parent what it saw: one line each, fields apart by tabs, parts by bars. Names and values of the
 * workload hold neither.
 */
public final class HistoryCodec {

    static final String INVOKED = "I";
    static final String RETURNED = "R";
    static final String READ = "G";
    static final String SETTING_READ = "T";
    static final String SUBSCRIBED = "S";
    public static final String CLOSED = "Z";
    static final String HEARD = "E";
    public static final String CLAIM = "L";
    public static final String WISHED = "W";
    public static final String GRANTED = "granted";
    public static final String SURPRISE = "!";
    public static final String ANSWER = "A";

    private static final String NONE = "-";

    private HistoryCodec() {}

    public static String line(Object... fields) {
        return Arrays.stream(fields).map(String::valueOf).collect(Collectors.joining("\t"));
    }

    public static String invoked(long id, long at, Workload.Request asked) {
        String conditions =
                joined(asked.conditions(), each -> each.namespace() + "|" + each.key() + "|" + each.version());
        String operations = joined(
                asked.operations(),
                each -> each instanceof Operation.Put put
                        ? put.namespace() + "|" + put.key() + "|" + put.value()
                        : each.namespace() + "|" + each.key());
        return line(INVOKED, id, at, conditions, operations);
    }

    static Write invoked(NodeRun life, String[] fields) {
        List<Condition.Version> conditions =
                split(fields[3], part -> new Condition.Version(part[0], part[1], Long.parseLong(part[2])));
        List<Operation> operations = split(
                fields[4],
                part -> part.length == 3
                        ? new Operation.Put(part[0], part[1], part[2])
                        : new Operation.Remove(part[0], part[1]));
        return new Write(
                Long.parseLong(fields[1]),
                life,
                Long.parseLong(fields[2]),
                Long.MAX_VALUE,
                conditions,
                operations,
                new WriteResult.Unknown());
    }

    public static String returned(long id, long at, WriteResult result) {
        if (result instanceof WriteResult.Committed told) {
            return line(RETURNED, id, at, "C", told.revision(), told.isVisible());
        } else if (result instanceof WriteResult.Conflict told) {
            return line(RETURNED, id, at, "X", told.revision(), told.namespace(), told.key(), told.actualVersion());
        } else if (result instanceof WriteResult.Unchanged told) {
            return line(RETURNED, id, at, "U", told.revision());
        }
        return line(RETURNED, id, at, result instanceof WriteResult.Failed ? "F" : "?");
    }

    static WriteResult result(String[] fields) {
        return switch (fields[3]) {
            case "C" -> new WriteResult.Committed(Long.parseLong(fields[4]), Boolean.parseBoolean(fields[5]));
            case "X" ->
                new WriteResult.Conflict(Long.parseLong(fields[4]), fields[5], fields[6], Long.parseLong(fields[7]));
            case "U" -> new WriteResult.Unchanged(Long.parseLong(fields[4]));
            case "F" -> new WriteResult.Failed();
            default -> new WriteResult.Unknown();
        };
    }

    public static String read(
            long invoked,
            long returned,
            long synced,
            long from,
            long to,
            String namespace,
            String key,
            @Nullable VersionedValue seen,
            long age) {
        String value = seen == null ? NONE : seen.value() + "|" + seen.version() + "|" + seen.revision();
        return line(READ, invoked, returned, synced, from, to, namespace, key, value, age);
    }

    static Read read(NodeRun life, String[] fields) {
        String[] value = fields[8].split("\\|");
        VersionedValue seen = fields[8].equals(NONE)
                ? null
                : new VersionedValue(value[0], Long.parseLong(value[1]), Long.parseLong(value[2]));
        return new Read(
                life,
                Long.parseLong(fields[1]),
                Long.parseLong(fields[2]),
                Long.parseLong(fields[3]),
                Long.parseLong(fields[4]),
                Long.parseLong(fields[5]),
                fields[6],
                fields[7],
                seen,
                Long.parseLong(fields[9]));
    }

    public static String settingRead(
            SettingRead.Way way, String namespace, long told, long to, Map<String, String> values) {
        String texts = joined(List.copyOf(values.entrySet()), each -> each.getKey() + "|" + each.getValue());
        return line(SETTING_READ, way, namespace, told, to, texts);
    }

    static SettingRead settingRead(NodeRun life, String[] fields) {
        return new SettingRead(
                life,
                SettingRead.Way.valueOf(fields[1]),
                fields[2],
                Long.parseLong(fields[3]),
                Long.parseLong(fields[4]),
                split(fields[5], part -> part).stream().collect(Collectors.toMap(part -> part[0], part -> part[1])));
    }

    public static String subscribed(SubscriptionRecord each) {
        return line(SUBSCRIBED, each.id(), each.namespace(), each.start(), each.floor(), each.from());
    }

    static SubscriptionRecord subscribed(NodeRun life, String[] fields) {
        return new SubscriptionRecord(
                Long.parseLong(fields[1]),
                life,
                fields[2],
                SubscriptionRecord.Start.valueOf(fields[3]),
                Long.parseLong(fields[4]),
                Long.parseLong(fields[5]),
                0);
    }

    public static String heard(long subscription, WatchEvent event) {
        String changes = joined(
                event.changes(),
                each -> each.key() + "|" + each.version() + "|"
                        + each.oldValue().orElse(NONE) + "|" + each.newValue().orElse(NONE));
        return line(HEARD, subscription, event.kind(), event.isComplete(), event.revision(), changes);
    }

    static Notification heard(String[] fields) {
        List<KeyChange> changes = split(
                fields[5],
                part -> new KeyChange(part[0], optional(part[2]), optional(part[3]), Long.parseLong(part[1])));
        return new Notification(
                Long.parseLong(fields[1]),
                WatchEvent.Kind.valueOf(fields[2]),
                Boolean.parseBoolean(fields[3]),
                Long.parseLong(fields[4]),
                changes);
    }

    private static Optional<String> optional(String text) {
        return text.equals(NONE) ? Optional.empty() : Optional.of(text);
    }

    private static <T> String joined(List<T> all, Function<T, String> text) {
        return all.isEmpty() ? NONE : all.stream().map(text).collect(Collectors.joining(","));
    }

    private static <T> List<T> split(String text, Function<String[], T> value) {
        return text.equals(NONE)
                ? List.of()
                : Arrays.stream(text.split(","))
                        .map(part -> value.apply(part.split("\\|")))
                        .toList();
    }
}
