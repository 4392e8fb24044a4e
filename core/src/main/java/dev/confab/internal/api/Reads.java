package dev.confab.internal.api;

import dev.confab.format.ConfigFormat;
import dev.confab.internal.api.TaggedRead.Resource;
import dev.confab.internal.http.Response;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.seal.Seal;
import dev.confab.model.VersionedValue;
import dev.confab.sealing.SealedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads of keys and namespaces. */
final class Reads {
    /** After so many bytes of keys and values, a list of namespaces goes on with the next page. */
    static final long PAGE_BYTES = 4 << 20;

    private Reads() {}

    static Poll key(Call call) {
        String namespace = call.readableNamespace();
        String key = call.query().part("key");
        Optional<String> format = call.query().find("format");
        if (format.isPresent() && !format.get().equals("text")) {
            throw new IllegalArgumentException(
                    "the format of a key must be text, was " + JsonObject.quoted(format.get()));
        }
        return new TaggedRead(
                call,
                List.of(namespace),
                () -> call.state()
                        .namespace(call.requireReadable(namespace))
                        .get(key)
                        .map(stored -> format.isPresent()
                                ? text(call, namespace, key, stored)
                                : json(call, namespace, key, stored)),
                namespace + " has no key " + key);
    }

    /** Refuses a sealed value, so that a script cannot mistake ciphertext for the value. */
    private static Resource text(Call call, String namespace, String key, VersionedValue stored) {
        if (call.state().seals().isCiphertext(namespace, stored.value())) {
            throw new SealedException(
                    namespace,
                    key,
                    "the API decrypts nothing; read it without format=text, or with confab get --key-file");
        }
        return new Resource(stored.revision(), Response.TEXT, stored::value);
    }

    private static Resource json(Call call, String namespace, String key, VersionedValue stored) {
        return Resource.json(
                stored.revision(),
                () -> Json.object()
                        .with("namespace", namespace)
                        .with("key", key)
                        .with("value", stored.value())
                        .with("version", stored.version())
                        .with("revision", stored.revision())
                        .flag("sealed", call.state().seals().isCiphertext(namespace, stored.value())));
    }

    static Poll namespace(Call call) {
        String name = call.readableNamespace();
        return new TaggedRead(
                call,
                List.of(name),
                () -> {
                    State state = call.state();
                    Namespace namespace = state.namespace(call.requireReadable(name));
                    return namespace.revision() == 0
                            ? Optional.empty()
                            : Optional.of(values(
                                    call,
                                    revision(state, name),
                                    namespace::toMap,
                                    Json.object()
                                            .with("namespace", name)
                                            .flag("sealed", state.seals().covers(name))));
                },
                "the namespace " + name + " has had no key so far");
    }

    /** The last change of a namespace, or of how it is sealed. */
    static long revision(State state, String namespace) {
        Seal seal = state.seals().of(namespace);
        return Math.max(
                state.namespace(namespace).revision(),
                seal == null
                        ? 0
                        : state.namespace(SystemNamespaces.sealRecord(seal.prefix()))
                                .revision());
    }

    /** Returns values as a file in the format of the query, or else as JSON after those members. */
    static Resource values(
            Call call, long revision, Supplier<Map<String, String>> values, Map<String, Object> members) {
        return switch (call.query().find("format").orElse("")) {
            case "" -> Resource.json(revision, () -> Json.copyOf(members).with("values", values.get()));
            case "properties" ->
                new Resource(revision, Response.TEXT, () -> ConfigFormat.PROPERTIES.render(values.get()));
            case "yaml" -> new Resource(revision, "application/yaml", () -> ConfigFormat.YAML.render(values.get()));
            case "json" -> new Resource(revision, Response.JSON, () -> ConfigFormat.JSON.render(values.get()));
            default ->
                throw new IllegalArgumentException("format must be properties, yaml or json, was "
                        + JsonObject.quoted(call.query().require("format")));
        };
    }

    /** Lists those that the caller may read. With their contents, it also lists those that have only a schema. */
    static Map<String, ?> namespaces(Call call) {
        State state = call.state();
        boolean hasContents = call.query().is("contents");
        List<Map<String, Object>> listed = new ArrayList<>();
        long bytes = 0;
        String last = null;
        for (String name : names(call, hasContents)) {
            if (bytes > PAGE_BYTES) {
                return Json.object("namespaces", listed, "next", last);
            }
            Namespace values = state.namespace(name);
            Namespace rules = state.namespace(SystemNamespaces.schema(name));
            listed.add(Json.object()
                    .with("namespace", name)
                    .with("keys", values.size())
                    .flag("sealed", state.seals().covers(name))
                    .with("values", hasContents ? values.toMap() : null)
                    .with("rules", hasContents ? rules.toMap() : null));
            bytes += hasContents ? values.bytes() + rules.bytes() : 0;
            last = name;
        }
        return Json.object("namespaces", listed);
    }

    private static List<String> names(Call call, boolean withSchemas) {
        String in = call.query()
                .find("in")
                .map(path -> path.endsWith("/") ? path : path + "/")
                .orElse("");
        String after = call.query().find("after").orElse("");
        return call.state().namespaceNames().stream()
                .map(name -> withSchemas ? Objects.requireNonNullElse(SystemNamespaces.ruledBy(name), name) : name)
                .filter(name ->
                        !SystemNamespaces.isReserved(name) && (name + "/").startsWith(in) && name.compareTo(after) > 0)
                .distinct()
                .filter(call::mayRead)
                .sorted()
                .toList();
    }
}
