package dev.confab.spring;

import dev.confab.spring.Zoo.Containers;
import dev.confab.spring.Zoo.Converting;
import dev.confab.spring.Zoo.Guarded;
import dev.confab.spring.Zoo.Holder;
import dev.confab.spring.Zoo.Injected;
import dev.confab.spring.Zoo.Plain;
import dev.confab.spring.Zoo.Sharing;
import dev.confab.spring.Zoo.Statics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;

/** Draws changes of the keys that the {@link Zoo} reads. */
final class ZooKeys {

    /** The beans, by how their keys begin. */
    static final Map<String, Class<?>> BEANS = Map.ofEntries(
            Map.entry("plain", Plain.class),
            Map.entry("converting", Converting.class),
            Map.entry("containers", Containers.class),
            Map.entry("guarded", Guarded.class),
            Map.entry("statics", Statics.class),
            Map.entry("sharing", Sharing.class),
            Map.entry("record", Holder.class),
            Map.entry("routes", Zoo.Routes.class),
            Map.entry("computed", Zoo.Computed.class),
            Map.entry("injected", Injected.class),
            Map.entry("aliases", Zoo.Aliases.class));

    /** Those that take their values only at a start. */
    static final Map<String, Class<?>> FIXED_BEANS =
            Map.of("fixed", Zoo.Fixed.class, "constructed", Zoo.Constructed.class);

    private final Random random;
    private final List<Key> keys = new ArrayList<>();
    private int randomValues;

    /** In the name, {@code *} stands for a key of a map, and {@code []} for the indexes of a list. */
    private record Key(String name, Supplier<String> good, String bad) {}

    ZooKeys(Random random) {
        this.random = random;
        add(this::number, "-1", "plain.max-size", "statics.max-size");
        add(this::number, "many", "plain.range.from", "converting.timeout", "converting.permits", "converting.factor");
        add(this::number, "many", "converting.weight", "containers.ranges.*.to", "statics.timeout", "sharing.weight");
        add(this::number, "many", "containers.quotas.days", "containers.quotas.HOURS", "record.range.to");
        add(this::duration, "soon", "plain.timeout", "converting.connect", "converting.read", "converting.write");
        add(this::duration, "soon", "record.timeout", "injected.timeout", "constructed.timeout");
        add(this::number, "many", "fixed.size");
        add(this::number, null, "computed.size");
        add(this::number, "many", "aliases.timeout", "aliases.timeout-millis", "aliases.limit", "aliases.max");
        add(this::number, null, "aliases.connections", "aliases.pool.max-size");
        add(this::number, null, "aliases.pool-idle", "aliases.pool.idle", "aliases.replicas[].max-size");
        add(this::text, null, "aliases.filter", "aliases.prefix", "aliases.primary", "aliases.zone", "aliases.tags.*");
        add(() -> "gap", "gap", "guarded.hosts[9]");
        add(() -> oneOf("512", "10MB", "10MiB", "1.5GB"), "large", "plain.upload");
        add(() -> oneOf("b2xk", "cGFzc3dvcmQ="), "?", "converting.token");
        add(() -> oneOf("x", "y", "z"), null, "base.name");
        add(() -> oneOf("p", "q", "${base.name:none}"), null, "computed.name", "fixed.hosts[]");
        add(this::text, null, "plain.proxy", "plain.class", "plain.range.name", "converting.path", "converting.filter");
        add(this::text, null, "converting.headers.*", "containers.ranges.*.name", "containers.tree.*.*");
        add(this::text, null, "routes.*", "record.name", "record.range.name", "injected.name");
        add(this::text, null, "containers.zones[]", "containers.names[]", "containers.groups.*[]");
        for (String bean : List.of("converting", "containers", "guarded", "statics", "record")) {
            add(this::text, null, bean + ".hosts[]");
        }
        for (String bean : List.of("containers", "guarded", "statics", "sharing", "record")) {
            add(this::text, null, bean + ".tags.*");
        }
        for (String pool : List.of(
                "plain.pool",
                "plain.spare",
                "containers.pools.*",
                "containers.servers[]",
                "guarded.pool",
                "guarded.spare",
                "statics.spare",
                "sharing.pool")) {
            add(this::number, "many", pool + ".max-size", pool + ".idle");
            add(this::text, null, pool + ".name", pool + ".labels.*");
        }
    }

    /** Returns the keys of a layer after a few changes. Bad values do not stay long, for they hold their beans back. */
    Map<String, String> change(Map<String, String> layer, int count) {
        Map<String, String> next = new HashMap<>(layer);
        next.values().removeIf(value -> keys.stream().anyMatch(key -> value.equals(key.bad())) && random.nextBoolean());
        for (int i = 0; i < count; i++) {
            Key key = keys.get(random.nextInt(keys.size()));
            String name = key.name().replaceFirst("\\*", oneOf("a", "b", "c")).replace("*", oneOf("a", "b"));
            if (random.nextInt(4) == 0) {
                remove(next);
            } else if (name.contains("[]")) {
                changeList(next, name, key);
            } else {
                next.keySet()
                        .removeIf(present ->
                                present.replace("maxSize", "max-size").equals(name));
                next.put(random.nextBoolean() ? name : name.replace("max-size", "maxSize"), value(key));
            }
        }
        return next;
    }

    /** One key, or all of a map, a list or a nested object. */
    private void remove(Map<String, String> layer) {
        if (!layer.isEmpty()) {
            String key = layer.keySet().stream().sorted().toList().get(random.nextInt(layer.size()));
            String group =
                    key.contains("[") ? key.substring(0, key.indexOf('[')) : key.substring(0, key.lastIndexOf('.'));
            layer.keySet()
                    .removeIf(
                            key.contains("[") || random.nextInt(3) == 0 ? each -> each.startsWith(group) : key::equals);
        }
    }

    /** Changes an element, adds one, drops the last one, or writes the list as one text. */
    private void changeList(Map<String, String> layer, String name, Key key) {
        String list = name.substring(0, name.indexOf('['));
        layer.remove(list);
        int size = (int) layer.keySet().stream()
                .filter(each -> each.startsWith(list + "[") && !each.endsWith("[9]"))
                .map(each -> each.substring(0, each.indexOf(']')))
                .distinct()
                .count();
        int choice = random.nextInt(6);
        if (choice == 0 && name.endsWith("[]")) {
            layer.keySet().removeIf(each -> each.startsWith(list + "["));
            layer.put(list, oneOf("", text(), text() + "," + oneOf("p", "q")));
        } else if (choice == 1 && size > 0) {
            layer.keySet().removeIf(each -> each.startsWith(list + "[" + (size - 1) + "]"));
        } else {
            layer.put(name.replace("[]", "[" + (choice < 4 ? size : random.nextInt(size + 1)) + "]"), value(key));
        }
    }

    private void add(Supplier<String> good, String bad, String... names) {
        for (String name : names) {
            keys.add(new Key(name, good, bad));
        }
    }

    private String value(Key key) {
        boolean isBad = key.bad() != null && random.nextInt(key.bad().equals("-1") ? 3 : 12) == 0;
        return isBad ? key.bad() : key.good().get();
    }

    private String number() {
        return Integer.toString(random.nextInt(10));
    }

    private String duration() {
        return oneOf("300ms", "2s", "PT1M", "1.5s", "1m30s");
    }

    /** Each random value has a number of its own, by which it is recognized later. */
    private String text() {
        return oneOf("p", "q", "r", "${base.name:none}", "random" + randomValues++ + "=${random.uuid}");
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
