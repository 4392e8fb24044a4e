package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.access.Permission;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "explain",
        customSynopsis = "confab access explain [OPTIONS] PRINCIPAL (NAMESPACE | --everything)",
        description = "Shows what a principal may do in a namespace, and by which grants.",
        footer = {"", "Example:", "  confab access explain user:bob prod/acme/orders"})
final class AccessExplainCommand extends MemberCommand {

    @Parameters(index = "0", paramLabel = "PRINCIPAL", description = AccessGrantCommand.PRINCIPAL)
    private String principal = "";

    @Parameters(index = "1..*", paramLabel = "NAMESPACE", hideParamSyntax = true)
    private List<String> arguments = List.of();

    @Mixin
    private GrantScope scope = new GrantScope();

    @Override
    List<String> namespaces() {
        return List.of(); // it may have keys only below it
    }

    @Override
    Report run(Confab confab, Author author) {
        Permission permission = confab.access().explain(principal, scope.of(arguments));
        GrantScope.warnIfUnknown(confab, program(), permission.namespace());
        warnIfVotersAreUnknown(program(), principal);
        return Report.done(
                permission
                        .toString()
                        .lines()
                        .map(line -> Escapes.line(line) + "\n")
                        .collect(Collectors.joining()),
                Json.object(
                        "principal", principal,
                        "namespace", permission.namespace(),
                        "mode", GrantTexts.name(permission.mode()),
                        "right", permission.right(),
                        "voter", permission.isVoter(),
                        "grants", permission.grants(),
                        "groupGrants", permission.groupGrants()));
    }

    static void warnIfVotersAreUnknown(ConfabCommand program, String principal) {
        if (principal.startsWith("cert:") && program.settings().voters().isEmpty()) {
            program.warn("without --tls-voters it is unknown whether " + principal
                    + " is a voter's certificate, which administers everything");
        }
    }
}
