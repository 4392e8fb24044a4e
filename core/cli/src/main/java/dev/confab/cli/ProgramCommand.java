package dev.confab.cli;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Any command of the program; {@code call} returns its exit code. Used once. */
public abstract class ProgramCommand implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec spec;

    protected final ConfabCommand program() {
        return (ConfabCommand) spec().root().userObject();
    }

    /** Prints the report and returns its exit code. */
    protected final int finish(Report report) {
        program().print(report);
        return report.exitCode();
    }

    protected final CommandSpec spec() {
        if (spec == null) {
            throw new IllegalStateException("a command must be part of the program");
        }
        return spec;
    }
}
