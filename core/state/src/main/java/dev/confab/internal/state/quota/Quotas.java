package dev.confab.internal.state.quota;

import dev.confab.access.Grant;
import dev.confab.access.Quota;
import dev.confab.access.Quota.Resource;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.access.GrantNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The records of quotas, and the commands that change them. There are none before {@link Rules#TENANTS}. Pure. */
public final class Quotas {

    private static final String KEY = "quota";

    private static final long DAY_MILLIS = 86_400_000;

    private Quotas() {}

    /** Returns the command that sets the quota of a prefix, or removes it for null. */
    public static Command set(String prefix, @Nullable Quota quota) {
        if (GrantNames.requireNamespace(prefix).equals(Grant.EVERYTHING)) {
            throw new IllegalArgumentException(
                    "a quota must be for a prefix such as prod/acme, was *; the cluster's limits bound everything");
        }
        String place = SystemNamespaces.quota(prefix);
        return new Command.Update(
                List.of(),
                List.of(quota == null ? new Operation.Remove(place, KEY) : new Operation.Put(place, KEY, text(quota))),
                true);
    }

    /** Returns the command that {@link #set} would make for that put; throws an {@link IllegalArgumentException} if there is none. */
    public static Command remade(Operation.Put put) {
        return set(SystemNamespaces.subject(put.namespace()), parse(put.value()));
    }

    /** The namespace whose administrators decide on the quota of that prefix. */
    public static String above(String prefix) {
        return prefix.contains("/") ? prefix.substring(0, prefix.lastIndexOf('/')) : Grant.EVERYTHING;
    }

    /** Goes through all namespaces. */
    static NavigableMap<String, Quota> read(State state) {
        NavigableMap<String, Quota> all = new TreeMap<>();
        if (state.settings().version() >= Rules.TENANTS) {
            state.forEachNamespace((name, namespace) -> {
                if (SystemNamespaces.isQuota(name)) {
                    namespace.get(KEY).ifPresent(text -> all.put(SystemNamespaces.subject(name), parse(text.value())));
                }
            });
        }
        return all;
    }

    /** Returns the quotas of that state, which has changed only in those namespaces; the same map if none of them is a quota's. */
    static NavigableMap<String, Quota> after(NavigableMap<String, Quota> before, State state, Set<String> changed) {
        List<String> places = new ArrayList<>();
        for (String name : changed) {
            if (SystemNamespaces.isQuota(name)) {
                places.add(name);
            }
        }
        if (places.isEmpty() || state.settings().version() < Rules.TENANTS) {
            return before;
        }
        NavigableMap<String, Quota> all = new TreeMap<>(before);
        for (String place : places) {
            String text = state.namespace(place).value(KEY);
            all.compute(SystemNamespaces.subject(place), (prefix, old) -> text == null ? null : parse(text));
        }
        return Collections.unmodifiableNavigableMap(all);
    }

    /** What counts against the daily bytes at that time. What passed beyond them is carried into the next days. */
    static long written(State state, String prefix, Quota quota, Instant time) {
        String[] dayAndBytes = Objects.requireNonNullElse(
                        state.namespace(SystemNamespaces.QUOTA_USE).value(prefix), "0 0")
                .split(" ", -1);
        long days = Math.max(0, day(time) - Long.parseLong(dayAndBytes[0]));
        return Math.max(0, Long.parseLong(dayAndBytes[1]) - (days * quota.max(Resource.DAILY_BYTES)));
    }

    static Change setWritten(State state, String prefix, long bytes, Instant time) {
        return state.change(SystemNamespaces.QUOTA_USE, prefix, day(time) + " " + bytes);
    }

    private static long day(Instant time) {
        return time.toEpochMilli() / DAY_MILLIS;
    }

    private static String text(Quota quota) {
        return Stream.of(Resource.values())
                .map(each -> each + "=" + quota.max(each))
                .collect(Collectors.joining(" "));
    }

    /** Skips the bounds of later releases. */
    private static Quota parse(String text) {
        Quota quota = Quota.standard();
        for (String part : text.split(" ", -1)) {
            for (Resource each : Resource.values()) {
                if (part.startsWith(each + "=")) {
                    quota = quota.with(each, Long.parseLong(part.substring(part.indexOf('=') + 1)));
                }
            }
        }
        return quota;
    }
}
