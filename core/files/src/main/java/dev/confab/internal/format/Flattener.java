package dev.confab.internal.format;

/**
 * Turns a tree into flat keys exactly as Spring's {@code YamlProcessor} does: names are joined with a dot, a name that starts
 * with a bracket is joined without one, elements of a list get their index, and an empty map or list is the empty text. Confined to one thread.
 */
final class Flattener {

    private final SourceText source;
    private final Document flat;

    /** Counted again here: a chain of aliases is deeper than any place in the file. */
    private final Budget budget;

    private long chars;
    private boolean isBelowDottedName;

    private Flattener(SourceText source) {
        this.source = source;
        this.flat = new Document(source);
        this.budget = new Budget(source);
    }

    static Document flatten(SourceText source, Mapping document) {
        Flattener flattener = new Flattener(source);
        flattener.budget.enter(document.at());
        document.entries().forEach((name, tree) -> flattener.addEntry("", name, tree));
        return flattener.flat;
    }

    private void add(String path, Tree tree) {
        if (tree instanceof Scalar scalar) {
            put(path, scalar);
        } else if (tree instanceof Mapping mapping) {
            addMapping(path, mapping);
        } else if (tree instanceof Sequence sequence) {
            addSequence(path, sequence);
        }
    }

    private void addMapping(String path, Mapping mapping) {
        budget.enter(mapping.at());
        if (mapping.entries().isEmpty()) {
            put(path, new Scalar("", mapping.at()).withType(ScalarType.EMPTY_MAP));
        }
        mapping.entries().forEach((name, tree) -> addEntry(path, name, tree));
        budget.leave();
    }

    private void addEntry(String path, String name, Tree tree) {
        boolean wasBelowDottedName = isBelowDottedName;
        isBelowDottedName |= name.contains(".") && !name.startsWith("[");
        add(join(path, name), tree);
        isBelowDottedName = wasBelowDottedName;
    }

    private void addSequence(String path, Sequence sequence) {
        budget.enter(sequence.at());
        if (sequence.elements().isEmpty()) {
            put(path, new Scalar("", sequence.at()).withType(ScalarType.EMPTY_LIST));
        }
        int index = 0;
        for (Tree element : sequence.elements()) {
            add(join(path, "[" + index++ + "]"), element);
        }
        budget.leave();
    }

    static String join(String path, String name) {
        if (path.isBlank()) {
            return name;
        }
        return name.startsWith("[") ? path + name : path + '.' + name;
    }

    private void put(String key, Scalar value) {
        budget.key(value.at());
        chars += key.length() + value.text().length();
        source.check("flatCharsMax", source.limits().flatCharsMax(), chars, value.at());
        flat.put(key, isBelowDottedName ? value.withDottedName() : value);
    }
}
