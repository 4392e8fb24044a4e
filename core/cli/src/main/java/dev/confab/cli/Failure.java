package dev.confab.cli;

import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.internal.api.Problem;
import dev.confab.internal.api.message.ValueMessages.ViolationView;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.Passwords;
import dev.confab.model.InvalidValueException;
import dev.confab.schema.Violation;
import java.nio.file.InvalidPathException;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** What a command says of an exception, and the exit code that goes with it. */
final class Failure {

    private static final String UNREADABLE = "decrypted to check the rule";

    /** What the violations of sealed values expect that have an explanation in place of the value. */
    private static final Set<String> EXPLAINED = Set.of(UNREADABLE, "plaintext or a whole sealed text");

    /** A private key as PEM, its Base64 line alone, or PEM in Base64, as Kubernetes prints it. */
    private static final Pattern PRIVATE_KEY = Pattern.compile(
            "(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*-----|\\z)|(?:MC4CAQAwBQYDK2V|LS0tLS1CRUdJTi)[\\w+/=\\r\\n]*");

    private Failure() {}

    static int exitCode(Throwable failure) {
        return switch (Problem.of(failure).type()) {
            case NO_QUORUM, OUTCOME_UNKNOWN, UNAVAILABLE -> ExitCode.NO_QUORUM;
            case BAD_REQUEST -> ExitCode.WRONG_CALL;
            default -> failure instanceof NotJoinedException ? ExitCode.NO_QUORUM : ExitCode.REFUSED;
        };
    }

    /** As {@link #message}, without the passwords of refused values. */
    static String text(Throwable failure) {
        Problem problem = Problem.of(failure);
        return problem.type() == Problem.Type.INVALID_VALUE ? invalid(problem, Failure::shown) : message(failure);
    }

    /** Where the library's message tells a programmer what to call, this tells a user what to type. */
    static String message(Throwable failure) {
        if (failure instanceof InvalidPathException path) {
            return "Java cannot open " + path.getInput() + " (" + path.getReason()
                    + "); if it is not ASCII, set LC_ALL=C.UTF-8";
        }
        Problem problem = Problem.of(failure);
        return switch (problem.type()) {
            case HISTORY_GONE ->
                "the history begins at revision "
                        + problem.details(Problem.Gone.class).oldestReadable() + ", nothing before it can be read";
            case RULES_UPGRADE_REQUIRED ->
                "the cluster decides by the rules of an older release: run upgrade-rules once every node has this one";
            case DENIED -> "denied: " + denial(problem);
            case SEALED -> withCommands(problem.detail());
            case INVALID_VALUE -> invalid(problem, Failure::withCommands);
            default -> problem.detail();
        };
    }

    /** Whether a write was refused because a stored value could not be decrypted. */
    static boolean needsKey(Problem problem) {
        return problem.type() == Problem.Type.SEALED
                || (problem.type() == Problem.Type.INVALID_VALUE
                        && problem.details(Problem.Invalid.class).violations().stream()
                                .anyMatch(violation -> violation.expected().equals(UNREADABLE)));
    }

    /** The violation as text output shows it: the schema itself hides fewer secrets. */
    static Violation shown(Violation violation) {
        if (hasExplanation(violation)) {
            return withCommands(violation);
        }
        String came = violation.came();
        boolean isWord = came.equals("missing") || came.equals("(hidden)");
        return new Violation(
                violation.namespace(),
                violation.key(),
                violation.rule(),
                violation.expected(),
                isWord ? came : Passwords.shown(violation.key(), came));
    }

    private static String invalid(Problem problem, UnaryOperator<Violation> reword) {
        Problem.Invalid members = problem.details(Problem.Invalid.class);
        return String.valueOf(new InvalidValueException(
                        members.violations().stream()
                                .map(ViolationView::toViolation)
                                .map(reword)
                                .toList(),
                        members.count())
                .getMessage());
    }

    /** Returns the text without tokens and private keys, for an error that quotes an argument which the user may have mixed up. */
    static String masked(String text) {
        return PRIVATE_KEY.matcher(TokenSource.masked(text)).replaceAll("<private key>");
    }

    /** For what the library says about the command's own node. */
    static String withOptionNames(String problem) {
        return problem.replace("Tls.voters(...)", "--tls-voters").replace("voters(...)", "--tls-voters");
    }

    private static boolean hasExplanation(Violation violation) {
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
                .replace("unchecked with force()", "unchecked with confab schema set --force");
    }

    /** The rights of a token file are no grants. */
    private static String denial(Problem problem) {
        Grant denied = problem.missingGrant().orElse(null);
        if (denied == null || denied.principal().startsWith("token:")) {
            return Escapes.line(problem.detail());
        }
        String namespace = denied.namespace();
        Right right = denied.right();
        String principal = denied.principal();
        return (principal.isEmpty() ? "a node without TLS" : Escapes.line(principal)) + " needs "
                + GrantTexts.right(right, namespace)
                + (right == Right.ADMIN ? ", or a voter's certificate without a token" : "")
                + GrantTexts.command(principal, namespace, right)
                        .map(command -> "; an administrator can give it with: " + command)
                        .orElse(", which no grant can give");
    }
}
