package dev.confab.internal.settings;

import dev.confab.internal.state.ListKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** How one part of a bound type is read. Immutable. */
interface ComponentReader {

    /**
     * Reads it.
     *
     * @param fallback what it is where no key is set; null where nothing was given
     * @return the value; null where it is at fault, which was said then, and where no key is set and it has no default
     */
    @Nullable
    Object read(String key, @Nullable Object fallback, ComponentTexts texts);

    /** Whether a key decides on it. */
    default boolean isSet(String key, ComponentTexts texts) {
        return texts.has(key) || texts.hasBelow(key);
    }

    /**
     * Whether it reads a value from a key that has the parts of the path from that one on below its own.
     *
     * @param withDots whether names of maps on the way may have dots
     */
    boolean fits(KeyPath path, int from, boolean withDots);

    /** What reads the value, if this one only makes it optional. */
    default ComponentReader unwrapped() {
        return this;
    }

    /** What its text is decoded as; null where it has keys below its own only. */
    default @Nullable TypeDecoder<?> inline() {
        return null;
    }

    /** Whether it finds a value where no key is set and nothing was given. */
    default boolean hasOwnDefault() {
        return true;
    }

    /** One key's text. */
    record Scalar(TypeDecoder<?> inline) implements ComponentReader {
        @Override
        public @Nullable Object read(String key, @Nullable Object fallback, ComponentTexts texts) {
            return texts.decode(key, inline, fallback);
        }

        @Override
        public boolean isSet(String key, ComponentTexts texts) {
            return texts.has(key);
        }

        @Override
        public boolean fits(KeyPath path, int from, boolean withDots) {
            return from == path.size();
        }

        @Override
        public boolean hasOwnDefault() {
            return false;
        }
    }

    /** A value that may be missing: where no key is set, and where its text is blank. */
    record Maybe(ComponentReader element, @Nullable TypeDecoder<?> inline) implements ComponentReader {
        @Override
        public @Nullable Object read(String key, @Nullable Object fallback, ComponentTexts texts) {
            if (!element.isSet(key, texts)) {
                return fallback == null ? Optional.empty() : fallback;
            }
            if (inline != null && texts.has(key)) {
                return texts.decode(key, inline, null);
            }
            if (element instanceof BoundType && texts.hidesBelow(key)) { // files bring null and {} as an empty text
                return Children.inText(key, null, Map.of(), Optional.empty(), texts);
            }
            Object given = fallback instanceof Optional<?> optional ? optional.orElse(null) : null;
            Object value = texts.require(key, () -> element.read(key, given, texts));
            return value == null ? null : Optional.of(value);
        }

        @Override
        public boolean isSet(String key, ComponentTexts texts) {
            return element.isSet(key, texts);
        }

        @Override
        public boolean fits(KeyPath path, int from, boolean withDots) {
            return element.fits(path, from, withDots);
        }

        @Override
        public ComponentReader unwrapped() {
            return element;
        }
    }

