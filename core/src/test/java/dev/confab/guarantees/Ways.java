package dev.confab.guarantees;

import static dev.confab.guarantees.Shape.FLAG;
import static dev.confab.guarantees.Shape.LIST;
import static dev.confab.guarantees.Shape.LIST_IN_MAP;
import static dev.confab.guarantees.Shape.LONG_TEXT;
import static dev.confab.guarantees.Shape.PAIR;
import static dev.confab.guarantees.Shape.PAIR_IN_MAP;
import static dev.confab.guarantees.Shape.PLACEHOLDERS;
import static dev.confab.guarantees.Shape.SINGLE;
import static dev.confab.guarantees.Shape.SINGLE_IN_MAP;
import static dev.confab.guarantees.Way.Kind.BEAN;
import static dev.confab.guarantees.Way.Kind.ENVIRONMENT;
import static dev.confab.guarantees.Way.Kind.FOR_SUBJECT;
import static dev.confab.guarantees.Way.Kind.OPEN_FEATURE;
import static dev.confab.guarantees.Way.Kind.VIEW;
import static dev.confab.guarantees.Way.setting;
import static dev.confab.guarantees.Way.way;

import dev.confab.settings.Decoders;
import dev.confab.settings.Default;
import dev.confab.settings.Flag;
import dev.confab.settings.Setting;
import dev.confab.settings.Subject;
import dev.confab.settings.ValueType;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.ImmutableContext;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The ways to read. Each is also tested with sealed values, and with the candidates of a rollout. */
final class Ways {

    private static final Decoded NONE = new Decoded(0);
    private static final Decoders DECODERS = Decoders.of(Decoded.class, Decoded::valueOf);
    private static final ValueType<List<Decoded>> ITEMS = ValueType.listOf(ValueType.of("number", Decoded::valueOf));
    private static final Subject ANN = Subject.of("ann");
    private static final EvaluationContext CONTEXT = new ImmutableContext("ann");

    static final List<Way> ALL = List.of(
            way("map", VIEW, SINGLE_IN_MAP, (app, key) -> () -> app.map().get(key)),
            way(
                    "whole map",
                    VIEW,
                    PAIR_IN_MAP,
                    (app, key) -> () -> pair(app.map().toMap(), key)),
            way("layers", VIEW, SINGLE, (app, key) -> () -> app.layers().get(key)),
            way(
                    "whole layers",
                    VIEW,
                    PAIR,
                    (app, key) -> () -> pair(app.layers().toMap(), key)),
            way(
                    "list",
                    VIEW,
                    LIST_IN_MAP,
                    (app, key) -> () -> app.map().list(key).items()),
            setting("plain setting", SINGLE, (app, key) -> app.layers().setting(key, Long.class, 0L)),
            setting(
                    "plain setting of a map",
                    SINGLE_IN_MAP,
                    (app, key) -> app.map().setting(key, Long.class, 0L)),
            setting("optional setting", SINGLE, (app, key) -> app.layers().optional(key, Long.class)),
            setting("record", PAIR, (app, key) -> app.layers().bind(key, Pair.class, DECODERS)),
            setting("record of a map", PAIR_IN_MAP, (app, key) -> app.map().bind(key, Pair.class, DECODERS)),
            setting(
                    "interface",
                    PAIR,
                    (app, key) -> app.layers().bind(key, Getters.class, DECODERS),
                    both -> List.of(both.a(), both.b())),
            setting("decoder", SINGLE, (app, key) -> app.layers().setting(key, Decoded::valueOf, NONE)),
            setting(
                    "derived setting",
                    SINGLE,
                    (app, key) -> app.layers().setting(key, String.class, "0").map(Decoded::valueOf)),
            setting(
                    "derived record",
                    PAIR,
                    (app, key) -> app.layers().bind(key, Pair.class, DECODERS).map(Pair::decodeAgain)),
            setting("list setting", LIST, (app, key) -> app.layers().setting(key, ITEMS, List.of())),
            setting("placeholders", PLACEHOLDERS, (app, key) -> app.layers().setting(key, String.class, "0")),
            setting("long text", LONG_TEXT, (app, key) -> app.layers().setting(key, String.class, "0")),
            way(
                    "setting for a subject",
                    FOR_SUBJECT,
                    SINGLE,
                    (app, key) -> forAnn(app.layers().setting(key, Decoded::valueOf, NONE))),
            way("flag", FOR_SUBJECT, FLAG, (app, key) -> forAnn(app.layers().flag(key, Integer.class, 0))),
            way(
                    "OpenFeature",
                    OPEN_FEATURE,
                    FLAG,
                    (app, key) -> () -> app.features().getIntegerValue(key, 0, CONTEXT)),
            way(
                    "Environment",
                    ENVIRONMENT,
                    SINGLE,
                    (app, key) -> () -> app.environment().getProperty(key)),
            way("@Value", BEAN, SINGLE, (app, key) -> app.beans()::value),
            way("properties bean", BEAN, PAIR, (app, key) -> app.beans().properties()::getA),
            way("Live", BEAN, PAIR, (app, key) -> app.beans().live()));

    record Pair(@Default("0") Decoded a, @Default("0") Decoded b) {

        List<Decoded> decodeAgain() {
            return List.of(Decoded.valueOf(Long.toString(a.number())), b);
        }
    }

    interface Getters {

        @Default("0")
        Decoded a();

        @Default("0")
        Decoded b();
    }

    private Ways() {}

    private static List<String> pair(Map<String, String> values, String key) {
        return List.of(values.getOrDefault(key + ".a", "0"), values.getOrDefault(key + ".b", "0"));
    }

    private static Supplier<?> forAnn(Setting<?> setting) {
        return () -> setting.get(ANN);
    }

    private static Supplier<?> forAnn(Flag<?> flag) {
        return () -> flag.get(ANN);
    }
}
