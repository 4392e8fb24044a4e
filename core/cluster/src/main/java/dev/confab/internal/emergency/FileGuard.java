package dev.confab.internal.emergency;

import dev.confab.internal.findings.Code;
import dev.confab.internal.state.GuardedFile;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.PendingKeys;
import dev.confab.internal.state.PendingKeys.Fate;
import dev.confab.internal.text.NameList;
import dev.confab.internal.text.ShellLine;
import dev.confab.model.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps an import or a file source from undoing emergency steps and temporary values, as a plan does.
 *
 * @param beneath by the key of each temporary value, what its expiry restores; empty for a removal
 */
public record FileGuard(StepGuard.Write write, Map<String, Optional<String>> beneath) {

    public GuardedFile guard(OpenSteps open, boolean isForced) {
        if (beneath.isEmpty()) {
            return open.isEmpty()
                    ? GuardedFile.asItIs(write.file())
                    : new StepGuard(write, open, isForced, key -> true).result();
        }
        Set<String> staying = leaveTemporary(GuardedFile.asItIs(write.file())).left();
        return leaveTemporary(new StepGuard(write, open, isForced, key -> !staying.contains(key)).result());
    }

    private GuardedFile leaveTemporary(GuardedFile file) {
        Map<String, String> wanted = file.values();
        Set<String> roots = beneath.keySet().stream().map(Namespace::rootOf).collect(Collectors.toSet());
        Map<String, String> present = new HashMap<>(write.present());
        present.replaceAll((key, text) -> roots.contains(Namespace.rootOf(key)) ? asIn(wanted, key, text) : text);
        Map<String, Optional<String>> restored = new TreeMap<>(beneath);
        restored.replaceAll((key, value) -> value.map(text -> asIn(wanted, key, text)));
        PendingKeys pending = new PendingKeys(present, wanted, beneath.keySet());

        Set<String> left = new TreeSet<>(file.left());
        Map<Fate, List<String>> keys = new TreeMap<>();
        for (String key : restored.keySet()) {
            if (write.isReplacing() || pending.isInFile(key)) {
                Fate fate = pending.fateOf(key, restored);
                keys.computeIfAbsent(fate, any -> new ArrayList<>()).add(key);
                left.addAll(fate == Fate.REPLACED ? Set.of() : pending.withItsList(key));
            }
        }
        List<Finding> warnings = new ArrayList<>(file.warnings());
        keys.forEach((fate, some) -> warnings.add(Code.PENDING_CHANGE.finding("the temporary value of "
                + NameList.of(some) + " in " + write.namespace() + warning(fate, some.get(0)))));
        return new GuardedFile(wanted, left, file.ends(), warnings, file.refusals());
    }

    /** A sealed text counts as its plaintext, if the file has that. */
    private String asIn(Map<String, String> file, String key, String stored) {
        String wanted = file.get(key);
        return wanted != null && wanted.equals(write.encryption().plaintext(write.namespace(), key, stored))
                ? wanted
                : stored;
    }

    private String warning(Fate fate, String key) {
        return switch (fate) {
            case RETURNS_TO_FILE -> " stays; the file has the value that will be restored";
            case LEAVES_FILE ->
                " stays, and its expiry restores another value than the file's; to keep it: "
                        + ShellLine.of("confab pending cancel", write.namespace() + ":" + key);
            case REPLACED -> " is replaced by what the file says, permanently";
        };
    }
}
