package dev.confab.nativeimage;

import dev.confab.format.ConfigFormat;
import dev.confab.internal.format.SourceText;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds the classes that Confab looks up by name, mostly to check for an optional library. */
final class NamedClasses {

    private static final Pattern CLASS = Pattern.compile("([a-z][a-z0-9]*\\.){2,}[A-Z]\\w*");
    private static final Pattern PACKAGE = Pattern.compile("([a-z][a-z0-9]*\\.){2,}");

    /** For classes that {@link Metadata} refuses as a condition: one that is always reached before their lookups. */
    private static final Map<String, String> CONDITIONS =
            Map.of(ConfigFormat.class.getName(), SourceText.class.getName());

    private NamedClasses() {}

    /** If a class has the name of a package as a constant, this assumes that it prefixes each class name with it. */
    static void add(LibraryClass user, Metadata metadata) {
        if (!looksUpClasses(user)) {
            return;
        }
        List<String> texts = user.texts().toList();
        String prefix =
                texts.stream().filter(PACKAGE.asMatchPredicate()).findFirst().orElse("");
        texts.stream()
                .map(text -> prefix + text)
                .filter(CLASS.asMatchPredicate())
                .forEach(name -> metadata.addType(CONDITIONS.getOrDefault(user.name(), user.name()), name));
    }

    private static boolean looksUpClasses(LibraryClass user) {
        return (user.mentions("forName") || user.mentions("ApiAccess"))
                && user.calls()
                        .anyMatch(call -> (call.owner + "." + call.name + call.desc)
                                .matches("(java/lang/Class\\.forName|.*/ApiAccess\\.to)\\(Ljava/lang/String;.*"));
    }
}
