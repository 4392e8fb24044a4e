package dev.confab.internal.api.approval;

import dev.confab.internal.checks.OffFlags;
import dev.confab.internal.state.NameRules;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes and reads the reasons of the commits that decide on a proposal. Other releases read them too. Anybody can give any
 * reason, so the caller must know that its author had the right to cause what it says. Pure.
 */
final class ProposalReasons {
    static final String CLAIM = "Deciding on a proposal";

    /** How the reason of a removal begins. */
    enum Decision {
        APPROVED("Approved"),
        REJECTED("Rejected"),
        WITHDRAWN("Withdrawn");

        private final String word;

        Decision(String word) {
            this.word = word;
        }

        String reason(Optional<String> why) {
            return word + why.filter(text -> !text.isBlank()).map(". "::concat).orElse("");
        }

        boolean isGivenIn(String reason) {
            return reason.startsWith(word);
        }
    }

    private static final Pattern MARK = Pattern.compile("\\[console \\w+] ?");

    /** Only the first in a reason counts, since the proposer's words follow it. */
    private static final Pattern TITLE =
            Pattern.compile("\\[console \\w+] (Proposal [0-9a-f]{16} \\(revision \\d+\\))");

    private static final String FLAG_OFF = " " + OffFlags.REASON_MARK;

    private ProposalReasons() {}

    /** Returns the reason of the write. It keeps the mark of a proposed {@code flag off} even if the reason is replaced or cut, since plans look for it. */
    static String ofWrite(Proposal proposal, String words, long bytesMax) {
        String whole = "[console node] " + title(proposal) + " of " + proposal.author() + ". " + words;
        return proposal.reason().contains(OffFlags.REASON_MARK)
                ? NameRules.cutToBytes(whole.replace(FLAG_OFF, ""), bytesMax - FLAG_OFF.length()) + FLAG_OFF
                : NameRules.cutToBytes(whole, bytesMax);
    }

    static String ofPlaces(Proposal proposal) {
        return "Places for the new keys that were proposed in revision " + proposal.revision();
    }

    static boolean isOfWrite(Proposal proposal, String reason) {
        Matcher named = TITLE.matcher(reason);
        return named.find() && named.group(1).equals(title(proposal));
    }

    /** Returns a reason as its author typed it. */
    static String withoutMark(String reason) {
        return MARK.matcher(reason).replaceFirst("");
    }

    private static String title(Proposal proposal) {
        return "Proposal " + proposal.name().id() + " (revision " + proposal.revision() + ")";
    }
}
