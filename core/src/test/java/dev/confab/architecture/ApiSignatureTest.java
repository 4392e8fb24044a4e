package dev.confab.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What programs see of the API names no internal type. */
class ApiSignatureTest {

    private static final Path REPOSITORY = Path.of("").toAbsolutePath().getParent();

    @Test
    void shouldNameNoInternalType() {
        // given
        List<Class<?>> types = Stream.of("gossip", "core/store", "core/node", "core/http", "core/spring")
                .flatMap(ApiSignatureTest::topLevelTypes)
                .flatMap(ApiSignatureTest::visibleTypes)
                .toList();

        // when
        List<String> leaks = types.stream()
                .flatMap(ApiSignatureTest::signatures)
                .filter(signature -> signature.contains("dev.confab.internal."))
                .toList();

        // then
        assertThat(types).hasSizeGreaterThan(100);
        assertThat(leaks)
                .as(
                        "Programs must not see internal types. Hide these members, and let internals reach them through ApiAccess")
                .isEmpty();
    }

    private static Stream<Class<?>> topLevelTypes(String module) {
        Path root = REPOSITORY.resolve(module).resolve("src/main/java");
        try (Stream<Path> files = Files.walk(root)) {
            return files
                    .map(file -> root.relativize(file).toString().replace(File.separatorChar, '.'))
                    .filter(file -> file.endsWith(".java") && !file.endsWith("package-info.java"))
                    .filter(file -> !file.startsWith("dev.confab.internal."))
                    .<Class<?>>map(file -> load(file.substring(0, file.length() - ".java".length())))
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, ApiSignatureTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a type and the types in it, without those that programs do not see. */
    private static Stream<Class<?>> visibleTypes(Class<?> type) {
        return isVisible(type.getModifiers())
                ? Stream.concat(
                        Stream.of(type),
                        Arrays.stream(type.getDeclaredClasses()).flatMap(ApiSignatureTest::visibleTypes))
                : Stream.empty();
    }

    /** Returns the supertypes and the visible members of a type, with all that they name. */
    private static Stream<String> signatures(Class<?> type) {
        Stream<String> supertypes = Stream.concat(
                        Stream.ofNullable(type.getGenericSuperclass()), Arrays.stream(type.getGenericInterfaces()))
                .map(supertype -> type.getName() + " is a " + supertype.getTypeName());
        Stream<String> members = Stream.<Member[]>of(
                        type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Arrays::stream)
                .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic())
                .map(member -> member instanceof Field field
                        ? field.toGenericString()
                        : ((Executable) member).toGenericString());
        return Stream.concat(supertypes, members);
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
