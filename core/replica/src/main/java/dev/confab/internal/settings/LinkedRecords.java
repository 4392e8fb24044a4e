package dev.confab.internal.settings;

import dev.confab.internal.text.Log;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.runtime.ObjectMethods;

/**
 * Before version 18 the JDK keeps a reference to the record class whose {@code equals}, {@code hashCode} or {@code toString} it linked
 * last (JDK-8078641), and with it the class loader of an application that was undeployed.
 */
public final class LinkedRecords {

    private static final Log log = Log.of(LinkedRecords.class);
    private static final int FIXED_IN = 18;

    private LinkedRecords() {}

    /** Links these methods for a class of the JDK, so that this is the last one. */
    public static void forget() {
        if (Runtime.version().feature() < FIXED_IN) {
            try {
                MethodHandles.Lookup lookup = MethodHandles.publicLookup();
                MethodHandle text = lookup.findVirtual(String.class, "trim", MethodType.methodType(String.class));
                for (String method : new String[] {"equals", "hashCode", "toString"}) {
                    ObjectMethods.bootstrap(lookup, method, MethodHandle.class, String.class, "text", text);
                }
            } catch (Throwable e) { // what bootstrap declares; nothing of the node depends on it
                log.debug("the JDK still refers to a record", e);
            }
        }
    }
}
