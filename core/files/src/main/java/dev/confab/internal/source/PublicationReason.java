package dev.confab.internal.source;

import dev.confab.internal.state.NameRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The reason of a commit that publishes files: {@code orders.yaml sha256=1f2e... git=4d5c...}, however many there are. */
final class PublicationReason {

    private static final int FILES_MAX = 3;
    private static final int NAME_CHARS_MAX = 64;
    private static final int GIT_CHARS_MAX = 64;

    private PublicationReason() {}

    /**
     * @param changed checksums of the files that changed, by name
     * @param gone names of those that are gone
     * @param bytesMax the cluster's limit
     */
    static String of(SortedMap<String, String> changed, List<String> gone, Optional<String> git, long bytesMax) {
        List<String> files = new ArrayList<>();
        changed.forEach((name, checksum) -> files.add(cut(name, NAME_CHARS_MAX) + " sha256=" + checksum));
        gone.forEach(name -> files.add(cut(name, NAME_CHARS_MAX) + " gone"));
        String more = files.size() > FILES_MAX ? " and " + (files.size() - FILES_MAX) + " more" : "";
        String named = files.stream().limit(FILES_MAX).collect(Collectors.joining(", ", "", more));
        return NameRules.cutToBytes(named + git.map(" git="::concat).orElse(""), bytesMax);
    }

    /** What the application says, as one word. */
    static Optional<String> word(Optional<String> git) {
        return git.map(text -> cut(text.strip().replaceAll("[^\\p{Graph}]", "_"), GIT_CHARS_MAX))
                .filter(text -> !text.isEmpty());
    }

    /** Cuts no character in two. */
    private static String cut(String text, int chars) {
        if (text.length() <= chars) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(chars - 1)) ? chars - 1 : chars);
    }
}
