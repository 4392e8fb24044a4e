package dev.confab.internal.api;

import dev.confab.ConfigMap;
import dev.confab.access.Right;
import dev.confab.internal.api.message.HistoryMessages.LabelsView;
import dev.confab.model.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Lists, sets and removes the labels of a namespace. */
final class LabelOperations {
    private LabelOperations() {}

    static Record list(Call call) {
        String namespace = call.readableNamespace();
        return new LabelsView(namespace, call.confab().map(namespace).labels());
    }

    static Record set(Call call) {
        return write(call, (map, label) -> {
            long revision = call.query().number("revision").orElse(call.state().revision());
            Long before = map.labels().get(label);
            return call.query().is("move") && before != null
                    ? map.moveLabel(label, before, revision)
                    : map.label(label, revision);
        });
    }

    static Record remove(Call call) {
        return write(call, ConfigMap::removeLabel);
    }

    private static Record write(Call call, BiFunction<ConfigMap, String, CompletableFuture<Outcome>> change) {
        String namespace = call.query().part("namespace");
        Write write = new Write(call).requireRight(Right.WRITE, namespace);
        Conditions.of(call).requireNone();
        return write.answer(
                change.apply(call.author().map(namespace), call.query().require("label"))
                        .join());
    }
}
