package dev.confab.internal.json;

import dev.confab.internal.schema.JsonText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Makes maps, lists, strings, booleans and {@link Numeral}s of a text, by the grammar that voters use. Used once. */
final class JsonParser implements JsonText.Listener {
    private final String text;
    private final Deque<Consumer<@Nullable Object>> open = new ArrayDeque<>();
    private final List<@Nullable Object> root = new ArrayList<>();
    private String name = "";

    private JsonParser(String text) {
        this.text = text;
        open.push(root::add);
    }

    /** Throws an {@link IllegalArgumentException} that quotes no value if the text is no JSON. */
    static @Nullable Object parse(String text) {
        JsonParser parser = new JsonParser(text);
        int fault = JsonText.read(text, parser);
        if (fault >= 0) {
            throw new IllegalArgumentException("expected JSON, found "
                    + (fault == text.length() ? "the end" : "something else") + " at character " + (fault + 1));
        }
        return parser.root.get(0);
    }

    @Override
    public void onBegin(boolean isObject) {
        if (isObject) {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            add(members);
            open.push(value -> put(members, value));
        } else {
            List<@Nullable Object> elements = new ArrayList<>();
            add(elements);
            open.push(elements::add);
        }
    }

    @Override
    public void onEnd() {
        open.pop();
    }

    @Override
    public void onName(int from, int to) {
        name = JsonText.unescaped(text.substring(from, to));
    }

    @Override
    public void onString(int from, int to) {
        add(JsonText.unescaped(text.substring(from, to)));
    }

    @Override
    public void onNumber(int from, int to) {
        add(new Numeral(text.substring(from, to)));
    }

    @Override
    public void onLiteral(String word) {
        add(word.equals("null") ? null : word.equals("true"));
    }

    private void add(@Nullable Object value) {
        open.element().accept(value);
    }

    private void put(Map<String, @Nullable Object> members, @Nullable Object value) {
        if (members.containsKey(name)) {
            throw new IllegalArgumentException(
                    "expected each member once, found " + JsonObject.quoted(name) + " twice");
        }
        members.put(name, value);
    }
}
