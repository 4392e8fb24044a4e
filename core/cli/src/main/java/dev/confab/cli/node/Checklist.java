package dev.confab.cli.node;

import static dev.confab.cli.node.Verdict.missing;
import static dev.confab.cli.node.Verdict.ok;
import static dev.confab.cli.node.Verdict.unknown;

import dev.confab.internal.api.message.NodeMessages.NodeView;
import dev.confab.internal.api.message.NodeMessages.SetupView;
import dev.confab.internal.api.message.NodeMessages.StatusView;
import dev.confab.internal.text.NameList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Judges whether a cluster is set up for production. What could not be found out does not pass. Immutable. */
final class Checklist {

    private static final int VOTERS_MIN = 3;
    private static final Verdict OLD_URL =
            unknown("the node behind the URL is older than 0.8.0; ask a newer one, or use --seeds");
    private static final Verdict NO_VOTERS = unknown("no node reported the voters; run confab status");
    private static final Verdict NEEDS_TLS = missing("needs TLS first");

    private final StatusView status;
    private final Optional<SetupView> setup;

    /** The nodes that matter for a check. */
    private enum Scope {
        ALL,
        VOTERS
    }

    Checklist(StatusView status, Optional<SetupView> setup) {
        this.status = status;
        this.setup = setup;
    }

    Map<Check, Verdict> verdicts() {
        Map<Check, Verdict> verdicts = new EnumMap<>(Check.class);
        Stream.of(Check.values()).forEach(check -> verdicts.put(check, judge(check)));
        return verdicts;
    }

    private Verdict judge(Check check) {
        return switch (check) {
            case VOTERS -> status.voters().isEmpty() ? NO_VOTERS : voters();
            case PLACES -> places();
            case TLS ->
                hasTls()
                        ? ok("between all nodes")
                        : missing("everybody who reaches a node's port can read and write everything");
            case AUTHORITY -> hasTls() ? authority() : NEEDS_TLS;
            case NAMED_VOTERS -> hasTls() ? namedVoters() : NEEDS_TLS;
            case GRANTS -> grants();
            case BACKUPS -> status.voters().isEmpty() ? NO_VOTERS : backups();
            case EXACT_VALUES ->
                having(SetupView::runningExpressions, Scope.ALL)
                        .map(names -> missing("whoever may write a value can run code in " + names))
                        .or(() -> unanswered(Scope.ALL))
                        .orElse(ok("no running application evaluates values as code"));
        };
    }

    private Verdict voters() {
        List<String> voters = status.voters();
        String reminder = having(SetupView::processDurability, Scope.VOTERS)
                .map(names -> "; with durability=process on " + names + ", a power loss can lose acknowledged writes")
                .orElse("");
        return voters.size() >= VOTERS_MIN
                ? ok(NameList.of(voters) + reminder)
                : missing("expected at least " + VOTERS_MIN + ", found only " + NameList.of(voters) + reminder);
    }

    /** One level is enough: three zones of one region pass. The placement counts only living voters. */
    private Verdict places() {
        if (status.placement().isEmpty()) {
            return unknown("no voter has the label host, zone or region");
        }
        if (!status.survives().isEmpty()) {
            return ok(status.placement().get());
        }
        return setup.flatMap(known -> names(silent(known), Scope.VOTERS))
                .map(names -> unknown("no answer from " + names))
                .orElse(missing(status.placement().get()));
    }

    private boolean hasTls() {
        return setup.map(SetupView::tls)
                .orElseGet(() -> status.nodes().stream()
                        .anyMatch(node -> node.certificate().isPresent()));
    }

    /** The status also names older nodes, if the asked node is connected with them. */
    private Verdict namedVoters() {
        Stream<String> answered = setup.stream().flatMap(known -> known.noVoterNames().stream());
        return names(Stream.concat(answered, status.unprotected().stream()).sorted(), Scope.ALL)
                .map(names -> missing("tls.voters is not set on " + names))
                .or(() -> unanswered(Scope.ALL))
                .orElse(ok("all nodes have tls.voters"));
    }

    /** A formerly shared certificate is known only by the manual's name for it, and not to nodes of 0.8.0; hence the reminder. */
    private Verdict authority() {
        return having(SetupView::ownAuthority, Scope.ALL)
                .map(names -> missing("the certificate is itself a trusted authority on " + names))
                .or(() -> having(SetupView::oldSharedCertificate, Scope.ALL)
                        .map(names -> missing("the shared certificate CN=confab is still trusted on " + names
                                + ", and its key can make any voter; remove it from the trusted authorities")))
                .or(() -> unanswered(Scope.ALL))
                .or(() -> having(SetupView::severalAuthorities, Scope.ALL)
                        .map(names -> ok("several authorities are trusted on " + names
                                + "; remove any certificate that the nodes once shared")))
                .orElse(ok("no node's certificate is an authority"));
    }

    /** A node that is meant to replace a voter needs a voter's certificate, so that is only a reminder. */
    private Verdict grants() {
        if (status.access().equals("observing")) {
            return missing("only observed; read confab access denials, then run confab access enforce");
        }
        if (!status.access().equals("enforcing")) {
            return missing("not enforced: every member may write everything");
        }
        List<String> ofVoters = status.nodes().stream()
                .filter(node -> status.voters().contains(node.node()))
                .flatMap(node -> node.certificate().stream())
                .toList();
        Stream<String> unrestricted = status.nodes().stream()
                .filter(node -> !status.voters().contains(node.node()))
                .filter(node -> node.certificate().filter(ofVoters::contains).isPresent())
                .map(NodeView::node);
        return ok(names(unrestricted, Scope.ALL)
                .map(names -> "enforced, but a voter's certificate gives all rights to " + names)
                .orElse("enforced"));
    }

    /** Only a leader writes backups, and any voter may become the leader. */
    private Verdict backups() {
        return having(SetupView::noBackups, Scope.VOTERS)
                .map(names -> missing("the option backups is not set on " + names))
                .or(() -> having(SetupView::failingBackups, Scope.VOTERS)
                        .map(names -> missing("backups have a problem on " + names + "; confab status names it")))
                .or(() -> unanswered(Scope.VOTERS))
                .orElse(ok("all voters have the option, and none reports a problem"));
    }

    private Optional<String> having(Function<SetupView, List<String>> nodes, Scope scope) {
        return setup.flatMap(known -> names(nodes.apply(known).stream(), scope));
    }

    private Optional<Verdict> unanswered(Scope scope) {
        if (setup.isEmpty()) {
            return Optional.of(OLD_URL);
        }
        return Stream.of(
                        having(SetupView::outdated, scope)
                                .map(names -> "cannot check nodes older than 0.8.0: " + names),
                        names(silent(setup.get()), scope).map(names -> "no answer from " + names))
                .flatMap(Optional::stream)
                .reduce((first, second) -> first + "; " + second)
                .map(Verdict::unknown);
    }

    /** A dead node is not asked. It counts only if it is a voter, since a pod that was replaced looks the same. */
    private Stream<String> silent(SetupView known) {
        return Stream.concat(
                known.silent().stream(),
                status.voters().stream()
                        .filter(voter -> !known.answered().contains(voter)
                                && !known.outdated().contains(voter)));
    }

    private Optional<String> names(Stream<String> nodes, Scope scope) {
        List<String> names = nodes.filter(
                        node -> scope == Scope.ALL || status.voters().contains(node))
                .distinct()
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(NameList.of(names));
    }
}
