package dev.confab.internal.settings;

import dev.confab.internal.state.KeyGroups;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A record or an interface: its components, each under its name, and how one is made of them. Immutable. */
final class BoundType implements ComponentReader {

    private final List<Component> components;
    private final List<Spelling> spellings;
    private final List<String> longerNames;
    private final Maker maker;
    private final @Nullable Object ownInstance;

    /** Makes an instance of the values of the components. */
    interface Maker {

        Object make(@Nullable Object[] values);

        /** Makes one whose default methods answer for what is not there yet. */
        default Object draft(@Nullable Object[] values) {
            return make(values);
        }
    }

    /**
     * A part with a name.
     *
     * @param property {@code size} for {@code getSize}; otherwise the same as {@code name}
     * @param part how it is read
     * @param accessor takes what was given from an instance; null where its default method answers
     * @param declared its default by annotation; null where there is none
     * @param byDefault the default method of an interface, asked on an instance; null where there is none
     */
    record Component(
            String name,
            String property,
            ComponentReader part,
            Function<Object, @Nullable Object> accessor,
            @Nullable Object declared,
            @Nullable Function<Object, @Nullable Object> byDefault) {

        Component withProperty(String other) {
            return new Component(name, other, part, accessor, declared, byDefault);
        }

        /** A key with a getter's own name wins in whatever layer. */
        private String keyBelow(String prefix, ComponentTexts texts) {
            String literal = KeyNames.child(prefix, name);
            if (property.equals(name) || part.isSet(literal, texts)) {
                return literal;
            }
            texts.markAsAlias(literal);
            String key = KeyNames.child(prefix, property);
            if (PropertyNames.returnsValueClass(name) && part.isSet(key, texts)) {
                texts.fault(key, PropertyNames.VALUE_CLASS_ADVICE);
                return literal;
            }
            return key;
        }

        private @Nullable Object of(@Nullable Object instance, ComponentTexts texts, String prefix) {
            return instance == null ? null : texts.made(prefix, () -> accessor.apply(instance));
        }
    }

    /** The uniform name of a component. */
    private record Spelling(String name, ComponentReader reader) {

        static Stream<Spelling> of(Component component) {
            return Stream.of(component.name(), component.property())
                    .map(KeyGroups::uniform)
                    .distinct()
                    .map(name -> new Spelling(name, component.part()));
        }
    }

    /** @param ownInstance whose components are the defaults; null where it has none */
    BoundType(List<Component> components, Maker maker, @Nullable Object ownInstance) {
        this.components = List.copyOf(components);
        this.spellings = components.stream().flatMap(Spelling::of).toList();
        List<String> sections = spellings.stream()
                .filter(each -> !(each.reader().unwrapped() instanceof Scalar))
                .map(Spelling::name)
                .toList();
        this.longerNames = components.stream()
                .map(Component::property)
                .filter(name -> sections.stream()
                        .anyMatch(other -> name.length() > other.length()
                                && KeyGroups.uniform(name).startsWith(other)))
                .toList();
        this.maker = maker;
        this.ownInstance = ownInstance;
    }

    @Override
    public @Nullable Object read(String key, @Nullable Object fallback, ComponentTexts texts) {
        int faultsBefore = texts.faultCount();
        if (!key.isEmpty() && texts.has(key) && !"".equals(texts.stripped(key))) {
            texts.fault(key, "expected keys below it, such as " + key + ".name");
        }
        longerNames.forEach(name -> texts.reserveVariablesFor(KeyNames.child(key, name)));
        @Nullable Object[] values = new @Nullable Object[components.size()];
        boolean hasDrafts = false;
        for (int i = 0; i < values.length; i++) {
            Component component = components.get(i);
            String below = component.keyBelow(key, texts);
            Object given = given(component, fallback, key, texts);
            if (component.byDefault() == null) {
                values[i] = texts.require(below, () -> component.part().read(below, given, texts));
            } else if (given != null || component.part().isSet(below, texts)) {
                boolean isDraft = given == null && component.part().unwrapped() instanceof BoundType;
                values[i] = isDraft ? null : component.part().read(below, given, texts);
                hasDrafts |= isDraft;
            }
        }
        if (hasDrafts && texts.faultCount() == faultsBefore) {
            readDrafts(key, values, fallback, texts);
        }
        return texts.faultCount() == faultsBefore ? texts.made(key, () -> maker.make(values)) : null;
    }

    /** What is nearest to the caller counts: what was given, the annotation, what the type makes by itself. */
    private @Nullable Object given(Component component, @Nullable Object fallback, String key, ComponentTexts texts) {
        Object given = component.of(fallback, texts, key);
        Object declared = given == null ? component.declared() : given;
        return declared == null ? component.of(ownInstance, texts, key) : declared;
    }

    /** Where a default method gives a record or interface that keys change in part, it is asked when all else is there. */
    private void readDrafts(String key, @Nullable Object[] values, @Nullable Object fallback, ComponentTexts texts) {
        Object draft = texts.made(key, () -> maker.draft(values));
        for (int i = 0; i < values.length && draft != null; i++) {
            Component component = components.get(i);
            Function<Object, @Nullable Object> byDefault = component.byDefault();
            String below = component.keyBelow(key, texts);
            if (byDefault != null
                    && values[i] == null
                    && component.part().unwrapped() instanceof BoundType
                    && given(component, fallback, key, texts) == null
                    && component.part().isSet(below, texts)) {
                Object base = texts.made(below, () -> byDefault.apply(draft));
                values[i] = base == null ? null : component.part().read(below, base, texts);
            }
        }
    }

    @Override
    public boolean fits(KeyPath path, int from, boolean withDots) {
        return spellings.stream().anyMatch(each -> {
            int next = path.after(from, each.name());
            return next >= 0 && each.reader().fits(path, next, withDots);
        });
    }

    /** Whether that part of the path names a component that has keys below its own. */
    boolean hasNested(KeyPath path, int part) {
        return spellings.stream()
                .anyMatch(each ->
                        path.after(part, each.name()) >= 0 && !(each.reader().unwrapped() instanceof Scalar));
    }
}
