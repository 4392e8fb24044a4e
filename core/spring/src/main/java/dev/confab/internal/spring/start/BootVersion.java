package dev.confab.internal.spring.start;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.util.ClassUtils;

/** Checks the version of Spring Boot before anything calls a method that an older one lacks. */
public final class BootVersion {

    private static final Pattern TOO_OLD = Pattern.compile("([12]|3\\.[012])\\..*");

    private BootVersion() {}

    /** False also for Spring without Boot. */
    public static boolean isSupported() {
        return ClassUtils.isPresent("org.springframework.boot.SpringBootVersion", BootVersion.class.getClassLoader())
                && isSupported(SpringBootVersion.getVersion());
    }

    /** The version can be null only before Spring Boot 3. */
    public static boolean isSupported(@Nullable String version) {
        return version != null && !TOO_OLD.matcher(version).matches();
    }

    static void require() {
        if (!isSupported()) {
            throw new IllegalStateException(
                    "Confab needs Spring Boot 3.3 or later, found " + SpringBootVersion.getVersion()
                            + "; upgrade it, or remove confab.namespace and start the node with Confab.start(...)");
        }
    }
}
