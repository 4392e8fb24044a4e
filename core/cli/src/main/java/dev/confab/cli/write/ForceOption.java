package dev.confab.cli.write;

import dev.confab.cli.client.ApiRequest;
import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The option {@code --force} of the commands whose write a check may refuse. */
public final class ForceOption {

    @Option(
            names = "--force",
            arity = "0..1",
            paramLabel = "CODES",
            preprocessor = AttachedCodes.class,
            description =
                    "Overrule the refusals with those codes, as in --force=plaintext, or else all. A forced write is marked in the history.")
    private Force force = Force.NONE;

    /** Takes codes only after an equals sign, so that a bare {@code --force} may stand before an argument that is no code. */
    public static final class AttachedCodes implements IParameterPreprocessor {

        @Override
        @SuppressWarnings("JdkObsolete") // picocli's signature
        public boolean preprocess(Stack<String> args, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            try {
                boolean isBare = " ".equals(info.get("separator"));
                List<String> next = List.of((args.isEmpty() ? "" : args.peek()).split(",", -1));
                if (isBare && Stream.of(Code.values()).map(Code::text).anyMatch(next::contains)) {
                    throw new IllegalArgumentException(
                            "force takes codes after an equals sign, so nothing was done; write --force=" + args.peek()
                                    + ", or put --force last if that word is an argument");
                }
                Force given = isBare ? Force.ALL : Force.parse(args.pop());
                option.setValue(given.and(option.getValue()));
                return true;
            } catch (IllegalArgumentException e) {
                throw new ParameterException(command.commandLine(), "--" + e.getMessage(), e);
            }
        }
    }

    public Force get() {
        return force;
    }

    public ApiRequest addTo(ApiRequest write) {
        return write.forcedBy(force);
    }
}
