package dev.confab.internal.format;

import dev.confab.internal.findings.Code;
import dev.confab.internal.layers.SimilarNames;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The profiles that some files name. One that they lack is probably mistyped, and would put their defaults in place of the values that
 * were meant. Confined to one thread.
 */
public final class FileProfiles {

    private static final String DEFAULT = "default";

    private final Set<String> named = new TreeSet<>();
    private final boolean hasAllFiles;
    private boolean hasChoice;

    private FileProfiles(boolean hasAllFiles) {
        this.hasAllFiles = hasAllFiles;
    }

    /** For a whole directory, in which some file must name each profile. */
    public static FileProfiles ofAllFiles() {
        return new FileProfiles(true);
    }

    /** For one file, or a part of a directory: a profile that they lack may be for other files. */
    public static FileProfiles ofSomeFiles() {
        return new FileProfiles(false);
    }

    public FileProfiles add(ParsedFile file) {
        named.addAll(file.namedProfiles());
        named.addAll(file.activatedProfiles());
        hasChoice |= file.hasProfileDocuments() && !Set.of(DEFAULT).containsAll(file.namedProfiles());
        return this;
    }

    /** Those of the given profiles that no file names. */
    public List<String> unknown(List<String> given) {
        return given.stream()
                .filter(profile -> !profile.equals(DEFAULT) && !named.contains(profile))
                .distinct()
                .toList();
    }

    /** Empty if no given profile seems mistyped, or if the files have no documents to choose from. */
    public List<FileFault> faults(String source, List<String> given) {
        boolean mayBeForOthers =
                !hasAllFiles && given.stream().anyMatch(profile -> !profile.equals(DEFAULT) && named.contains(profile));
        List<String> others =
                named.stream().filter(profile -> !given.contains(profile)).toList();
        List<String> suspect = unknown(given).stream()
                .filter(profile -> !mayBeForOthers || resembles(profile, others))
                .toList();
        if (!hasChoice || suspect.isEmpty()) {
            return List.of();
        }
        String reason = "no document is for the profile " + ParsedFile.shown(suspect) + ", only for "
                + ParsedFile.shown(List.copyOf(named))
                + "; correct the name. If it is meant to change nothing, add a document with only the line"
                + " spring.config.activate.on-profile: " + String.join(",", suspect);
        return List.of(new FileFault(Code.UNKNOWN_PROFILE, source, reason, /* isRefusal= */ true));
    }

    /** By a typo, or as {@code prod} and {@code production} do. */
    private static boolean resembles(String profile, List<String> others) {
        return !SimilarNames.to(profile, others).isEmpty()
                || others.stream().anyMatch(other -> abbreviates(profile, other) || abbreviates(other, profile));
    }

    /** {@code prod-eu} is a profile of its own, and no long form of {@code prod}. */
    private static boolean abbreviates(String start, String whole) {
        return whole.startsWith(start)
                && whole.substring(start.length()).chars().allMatch(Character::isLetter);
    }
}
