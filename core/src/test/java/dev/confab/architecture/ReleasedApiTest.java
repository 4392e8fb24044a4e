package dev.confab.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Programs that were compiled against a release run with the next one. */
class ReleasedApiTest {

    @Test
    void shouldKeepWhatProgramsUse() throws IOException {
        // given
        List<String> released = released();

        // when
        Set<String> present = released.stream()
                .filter(line -> line.startsWith("type "))
                .flatMap(line -> members(line.split(" ")[1]))
                .collect(Collectors.toSet());

        // then
        assertThat(released)
                .as(
                        "Programs use these members. Restore each as it was; to rename or change one, add the new one beside it "
                                + "and deprecate the old one with the replacement named. Records, enums, sealed and functional "
                                + "interfaces must not grow: patterns, switches and lambdas would stop compiling")
                .filteredOn(line -> !present.contains(line))
                .isEmpty();
    }

    private static List<String> released() throws IOException {
        try (InputStream in = ReleasedApiTest.class.getResourceAsStream("/api/released.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    /** Returns a type and its public members, written as in the list; empty if the type is gone. */
    private static Stream<String> members(String name) {
        Class<?> type;
        try {
            type = Class.forName(name, false, ReleasedApiTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            return Stream.empty();
        }
        return Stream.of(
                        Stream.of("type " + name + " " + kind(type)),
                        closedParts(type),
                        Arrays.stream(type.getFields())
                                .map(field -> "field " + name + "." + field.getName() + " "
                                        + field.getType().getTypeName()),
                        Arrays.stream(type.getConstructors())
                                .map(constructor -> "new " + name + parameters(constructor)),
                        Arrays.stream(type.getMethods())
                                .map(method -> "method " + name + "." + method.getName() + parameters(method) + " "
                                        + method.getReturnType().getTypeName()))
                .flatMap(lines -> lines);
    }

    /** What must not grow. */
    private static Stream<String> closedParts(Class<?> type) {
        if (type.isRecord()) {
            return line(
                    "components",
                    type,
                    Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName));
        } else if (type.isEnum()) {
            return line(
                    "constants",
                    type,
                    Arrays.stream(type.getEnumConstants())
                            .map(each -> ((Enum<?>) each).name())
                            .sorted());
        }
        Stream<String> permits = type.isSealed()
                ? line(
                        "permits",
                        type,
                        Arrays.stream(type.getPermittedSubclasses())
                                .map(Class::getName)
                                .sorted())
                : Stream.empty();
        long abstracts = Arrays.stream(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .count();
        return abstracts == 1 ? Stream.concat(permits, Stream.of("functional " + type.getName())) : permits;
    }

    private static Stream<String> line(String what, Class<?> type, Stream<String> names) {
        return Stream.of((what + " " + type.getName() + " " + names.collect(Collectors.joining(","))).strip());
    }

    private static String kind(Class<?> type) {
        if (type.isInterface()) {
            return "interface";
        }
        return type.isEnum() ? "enum" : type.isRecord() ? "record" : "class";
    }

    private static String parameters(Executable called) {
        return Arrays.stream(called.getParameterTypes())
                .map(Class::getTypeName)
                .collect(Collectors.joining(",", "(", ")"));
    }
}
