package dev.confab.internal.format;

import dev.confab.format.ConfigFormatException;
import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import dev.confab.model.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A probable mistake that only the reader of a file can see, since a node gets just the values. Immutable.
 *
 * @param source the name of the file or directory
 * @param reason quotes no value
 * @param isRefusal false if it only warns
 */
public record FileFault(Code code, String source, String reason, boolean isRefusal) {

    /** Returns the faults that stop the write, and warns of the others. */
    public static List<FileFault> refusals(List<FileFault> faults, Force force, Consumer<String> warn) {
        List<FileFault> refusals = new ArrayList<>();
        for (FileFault fault : faults) {
            if (fault.isRefusal && !force.covers(fault.code)) {
                refusals.add(fault);
            } else {
                warn.accept(fault.finding().message());
            }
        }
        return refusals;
    }

    /** Returns the exception for some refusals of one file, which tells a programmer how to overrule them. */
    public static ConfigFormatException exception(List<FileFault> refusals) {
        return new ConfigFormatException(
                refusals.get(0).source,
                0,
                0,
                refusals.stream().map(FileFault::reasonInJava).collect(Collectors.joining("; also, ")));
    }

    /** The reason, with the call that overrules it. */
    public String reasonInJava() {
        return reason + ", or use force(\"" + code.text() + "\")";
    }

    public Finding finding() {
        return code.finding(source + ": " + reason);
    }
}