    /** Elements under {@code key.0}, {@code key.1} and so on; or in one text, if there is a type for that. */
    record Indexed(
            ComponentReader element,
            boolean isDistinct,
            @Nullable TypeDecoder<?> inline) implements ComponentReader {

        @Override
        public @Nullable Object read(String key, @Nullable Object fallback, ComponentTexts texts) {
            texts.takeAsList(key);
            Map<String, String> children = texts.children(key, element instanceof Scalar);
            if (texts.has(key)) {
                return Children.inText(key, inline, children, empty(), texts);
            }
            Object elements = elements(key, children, fallback, texts);
            texts.spoilWhole(key, children.values());
            return elements;
        }

        private Object elements(
                String key, Map<String, String> children, @Nullable Object fallback, ComponentTexts texts) {
            SortedMap<Integer, String> indexes = new TreeMap<>();
            children.forEach((name, child) -> {
                if (ListKeys.isIndex(name)) {
                    indexes.put(Integer.parseInt(name), child);
                } else {
                    texts.fault(child, "expected a list's index from 0 after " + key);
                }
            });
            if (indexes.isEmpty()) {
                return fallback == null ? empty() : fallback;
            }
            return elements(indexes, texts);
        }

        private Object elements(SortedMap<Integer, String> indexes, ComponentTexts texts) {
            List<@Nullable Object> elements = new ArrayList<>();
            for (Map.Entry<Integer, String> each : indexes.entrySet()) {
                String child = each.getValue();
                if (each.getKey() != elements.size()) {
                    texts.fault(child, "expected index " + elements.size() + " before it");
                    break;
                }
                elements.add(texts.require(child, () -> element.read(child, null, texts)));
            }
            return isDistinct
                    ? Collections.unmodifiableSet(new LinkedHashSet<>(elements))
                    : Collections.unmodifiableList(elements);
        }

        @Override
        public boolean fits(KeyPath path, int from, boolean withDots) {
            return from == path.size()
                    ? inline != null
                    : ListKeys.isIndex(path.part(from)) && element.fits(path, from + 1, withDots);
        }

        private Collection<?> empty() {
            return isDistinct ? Set.of() : List.of();
        }
    }

    /** Values under {@code key.name}; or in one text, if there is a type for that. */
    record Named(
            TypeDecoder<?> names,
            ComponentReader element,
            @Nullable TypeDecoder<?> inline) implements ComponentReader {
        @Override
        public @Nullable Object read(String key, @Nullable Object fallback, ComponentTexts texts) {
            Map<String, String> children =
                    element instanceof Scalar ? texts.children(key, true) : DottedNames.children(this, key, texts);
            if (texts.has(key) && !texts.isHidden(key) && !isFilled(key, children, texts)) {
                Map<String, String> below = texts.hidesBelow(key) ? Map.of() : children;
                return Children.inText(key, inline, below, Map.of(), texts);
            }
            if (children.isEmpty()) {
                return fallback == null ? Map.of() : fallback;
            }
            Map<@Nullable Object, @Nullable Object> values = new LinkedHashMap<>();
            children.forEach((name, child) -> {
                Object decoded = texts.guarded(child, () -> names.decode(name));
                Object value = texts.entry(key, name, child, () -> element.read(child, null, texts));
                if (values.put(decoded, value) != null && decoded != null) {
                    texts.fault(child, "expected each " + names + " once");
                }
            });
            return Collections.unmodifiableMap(values);
        }

        @Override
        public boolean fits(KeyPath path, int from, boolean withDots) {
            if (from == path.size()) {
                return inline != null;
            }
            return element instanceof Scalar
                    || IntStream.rangeClosed(1, withDots ? path.namePartsMax(from) : 1)
                            .anyMatch(parts -> element.fits(path, from + parts, withDots));
        }

        /** One document of a file says that the map is empty, and another fills it. */
        private static boolean isFilled(String key, Map<String, String> children, ComponentTexts texts) {
            return !children.isEmpty() && !texts.hidesBelow(key) && "".equals(texts.stripped(key));
        }
    }

    /** What lists, maps and optional sections have in common. */
    final class Children {

        private Children() {}

        /** Files bring an empty list or map as an empty text. */
        private static @Nullable Object inText(
                String key,
                @Nullable TypeDecoder<?> inline,
                Map<String, String> below,
                Object empty,
                ComponentTexts texts) {
            if (!below.isEmpty()) {
                texts.faultOfBoth(key, key + " and " + below.values().iterator().next(), texts.below(key));
                return null;
            }
            if (inline != null) {
                return texts.decode(key, inline, null);
            }
            return texts.decode(key, TypeDecoder.of("none", text -> empty(key, text, empty)), null);
        }

        private static Object empty(String key, String text, Object empty) {
            if (!text.isBlank()) {
                throw new IllegalArgumentException("expected keys below it, such as "
                        + (empty instanceof Optional ? "" : key + ".0 or ") + key + ".name");
            }
            return empty;
        }
    }
}
