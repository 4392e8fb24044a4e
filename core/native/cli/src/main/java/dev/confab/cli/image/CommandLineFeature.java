package dev.confab.cli.image;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.confab.cli.Main;
import java.io.Console;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeReflection;
import org.graalvm.nativeimage.hosted.RuntimeResourceAccess;

/** Registers what the command line reflects on. It runs in each build of the executable, so a new command or record needs no entry. */
public final class CommandLineFeature implements Feature {

    @Override
    public void beforeAnalysis(BeforeAnalysisAccess access) {
        try {
            registerCommands(access);
            RuntimeReflection.register(Console.class.getMethod("isTerminal"));
        } catch (IOException | URISyntaxException | NoSuchMethodException e) {
            throw new IllegalStateException("cannot register the classes of the command line", e);
        }
        access.registerSubtypeReachabilityHandler((during, type) -> registerRecord(type), Record.class);
        RuntimeResourceAccess.addResource(Main.class.getModule(), "simplelogger.properties");
    }

    /** picocli creates and fills the classes that have its annotations or implement its interfaces. */
    private static void registerCommands(FeatureAccess access) throws IOException, URISyntaxException {
        Path jar = Path.of(
                Main.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (FileSystem content = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.walk(content.getPath("dev"))) {
            List<Path> classes =
                    files.filter(file -> file.toString().endsWith(".class")).toList();
            for (Path file : classes) {
                if (Files.readString(file, ISO_8859_1).contains("picocli/CommandLine$")) {
                    String name = file.toString().replaceFirst("\\.class$", "").replace('/', '.');
                    registerMembers(access.findClassByName(name));
                }
            }
        }
        registerMembers(access.findClassByName("picocli.CommandLine$AutoHelpMixin"));
        registerMembers(access.findClassByName("picocli.CommandLine$HelpCommand"));
    }

    private static void registerMembers(Class<?> type) {
        RuntimeReflection.register(type);
        RuntimeReflection.register(type.getDeclaredConstructors());
        RuntimeReflection.register(type.getDeclaredMethods());
        RuntimeReflection.register(type.getDeclaredFields());
    }

    /** Any of Confab's records may be printed as JSON, or read from a file such as a plan. */
    private static void registerRecord(Class<?> type) {
        if (type.isRecord() && type.getName().startsWith("dev.confab.")) {
            RuntimeReflection.register(type);
            RuntimeReflection.registerAllRecordComponents(type);
            RuntimeReflection.register(type.getDeclaredConstructors());
            for (RecordComponent component : type.getRecordComponents()) {
                RuntimeReflection.register(component.getAccessor());
            }
        }
    }
}
