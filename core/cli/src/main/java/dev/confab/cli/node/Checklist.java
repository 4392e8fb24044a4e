package dev.confab.cli.node;

import dev.confab.cli.ExitCode;
import dev.confab.cli.Report;
import dev.confab.internal.api.message.NodeMessages.SetupView;
import dev.confab.internal.api.message.NodeMessages.StatusView;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.NameList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Judges whether a cluster is set up for production. What could not be found out does not pass. Immutable. */
final class Checklist {

    private static final int VOTERS_MIN = 3;
    private static final Verdict OLD_URL =
            unknown("the node behind the URL is older than 0.8.0; ask a newer one, or use --seeds");
    private static final Verdict NEEDS_TLS = missing("needs TLS first");

    private final StatusView status;
    private final Optional<SetupView> setup;

    private enum State {
        OK,
        MISSING,
        UNKNOWN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The nodes that matter for a check. */
    private enum Scope {
        ALL,
        VOTERS
    }

    private record Verdict(State state, String text) {}

    /** The setup is empty if the node behind the URL is too old to ask for it. */
    Checklist(StatusView status, Optional<SetupView> setup) {
        this.status = status;
        this.setup = setup;
    }

    Report report() {
        Map<Check, Verdict> verdicts = new EnumMap<>(Check.class);
        Stream.of(Check.values()).forEach(check -> verdicts.put(check, judge(check)));
        boolean passes = verdicts.values().stream().allMatch(verdict -> verdict.state() == State.OK);
        var checks = verdicts.entrySet().stream()
                .map(each -> Json.object("check", each.getKey().id())
                        .with("state", each.getValue().state().toString())
                        .with("text", each.getValue().text())
                        .with("link", each.getKey().link()))
                .toList();
        StringBuilder text = new StringBuilder();
        verdicts.forEach((check, verdict) -> text.append(line(check, verdict)));
        text.append(passes ? "ready for production\n" : "not ready for production\n");
        return new Report(
                status.leader().isEmpty() ? ExitCode.NO_QUORUM : passes ? ExitCode.DONE : ExitCode.REFUSED,
                text.toString(),
                "",
                Json.object("passes", passes, "checks", checks));
    }

    private static String line(Check check, Verdict verdict) {
        String line =
                String.format(Locale.ROOT, "%-9s%-14s%s", verdict.state(), check.id(), Escapes.line(verdict.text()));
        return verdict.state() == State.OK ? line + "\n" : line + "\n" + " ".repeat(23) + "see " + check.link() + "\n";
    }

    private Verdict judge(Check check) {
        return switch (check) {
            case VOTERS -> voters();
            case PLACES -> places();
            case TLS ->
                hasTls()
                        ? ok("between all nodes")
                        : missing("everybody who reaches a node's port can read and write everything");
            case AUTHORITY -> hasTls() ? authority() : NEEDS_TLS;
            case NAMED_VOTERS -> hasTls() ? namedVoters() : NEEDS_TLS;
            case GRANTS ->
                status.access().equals("enforcing")
                        ? ok("enforced")
                        : missing("not enforced: every member may write everything");
            case BACKUPS -> backups();
            case EXACT_VALUES ->
                having(SetupView::runningExpressions, "whoever may write a value can run code in ", Scope.ALL)
                        .or(() -> unanswered(Scope.ALL))
                        .orElse(ok("no running application evaluates values as code"));
        };
    }

    private Verdict voters() {
        List<String> voters = status.voters();
        if (voters.isEmpty()) {
            return unknown("no node says who votes");
        }
        return voters.size() >= VOTERS_MIN
                ? ok(NameList.of(voters))
                : missing("expected at least " + VOTERS_MIN + ", found only " + NameList.of(voters));
    }

    /** One level is enough: three zones of one region pass. */
    private Verdict places() {
        return status.placement()
                .map(text -> status.survives().isEmpty() ? missing(text) : ok(text))
                .orElse(unknown("no voter has the label host, zone or region"));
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

    /** A shared certificate that no node uses any more looks like any other authority, so only the user can rule that out. */
    private Verdict authority() {
        return having(SetupView::ownAuthority, "the certificate is itself a trusted authority on ", Scope.ALL)
                .or(() -> unanswered(Scope.ALL))
                .or(() -> having(
                                SetupView::severalAuthorities,
                                "make sure that no formerly shared certificate is among the several authorities of ",
                                Scope.ALL)
                        .map(reminder -> ok(reminder.text())))
                .orElse(ok("no node's certificate is an authority"));
    }

    /** Only a leader writes backups, and any voter may become the leader. */
    private Verdict backups() {
        return having(SetupView::noBackups, "the option backups is not set on ", Scope.VOTERS)
                .or(() -> having(SetupView::failingBackups, "confab status says why they fail on ", Scope.VOTERS))
                .or(() -> unanswered(Scope.VOTERS))
                .orElse(
                        status.voters().isEmpty()
                                ? voters()
                                : ok("all voters have the option, and none reports a failure"));
    }

    private Optional<Verdict> having(Function<SetupView, List<String>> nodes, String text, Scope scope) {
        return setup.flatMap(known -> names(nodes.apply(known).stream(), scope)).map(names -> missing(text + names));
    }

    /** A dead node is not asked. It counts only if it is a voter, since a pod that was replaced looks the same. */
    private Optional<Verdict> unanswered(Scope scope) {
        if (setup.isEmpty()) {
            return Optional.of(OLD_URL);
        }
        SetupView known = setup.get();
        Stream<String> silent = Stream.concat(
                known.silent().stream(),
                status.voters().stream()
                        .filter(voter -> !known.answered().contains(voter)
                                && !known.outdated().contains(voter)));
        return Stream.of(
                        names(known.outdated().stream(), scope)
                                .map(names -> "older than 0.8.0, so cannot say: " + names),
                        names(silent, scope).map(names -> "no answer from " + names))
                .flatMap(Optional::stream)
                .reduce((first, second) -> first + "; " + second)
                .map(Checklist::unknown);
    }

    private Optional<String> names(Stream<String> nodes, Scope scope) {
        List<String> names = nodes.filter(
                        node -> scope == Scope.ALL || status.voters().contains(node))
                .distinct()
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(NameList.of(names));
    }

    private static Verdict ok(String text) {
        return new Verdict(State.OK, text);
    }

    private static Verdict missing(String text) {
        return new Verdict(State.MISSING, text);
    }

    private static Verdict unknown(String text) {
        return new Verdict(State.UNKNOWN, text);
    }
}
