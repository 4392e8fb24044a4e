package dev.confab.architecture;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Finds the types that programs see: those outside {@code dev.confab.internal}. */
final class ApiTypes {

    private static final Path REPOSITORY = Path.of("").toAbsolutePath().getParent();

    private ApiTypes() {}

    static List<Class<?>> all() {
        return Stream.of(
                        "gossip",
                        "core/state",
                        "core/replica",
                        "core/history",
                        "core/files",
                        "core/node",
                        "core/http",
                        "core/spring")
                .flatMap(ApiTypes::topLevelTypes)
                .flatMap(ApiTypes::visibleTypes)
                .toList();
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
            return Class.forName(name, false, ApiTypes.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a type and the types in it, without those that programs do not see. */
    private static Stream<Class<?>> visibleTypes(Class<?> type) {
        return isVisible(type.getModifiers())
                ? Stream.concat(
                        Stream.of(type),
                        Arrays.stream(type.getDeclaredClasses()).flatMap(ApiTypes::visibleTypes))
                : Stream.empty();
    }

    static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
