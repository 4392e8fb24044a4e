package dev.confab.cli.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.text.ShellLine;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says what to write in place of a live path, at which a check finds the old content of another file of its group. What a command
 * reads cannot be seen, so this goes by the text of the command and of its file. Confined to one thread.
 */
final class LivePaths {
    private static final String PATH_CHARACTER = "[\\w./-]";

    private final ManagedFile checked;
    private final List<ManagedFile> others;

    LivePaths(ManagedFile checked, List<ManagedFile> changed) {
        this.checked = checked;
        this.others = changed.stream().filter(file -> !file.equals(checked)).toList();
    }

    /** Empty unless the command or its file names such a path. */
    Optional<String> advice() {
        return namedIn(checked.check().orElseThrow().line())
                .map(other -> "the check names " + other.path() + ", which has the old content until all checks have"
                        + " passed; write " + forShell(other) + " instead")
                .or(() -> namedIn(new String(checked.content(), UTF_8))
                        .map(other -> "the checked file names " + other.path() + ", which has the old content until all"
                                + " checks have passed; if the check reads it, write the relative path "
                                + relative(other) + " instead"));
    }

    /** A script may hide the path. Empty if no other file changes. */
    Optional<String> adviceAfterFailure() {
        return advice().or(() -> others.stream()
                .findFirst()
                .map(other -> "if the check reads " + other.path() + ", which has the old content until all checks"
                        + " have passed, write " + forShell(other) + " instead"));
    }

    private Optional<ManagedFile> namedIn(String text) {
        return others.stream()
                .filter(other -> Stream.of(other.path(), other.target().path()).anyMatch(path -> names(text, path)))
                .findFirst();
    }

    private static boolean names(String text, Path path) {
        String whole = "(?<!" + PATH_CHARACTER + ")" + Pattern.quote(path.toString()) + "(?!" + PATH_CHARACTER + ")";
        return Pattern.compile(whole).matcher(text).find();
    }

    private String forShell(ManagedFile other) {
        return "\"$(dirname \"$CONFAB_FILE\")\"" + ShellLine.of("", "/" + relative(other));
    }

    private String relative(ManagedFile other) {
        Path directory = Objects.requireNonNull(checked.target().path().getParent());
        Path file = other.target().path();
        return (Objects.equals(directory.getRoot(), file.getRoot()) ? directory.relativize(file) : file).toString();
    }
}
