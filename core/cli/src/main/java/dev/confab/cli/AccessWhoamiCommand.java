package dev.confab.cli;

import dev.confab.Access;
import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.access.Grant;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

@Command(
        name = "whoami",
        description = "Asks the leader who you are, by your token or else your certificate, and lists your grants.",
        footer = {"", "Example:", "  confab access whoami --token-file ~/.confab-token"})
final class AccessWhoamiCommand extends AdminCommand {

    @Override
    Report run(Confab confab, Author author) {
        Access access = author.access();
        List<String> principals = await(access.principals());
        if (principals.isEmpty()) {
            throw new RefusedException("the leader cannot tell who you are: that needs TLS");
        }
        String principal = principals.get(0);
        AccessExplainCommand.warnIfVotersAreUnknown(program(), principal);
        boolean isVoter = access.explain(principal, Grant.EVERYTHING).isVoter();
        List<Grant> grants = access.grants().stream()
                .filter(grant -> principals.contains(grant.principal()))
                .toList();
        String names =
                principals.stream().map(name -> Escapes.line(name) + "\n").collect(Collectors.joining());
        String rights = isVoter ? "a voter's certificate administers everything\n" : GrantTexts.table(grants);
        return Report.done(
                names + "\n" + rights,
                Json.object(
                        "principal",
                        principal,
                        "groups",
                        principals.subList(1, principals.size()),
                        "voter",
                        isVoter,
                        "grants",
                        grants));
    }
}
