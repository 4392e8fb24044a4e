package dev.confab.cli.image;

import dev.confab.cli.ExitCode;
import dev.confab.cli.Main;
import org.graalvm.nativeimage.VMRuntime;

/** The program as a native executable. GraalVM reads none of its arguments, so options for the runtime come from the environment. */
public final class NativeMain {

    private NativeMain() {}

    public static void main(String[] arguments) {
        try {
            JavaOptions.apply(System.getenv().getOrDefault(JavaOptions.VARIABLE, ""));
            // GraalVM does this only if it parses the arguments. Without it, SIGTERM would run no shutdown hook.
            VMRuntime.initialize();
        } catch (IllegalArgumentException e) { // also if sizes contradict each other
            System.err.println(e.getMessage());
            System.exit(ExitCode.WRONG_CALL);
        }
        Main.main(arguments);
    }
}
