package dev.confab.internal.access;

import java.lang.invoke.MethodHandles;
import org.jspecify.annotations.Nullable;

/**
 * Lets internals use members of an API type that programs must not see, as {@code SharedSecrets} does in the JDK: the type registers
 * an accessor in its static initializer, and the internals ask for it here. Thread-safe.
 *
 * @param <A> a function, or an interface with a method for each such member
 */
public final class ApiAccess<A> {

    private final Class<?> type;
    private volatile @Nullable A accessor;

    private ApiAccess(Class<?> type) {
        this.type = type;
    }

    /** Returns the access to a public type of the API, which need not be initialized yet. */
    public static <A> ApiAccess<A> to(Class<?> type) {
        return new ApiAccess<>(type);
    }

    /** The same for a type that the caller's package must not name. */
    public static <A> ApiAccess<A> to(String typeName) {
        try {
            return to(Class.forName(typeName, false, ApiAccess.class.getClassLoader()));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    typeName + " must be on the class path, and a native image must be built with GraalVM 25 or later",
                    e);
        }
    }

    /** Called by the type itself, in its static initializer. */
    public void register(A made) {
        accessor = made;
    }

    public A get() {
        A known = accessor;
        return known != null ? known : initialize();
    }

    private A initialize() {
        try {
            ApiAccess.class.getModule().addReads(type.getModule()); // most API types are in the module above
            MethodHandles.lookup().ensureInitialized(type);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(type + " must be public", e);
        }
        A made = accessor;
        if (made == null) {
            throw new IllegalStateException(type + " must register its accessor in a static initializer");
        }
        return made;
    }
}
