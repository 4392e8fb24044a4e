package dev.confab.internal.format;

import dev.confab.internal.findings.Code;
import dev.confab.internal.format.StoredNamespace.Match;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The profile documents of a file that are left out because no profile was given. If one of their values is stored, an earlier write had
 * its profile, and this one has probably lost it. Immutable.
 *
 * @param ownProfiles those that count if none is given: {@code default}, unless the file activates some
 */
record UnusedDocuments(String source, List<Document> documents, Set<String> ownProfiles) {

    boolean isEmpty() {
        return documents.isEmpty();
    }

    /**
     * Refuses to replace or remove such a value. A sealed one that cannot be compared counts too: naming a profile is cheap, and the
     * default in place of a password is not.
     *
     * @param values all values of the file
     */
    List<FileFault> faults(Map<String, String> values, StoredNamespace stored, Predicate<String> isWritten) {
        Set<String> keys = new LinkedHashSet<>();
        Set<String> profiles = new TreeSet<>();
        boolean isCertain = false;
        for (Document document : documents) {
            for (Map.Entry<String, Scalar> entry : document.values().entrySet()) {
                String key = entry.getKey();
                String text = entry.getValue().text();
                Match match =
                        text.equals(values.get(key)) || !isWritten.test(key) ? Match.OTHER : stored.compare(key, text);
                if (match != Match.OTHER) {
                    keys.add(key + " (line " + entry.getValue().at().line() + ")");
                    profiles.addAll(ProfileFilter.named(List.of(document)));
                    isCertain |= match == Match.SAME;
                }
            }
        }
        if (keys.isEmpty()) {
            return List.of();
        }
        String reason = "no profile is given, so the write " + (isCertain ? "replaces" : "may replace") + " what "
                + stored.name() + " has from the documents for " + ParsedFile.shown(List.copyOf(profiles)) + ": "
                + ParsedFile.shown(List.copyOf(keys)) + "; give the profile, or the profile "
                + String.join(",", ownProfiles) + " if that is meant";
        return List.of(new FileFault(Code.MISSING_PROFILE, source, reason, /* isRefusal= */ true));
    }
}
