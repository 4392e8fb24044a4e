package dev.confab.internal.json;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes a record of a JSON object, by the types of its components. Only an optional, a list, a map and a boolean may be missing. */
record RecordReader(boolean refusesUnknownMembers) {

    Object read(JsonObject object, Class<?> type) {
        RecordShape shape = RecordShape.of(type);
        if (refusesUnknownMembers) {
            object.requireOnly(shape.names());
        }
        return shape.create((name, component) -> {
            Object value = object.members().get(name);
            if (value == null && component.isAnnotationPresent(Json.Required.class)) {
                throw JsonObject.mismatch(name, "an object", null);
            }
            return read(name, value, component.getGenericType(), component.isAnnotationPresent(Json.WithNulls.class));
        });
    }

    private Object read(String name, @Nullable Object value, Type type, boolean hasNulls) {
        if (!(type instanceof ParameterizedType generic)) {
            return readSingle(name, value, (Class<?>) type);
        }
        Type[] parts = generic.getActualTypeArguments();
        if (generic.getRawType().equals(Optional.class)) {
            return Optional.ofNullable(value).map(given -> read(name, given, parts[0], hasNulls));
        } else if (parts.length == 1) {
            return JsonObject.asList(name, value).stream()
                    .map(each -> read("an element of " + name, each, parts[0], false))
                    .toList();
        }
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        if (value != null) {
            JsonObject.asObject(name, value)
                    .members()
                    .forEach((key, each) ->
                            map.put(key, each == null && hasNulls ? null : read(key, each, parts[1], false)));
        }
        return map;
    }

    private Object readSingle(String name, @Nullable Object value, Class<?> type) {
        if (type.isRecord()) {
            return read(JsonObject.asObject(name, value), type);
        } else if (type == JsonObject.class) {
            return JsonObject.asObject(name, value);
        } else if (type == boolean.class || type == Boolean.class) {
            return JsonObject.asFlag(name, value);
        } else if (type == long.class || type == Long.class) {
            return JsonObject.asNumber(name, value);
        }
        String text = JsonObject.asText(name, value);
        if (type.isEnum()) {
            List<?> all = List.of(type.getEnumConstants());
            return all.stream()
                    .filter(each -> each.toString().equals(text))
                    .findFirst()
                    .orElseThrow(() -> JsonObject.mismatch(name, "one of " + all, value));
        }
        return type == Instant.class ? Instant.parse(text) : type.cast(text);
    }
}
