package dev.confab.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of one {@code reachability-metadata.json}. Each entry has a condition: the class of Confab that needs it. So the file adds
 * nothing to an image in which Confab is not reachable.
 */
final class Metadata {

    static final String FIELDS = "\"allDeclaredFields\": true";
    static final String CONSTRUCTORS = "\"allDeclaredConstructors\": true";
    static final String METHODS = "\"allDeclaredMethods\": true";
    static final String PUBLIC_METHODS = "\"allPublicMethods\": true";
    static final String UNSAFE_ALLOCATION = "\"unsafeAllocated\": true";

    /** What core/pom.xml relocates. Shade does not rewrite resources. */
    private static final String ENGINE =
            "^(io\\.atomix|com\\.esotericsoftware(?!\\.kryo\\.kryo5)|org\\.objenesis|com\\.google\\.common)\\.";

    private final Map<String, Set<String>> types = new TreeMap<>();
    private final Set<String> resources = new TreeSet<>();

    static String method(String name) {
        return "\"methods\": [{\"name\": \"" + name + "\", \"parameterTypes\": []}]";
    }

    static String field(String name) {
        return "\"fields\": [{\"name\": \"" + name + "\"}]";
    }

    /** Without members, the type can be found by its name, and its members can be listed. */
    void addType(String ifReached, String type, String... members) {
        add(ifReached, '"' + type.replaceFirst(ENGINE, "dev.confab.engine.$0") + '"', members);
    }

    void addProxy(String ifReached, String type) {
        add(ifReached, "{\"proxy\": [\"" + type + "\"]}");
    }

    void addResources(String ifReached, String glob) {
        resources.add(condition(ifReached) + ", \"glob\": \"" + glob + '"');
    }

    String toJson() {
        Stream<String> reflection = types.entrySet().stream()
                .map(type -> Stream.concat(Stream.of(type.getKey()), type.getValue().stream())
                        .collect(Collectors.joining(", ")));
        return "{\n\"reflection\": " + array(reflection.toList()) + ",\n\"resources\": " + array(resources) + "\n}\n";
    }

    private void add(String ifReached, String type, String... members) {
        types.computeIfAbsent(condition(ifReached) + ", \"type\": " + type, first -> new TreeSet<>())
                .addAll(Set.of(members));
    }

    private static String condition(String ifReached) {
        assertThat(mayInitializeItsSubclass(LibraryClass.load(ifReached)))
                .as("%s may create its subclasses in its static initializer; choose another condition", ifReached)
                .isFalse();
        return "\"condition\": {\"typeReached\": \"" + ifReached + "\"}";
    }

    /**
     * With such a class as a condition, a build fails now and then with "mismatch with existing registration": two threads of GraalVM 25
     * simulate the cycle of initializers, and only the slower one keeps the check of the condition.
     */
    private static boolean mayInitializeItsSubclass(Class<?> type) {
        return Stream.of(type.getNestMembers()).anyMatch(member -> member != type && type.isAssignableFrom(member))
                && Stream.of(type.getDeclaredFields()).anyMatch(field -> field.getType() == type);
    }

    private static String array(Collection<String> entries) {
        return entries.stream().map(entry -> "  {" + entry + "}").collect(Collectors.joining(",\n", "[\n", "\n]"));
    }
}
