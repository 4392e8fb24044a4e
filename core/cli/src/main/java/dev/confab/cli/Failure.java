package dev.confab.cli;

import dev.confab.access.PermissionDeniedException;
import dev.confab.access.Right;
import dev.confab.history.HistoryGoneException;
import dev.confab.internal.text.Escapes;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.InvalidValueException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.RulesUpgradeRequiredException;
import dev.confab.schema.Violation;
import dev.confab.sealing.SealedException;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** What a command says of an exception, and the exit code that goes with it. */
final class Failure {

    /** What the violations of sealed values expect that have an explanation in place of the value. */
    private static final Set<String> EXPLAINED =
            Set.of("decrypted to check the rule", "plaintext or a whole sealed text");

    /** A private key as PEM, its Base64 line alone, or PEM in Base64, as Kubernetes prints it. */
    private static final Pattern PRIVATE_KEY = Pattern.compile(
            "(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*-----|\\z)|(?:MC4CAQAwBQYDK2V|LS0tLS1CRUdJTi)[\\w+/=\\r\\n]*");

    private Failure() {}

    static int exitCode(Throwable failure) {
        if (failure instanceof NoQuorumException
                || failure instanceof IndeterminateWriteException
                || failure instanceof NotJoinedException) {
            return ExitCode.NO_QUORUM;
        }
        return failure instanceof IllegalArgumentException ? ExitCode.WRONG_CALL : ExitCode.REFUSED;
    }

    /** As {@link #message}, without the passwords of refused values. */
    static String text(Throwable failure) {
        if (failure instanceof InvalidValueException invalid) {
            List<Violation> shown =
                    invalid.violations().stream().map(Differences::shown).toList();
            return message(new InvalidValueException(shown, invalid.count()));
        }
        return message(failure);
    }

    /** Where the library's message tells a programmer what to call, this tells a user what to type. */
    static String message(Throwable failure) {
        if (failure instanceof HistoryGoneException gone) {
            return "the history begins at revision " + gone.oldestReadable() + ", nothing before it can be read";
        } else if (failure instanceof RulesUpgradeRequiredException) {
            return "the cluster decides by the rules of an older release: run upgrade-rules once every node has this one";
        } else if (failure instanceof PermissionDeniedException denied) {
            return denial(denied);
        } else if (failure instanceof SealedException) {
            return withCommands(String.valueOf(failure.getMessage()));
        } else if (failure instanceof InvalidValueException invalid) {
            List<Violation> violations =
                    invalid.violations().stream().map(Failure::withCommands).toList();
            return String.valueOf(new InvalidValueException(violations, invalid.count()).getMessage());
        } else if (failure instanceof InvalidPathException path) {
            return "Java cannot open " + path.getInput() + " (" + path.getReason()
                    + "); if it is not ASCII, set LC_ALL=C.UTF-8";
        }
        String message = failure.getMessage();
        return message == null ? failure.toString() : message;
    }

    /** Returns the text without tokens and private keys, for an error that quotes an argument which the user may have mixed up. */
    static String masked(String text) {
        return PRIVATE_KEY.matcher(TokenSource.masked(text)).replaceAll("<private key>");
    }

    /** For what the library says about the command's own node. */
    static String withOptionNames(String problem) {
        return problem.replace("Tls.voters(...)", "--tls-voters").replace("voters(...)", "--tls-voters");
    }

    static boolean hasExplanation(Violation violation) {
        return EXPLAINED.contains(violation.expected());
    }

    /** Rewords the violation if it has an explanation. Any other has a user's value, which stays. */
    static Violation withCommands(Violation violation) {
        return hasExplanation(violation)
                ? new Violation(
                        violation.namespace(),
                        violation.key(),
                        violation.rule(),
                        violation.expected(),
                        withCommands(violation.came()))
                : violation;
    }

    /** For the library's explanation of why a value cannot be decrypted; never for a text with a user's value. */
    static String withCommands(String message) {
        return message.replaceAll(
                        "(start the|use a|reseal on a) node with unseal\\(\\.{3}\\) and that key",
                        "give it with --key-file")
                .replaceAll("this node (?=lacks|has )", "this command ")
                .replace("unchecked with force()", "unchecked with --force");
    }

    private static String denial(PermissionDeniedException denied) {
        String who = denied.principal().isEmpty() ? "a node without TLS" : Escapes.line(denied.principal());
        return "denied: " + who + " needs " + GrantTexts.right(denied.right(), denied.namespace())
                + (denied.right() == Right.ADMIN ? ", or a voter's certificate without a token" : "")
                + GrantTexts.command(denied.principal(), denied.namespace(), denied.right())
                        .map(command -> "; an administrator can give it with: " + command)
                        .orElse(", which no grant can give");
    }
}
