package dev.confab.internal.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.format.ConfigFormat;
import dev.confab.internal.api.TaggedRead.Resource;
import dev.confab.internal.api.message.ValueMessages.KeyView;
import dev.confab.internal.api.message.ValueMessages.ListedNamespace;
import dev.confab.internal.api.message.ValueMessages.NamespacePage;
import dev.confab.internal.api.message.ValueMessages.NamespaceView;
import dev.confab.internal.http.Response;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.OrderRecords;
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
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads of keys and namespaces. */
final class Reads {
    /** After so many bytes of keys and values, a list of namespaces goes on with the next page. */
    static final long PAGE_BYTES = 4 << 20;

    /** A growing buffer, its text, and the bytes of that. */
    private static final int RENDERED_COPIES = 4;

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
                ListOperations.noKey(call.state().namespace(namespace), namespace, key));
    }

    /** Refuses a sealed value, so that a script cannot mistake ciphertext for the value. */
    private static Resource text(Call call, String namespace, String key, VersionedValue stored) {
        if (call.state().seals().isCiphertext(namespace, stored.value())) {
            throw new SealedException(
                    namespace,
                    key,
                    "the API decrypts nothing; read it without format=text, or with confab get --key-file");
        }
        return new Resource(stored.revision(), Response.TEXT, () -> {
            call.reserve(NameRules.utf8Bytes(stored.value()));
            return stored.value().getBytes(UTF_8);
        });
    }

    private static Resource json(Call call, String namespace, String key, VersionedValue stored) {
        return new Resource(
                stored.revision(),
                Response.JSON,
                () -> call.json(new KeyView(
                        namespace,
                        key,
                        stored.value(),
                        stored.version(),
                        stored.revision(),
                        call.state().seals().isCiphertext(namespace, stored.value()))));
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
                                    () -> call.valuesInOrder(name),
                                    values -> new NamespaceView(
                                            name, state.seals().covers(name), call.isOrdered(name), values)));
                },
                "the namespace " + name + " has had no key so far");
    }

    /** The last change of a namespace, of its order, or of how it is sealed. */
    static long revision(State state, String namespace) {
        Seal seal = state.seals().of(namespace);
        return Math.max(
                OrderRecords.lastChange(state, namespace),
                seal == null
                        ? 0
                        : state.namespace(SystemNamespaces.sealRecord(seal.prefix()))
                                .revision());
    }

    /** Returns values as a file in the format of the query, or else as that view. */
    static Resource values(
            Call call,
            long revision,
            Supplier<Map<String, String>> values,
            Function<Map<String, String>, Record> view) {
        return switch (call.query().find("format").orElse("")) {
            case "" -> new Resource(revision, Response.JSON, () -> call.json(view.apply(values.get())));
            case "properties" ->
                new Resource(revision, Response.TEXT, () -> file(call, ConfigFormat.PROPERTIES, values.get()));
            case "yaml" ->
                new Resource(revision, "application/yaml", () -> file(call, ConfigFormat.YAML, values.get()));
            case "json" -> new Resource(revision, Response.JSON, () -> file(call, ConfigFormat.JSON, values.get()));
            default ->
                throw new IllegalArgumentException("format must be properties, yaml or json, was "
                        + JsonObject.quoted(call.query().require("format")));
        };
    }

    private static byte[] file(Call call, ConfigFormat format, Map<String, String> values) {
        call.reserveEntries(values.size());
        call.reserve(RENDERED_COPIES
                * values.entrySet().stream()
                        .mapToLong(entry -> NameRules.utf8Bytes(entry.getKey()) + NameRules.utf8Bytes(entry.getValue()))
                        .sum());
        return format.renderInOrder(values).getBytes(UTF_8);
    }

    /** Lists those that the caller may read. With their contents, it also lists those that have only a schema. */
    static Record namespaces(Call call) {
        State state = call.state();
        boolean hasContents = call.query().is("contents");
        List<ListedNamespace> listed = new ArrayList<>();
        long pageBytes = call.query().number("pageBytes").orElse(hasContents ? PAGE_BYTES : Long.MAX_VALUE);
        long bytes = 0;
        String last = null;
        for (String name : names(call, call.query().find("in"), hasContents)) {
            if (bytes > pageBytes) {
                return new NamespacePage(listed, Optional.ofNullable(last));
            }
            Namespace values = state.namespace(name);
            Namespace rules = state.namespace(SystemNamespaces.schema(name));
            listed.add(new ListedNamespace(
                    name,
                    values.size(),
                    state.seals().covers(name),
                    hasContents && call.isOrdered(name),
                    hasContents ? Optional.of(call.valuesInOrder(name)) : Optional.empty(),
                    hasContents ? Optional.of(rules.toMap()) : Optional.empty()));
            bytes += name.length() + (hasContents ? values.bytes() + rules.bytes() : 0);
            last = name;
        }
        return new NamespacePage(listed, Optional.empty());
    }

    /** The namespaces at or below the prefix that the caller may read, from the parameter {@code after} on. */
    static List<String> names(Call call, Optional<String> prefix, boolean withSchemas) {
        String in = prefix.map(path -> path.endsWith("/") ? path : path + "/").orElse("");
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
