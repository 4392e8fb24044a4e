package dev.confab.internal.text;

/** Detects a native image of GraalVM, and says how to register what one lacks. */
public final class NativeImage {

    private static final String FILE = "META-INF/native-image/<group>/<artifact>/reachability-metadata.json";

    private NativeImage() {}

    /** Also true while the image is built. */
    public static boolean isRunning() {
        return System.getProperty("org.graalvm.nativeimage.imagecode") != null;
    }

    /** Whether GraalVM has thrown this for lack of metadata. The JVM has neither of these classes. */
    public static boolean isMissingRegistration(Error error) {
        String type = error.getClass().getSimpleName();
        return type.equals("MissingReflectionRegistrationError") || type.equals("UnsupportedFeatureError");
    }

    /** The advice for a record or an interface that is to be bound. */
    public static String howToRegister(Class<?> type) {
        String name = Escapes.json(type.getName());
        return advice(
                "reflection",
                type.isInterface()
                        ? "{\"type\": {\"proxy\": [" + name + "]}}"
                        : "{\"type\": " + name + ", \"allDeclaredConstructors\": true, \"allPublicMethods\": true}");
    }

    /** The advice for resources that match the glob. */
    public static String howToInclude(String glob) {
        return advice("resources", "{\"glob\": " + Escapes.json(glob) + "}");
    }

    private static String advice(String section, String entry) {
        return "add " + entry + " to \"" + section + "\" in " + FILE;
    }
}
