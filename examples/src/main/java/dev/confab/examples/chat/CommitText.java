package dev.confab.examples.chat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says who did what and why, with keys but without values. Edit {@link #action} to post more or less. */
final class CommitText {

    private static final int NAMED_MAX = 5;
    private static final Pattern PROPOSAL_KEY = Pattern.compile("proposal-(\\p{XDigit}+)-(secret|claim)");

    /** The console puts this into a reason, to find its write if the answer is lost. */
    private static final Pattern CONSOLE_MARK = Pattern.compile("\\[console \\w+] ?");

    /** A rollout's note is like {@code node a: a setting rejects pool: ...}, and the application's words at its end may quote any value. */
    private static final Pattern WORDS_OF_APPLICATION =
            Pattern.compile("(?s)(rollout r\\d\\S* \\w+, .*?; (?!by )[^:]*: [^:]*): .*");

    private CommitText() {}

    static Optional<String> of(Json commit, String proposalsRoot) {
        List<String> clauses = new ArrayList<>();
        aborts(commit).ifPresent(clauses::add); // first, so that it is not cut off
        String actions = listed(commit.list("changes").stream().map(change -> action(change, proposalsRoot + "/")));
        if (!actions.isEmpty()) {
            clauses.add(commit.text("author") + " " + actions);
        }
        if (clauses.isEmpty()) {
            return Optional.empty();
        }
        String reason = CONSOLE_MARK.matcher(commit.text("reason")).replaceFirst("");
        reason = WORDS_OF_APPLICATION.matcher(reason).replaceFirst("$1");
        return Optional.of("Revision " + commit.text("revision") + ": " + String.join("; ", clauses)
                + (reason.isEmpty() ? "" : " (" + reason + ")"));
    }

    /** Names nobody: the author of an automatic abort is whoever started the rollout. The reason names one who aborted by hand. */
    private static Optional<String> aborts(Json commit) {
        String ids = listed(changes(commit, "rollout")
                .filter(change -> change.text("after").startsWith("aborted"))
                .map(change -> change.text("key")));
        String namespaces = listed(changes(commit, "candidate").map(change -> change.text("namespace")));
        return ids.isEmpty() ? Optional.empty() : Optional.of("rollout " + ids + " was aborted in " + namespaces);
    }

    private static String action(Json change, String proposals) {
        String namespace = change.text("namespace");
        String key = change.text("key");
        Matcher proposal = PROPOSAL_KEY.matcher(key);
        boolean isProposal = namespace.startsWith(proposals) && proposal.matches();
        if (isProposal && key.endsWith("-claim")) { // only a step of an approval
            return "";
        }
        return switch (change.text("what")) {
            case "value" ->
                isProposal
                        ? (change.has("after") ? "opened" : "closed") + " proposal " + proposal.group(1) + " for "
                                + namespace.substring(proposals.length())
                        : (change.has("after") ? "set " : "removed ") + key + " in " + namespace;
            case "order" -> "reordered " + namespace;
            default -> "";
        };
    }

    private static Stream<Json> changes(Json commit, String what) {
        return commit.list("changes").stream()
                .filter(change -> change.text("what").equals(what));
    }

    private static String listed(Stream<String> texts) {
        List<String> all =
                texts.filter(text -> !text.isEmpty()).distinct().sorted().toList();
        int shown = Math.min(all.size(), NAMED_MAX);
        return String.join(", ", all.subList(0, shown))
                + (shown < all.size() ? " and " + (all.size() - shown) + " more" : "");
    }
}
