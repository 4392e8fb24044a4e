package dev.confab.cli.notify;

import dev.confab.cli.Failure;
import dev.confab.history.AuditChange;
import dev.confab.internal.api.message.HistoryMessages.AuditedCommit;
import dev.confab.internal.state.rollout.RolloutReason;
import dev.confab.internal.text.Passwords;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Takes out of a commit's reason what must not leave the cluster. Pure. */
final class Reasons {

    /** The console puts this into a reason, to find its write if the answer is lost. */
    private static final Pattern CONSOLE_MARK = Pattern.compile("\\[console \\w+] ?");

    private Reasons() {}

    /** Hides the secrets that those changes have. */
    static String of(AuditedCommit commit, List<AuditChange> changes) {
        String reason = CONSOLE_MARK.matcher(commit.reason()).replaceFirst("");
        reason = RolloutReason.withoutWordsOfApplication(reason, isByNode(commit), "see confab rollout show");
        for (AuditChange change : changes) {
            if (change.what().equals("value") || change.what().equals("candidate")) {
                reason = without(without(reason, change.key(), change.before()), change.key(), change.after());
            }
        }
        return Passwords.inReport(Failure.masked(reason));
    }

    private static boolean isByNode(AuditedCommit commit) {
        return commit.author().equals(commit.node()) || commit.author().startsWith(commit.node() + " (via ");
    }

    private static String without(String reason, String key, Optional<String> value) {
        return reason.isEmpty() || value.isEmpty() ? reason : Passwords.withoutValue(reason, key, value.get());
    }
}
