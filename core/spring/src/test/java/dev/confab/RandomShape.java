package dev.confab;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/** A random type, as a record for Confab and as one for Spring Boot, whose optional sections are null. */
record RandomShape(Kind kind, Map<String, RandomShape> components, RandomShape element) {

    static final String ID = "id";
    static final String DEFAULT = "default";

    /** In words. Some begin with others, which a variable cannot show. */
    private static final List<String> NAMES = List.of(
            "url",
            "hosts",
            "hosts file",
            "max size",
            "rate limits",
            "rate limits on",
            "allowed host names",
            "http2 pool");

    enum Kind {
        TEXT,
        RECORD,
        OPTIONAL,
        LIST,
        MAP
    }

    static RandomShape record(Random random, int depth) {
        List<String> names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        Map<String, RandomShape> components = new LinkedHashMap<>();
        names.subList(0, 1 + depth + random.nextInt(3)).forEach(name -> components.put(name, of(random, depth)));
        components.put(ID, new RandomShape(Kind.TEXT, Map.of(), null));
        return new RandomShape(Kind.RECORD, components, null);
    }

    private static RandomShape of(Random random, int depth) {
        RandomShape text = new RandomShape(Kind.TEXT, Map.of(), null);
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        boolean holdsTexts = depth == 0 || random.nextBoolean();
        return switch (kind) {
            case TEXT -> text;
            case RECORD -> depth == 0 ? text : record(random, depth - 1);
            case OPTIONAL -> depth == 0 ? text : new RandomShape(kind, Map.of(), record(random, depth - 1));
            case LIST, MAP -> new RandomShape(kind, Map.of(), holdsTexts ? text : record(random, depth - 1));
        };
    }

    static String camel(String words) {
        StringBuilder name = new StringBuilder();
        for (String word : words.split(" ", -1)) {
            name.append(name.isEmpty() ? word.charAt(0) : Character.toUpperCase(word.charAt(0)));
            name.append(word.substring(1));
        }
        return name.toString();
    }

    /** Returns a loader of the records {@code ForConfab} and {@code ForSpring}. */
    URLClassLoader compile(Path directory) throws IOException {
        StringBuilder source = new StringBuilder("import java.util.*;\n");
        declare("ForConfab", false, source);
        declare("ForSpring", true, source);
        Path file = Files.writeString(directory.resolve("Shapes.java"), source);
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-parameters", file.toString())
                != 0) {
            throw new AssertionError(source);
        }
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}, RandomShape.class.getClassLoader());
    }

    /** Adds the records that it needs to the source, and returns its type. */
    private String declare(String name, boolean isForSpring, StringBuilder source) {
        String inner = element == null ? "" : element.declare(name, isForSpring, source);
        if (kind == Kind.RECORD) {
            String parts = components.entrySet().stream()
                    .map(each -> each.getValue().annotation(isForSpring)
                            + each.getValue().declare(name + "_" + camel(each.getKey()), isForSpring, source)
                            + " " + camel(each.getKey()))
                    .collect(Collectors.joining(", "));
            source.append("record " + name + "(" + parts + ") {}\n");
        }
        return switch (kind) {
            case TEXT -> "String";
            case RECORD -> name;
            case OPTIONAL -> isForSpring ? inner : "Optional<" + inner + ">";
            case LIST -> "List<" + inner + ">";
            case MAP -> "Map<String, " + inner + ">";
        };
    }

    private String annotation(boolean isForSpring) {
        String spring = "@org.springframework.boot.context.properties.bind.DefaultValue";
        if (kind == Kind.TEXT) {
            return (isForSpring ? spring : "@dev.confab.settings.Default") + "(\"" + DEFAULT + "\") ";
        }
        return isForSpring && kind != Kind.OPTIONAL ? spring + " " : "";
    }
}
