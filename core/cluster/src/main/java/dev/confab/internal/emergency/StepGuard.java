package dev.confab.internal.emergency;

import dev.confab.internal.checks.Encryption;
import dev.confab.internal.checks.OffFlags;
import dev.confab.internal.emergency.FileGroups.Match;
import dev.confab.internal.emergency.OpenSteps.Step;
import dev.confab.internal.emergency.OpenSteps.Taken;
import dev.confab.internal.emergency.OpenSteps.Writer;
import dev.confab.internal.findings.Code;
import dev.confab.internal.flags.FlagText;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.GuardedFile;
import dev.confab.internal.text.NameList;
import dev.confab.internal.text.ShellLine;
import dev.confab.model.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares one file with the open steps of its namespace. What a step took away stays away until a file is written that does not have it. A
 * flag that was switched off stays off until a file has it off. Used once.
 */
public final class StepGuard {

    private static final String FORCE = "--force=" + Code.EMERGENCY_STEP.text();

    private final String namespace;
    private final FileGroups file;
    private final boolean isForced;
    private final Predicate<String> isWritten;

    private final Set<String> left = new TreeSet<>();
    private final Map<String, String> switchedOff = new HashMap<>();
    private final Set<String> leftRolledBack = new LinkedHashSet<>();
    private final Set<String> leftOff = new LinkedHashSet<>();
    private final Set<String> endedKeys = new TreeSet<>();
    private final List<String> ends = new ArrayList<>();
    private final List<Finding> warnings = new ArrayList<>();
    private final List<Finding> refusals = new ArrayList<>();

    /**
     * A file on its way into a namespace.
     *
     * @param present the stored values, in their order
     * @param isReplacing whether the keys that it lacks are removed
     * @param encryption opens stored values, if the file has plaintext for a sealed namespace
     */
    public record Write(
            String namespace,
            Map<String, String> present,
            Map<String, String> file,
            boolean isReplacing,
            Encryption encryption) {}

    /**
     * @param isForced whether the steps are overruled
     * @param isWritten false for a key that the caller leaves alone anyway
     */
    public StepGuard(Write write, OpenSteps open, boolean isForced, Predicate<String> isWritten) {
        this.namespace = write.namespace();
        this.file = new FileGroups(write, open);
        this.isForced = isForced;
        this.isWritten = isWritten;
        open.steps().forEach(this::judge);
        // Last, because a rollback may exclude the rules that would go behind "false;".
        open.steps().forEach(step -> step.taken().forEach(this::keepOff));
        open.doubt()
                .filter(any -> !isForced && file.changesAny(isWritten))
                .ifPresent(why -> warnings.add(Code.NOT_CHECKED.finding(
                        why + ", so a file may undo a rollback or a flag off; use another node")));
    }

    public GuardedFile result() {
        return new GuardedFile(file.values(left, switchedOff), left, ends, warnings, refusals);
    }

    public Set<String> leftRolledBack() {
        return leftRolledBack;
    }

    public Set<String> leftOff() {
        return leftOff;
    }

    /** A key of each value for which the write ends a step. */
    public Set<String> endedKeys() {
        return endedKeys;
    }

    private void judge(Step step) {
        List<Taken> kept = new ArrayList<>();
        List<Taken> unknown = new ArrayList<>();
        List<Taken> dropped = new ArrayList<>();
        Map<String, List<Taken>> byKey =
                step.all().collect(Collectors.groupingBy(Taken::key, TreeMap::new, Collectors.toList()));
        for (List<Taken> values : byKey.values()) {
            Map<Match, List<Taken>> matches = values.stream().collect(Collectors.groupingBy(file::match));
            boolean isHeld = values.get(0).offText().isEmpty();
            if (matches.containsKey(Match.UNNAMED) || isHeldOff(values.get(0))) {
                continue;
            }
            if (isHeld && matches.containsKey(Match.SAME)) {
                kept.addAll(matches.get(Match.SAME));
            } else if (isHeld && matches.containsKey(Match.UNKNOWN) && !isForced) {
                unknown.add(values.get(0));
            } else {
                dropped.addAll(values);
            }
        }
        end(step, keysOf(dropped), byKey.size());
        kept.removeIf(taken -> file.changedKeys(taken).stream().noneMatch(isWritten));
        if (isForced) {
            warnOfOverruling(step, writtenKeys(kept));
            return;
        }
        List<Taken> reverted = revertedBeside(kept, dropped);
        if (!reverted.isEmpty()) {
            refuseMixture(step, kept, reverted);
        } else if (!writtenKeys(kept).isEmpty()) {
            leave(step, writtenKeys(kept));
        }
        refuseUnknown(step, writtenKeys(unknown));
    }

    /** Those of the dropped values that may come from the same files as a kept one. */
    private static List<Taken> revertedBeside(List<Taken> kept, List<Taken> dropped) {
        Set<Optional<String>> origins = kept.stream()
                .filter(StepGuard::mayMix)
                .map(taken -> taken.writer().map(Writer::origin))
                .collect(Collectors.toSet());
        return dropped.stream()
                .filter(taken -> mayMix(taken) && !origins.isEmpty())
                .filter(taken -> taken.writer().isEmpty()
                        || origins.contains(Optional.empty())
                        || origins.contains(taken.writer().map(Writer::origin)))
                .toList();
    }

    private static boolean mayMix(Taken taken) {
        return taken.writer().map(Writer::mayMix).orElse(true);
    }

    private static List<String> keysOf(List<Taken> values) {
        return values.stream().map(Taken::key).distinct().toList();
    }

    private void warnOfOverruling(Step step, List<String> keys) {
        List<String> all = new ArrayList<>(keys);
        step.taken().stream()
                .filter(taken ->
                        taken.offText().isPresent() && file.match(taken) != Match.UNNAMED && !file.hasOff(taken))
                .forEach(taken -> all.addAll(writtenKeys(taken)));
        if (!all.isEmpty()) {
            warnings.add(Code.EMERGENCY_STEP.finding(
                    "as forced, this undoes " + step.name() + " for " + NameList.of(all) + " in " + namespace));
        }
    }

    private boolean isHeldOff(Taken taken) {
        return taken.offText().isPresent() && !isForced && !file.hasOff(taken);
    }

    private List<String> writtenKeys(Taken taken) {
        return file.changedKeys(taken).stream()
                .filter(isWritten)
                .filter(key -> !left.contains(key))
                .toList();
    }

    private List<String> writtenKeys(List<Taken> values) {
        return values.stream()
                .flatMap(taken -> writtenKeys(taken).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** A flag that is off may have the revision of a rollback, so the mark for its key would end its flag off too. */
    private void end(Step step, List<String> keys, int allKeys) {
        List<String> named = keys.stream()
                .filter(key -> step.flagOff() || !file.isSwitchedOff(key))
                .toList();
        if (keys.size() == allKeys && (keys.size() > 1 || named.size() < keys.size())) {
            endedKeys.addAll(keys);
            ends.add(EndedSteps.markOf(step.revision()));
        } else {
            endedKeys.addAll(named);
            named.forEach(key -> ends.add(EndedSteps.markOf(step.revision(), key)));
        }
    }

    private void leave(Step step, List<String> keys) {
        keys.forEach(key -> left.addAll(file.keysOfGroup(key)));
        (step.flagOff() ? leftOff : leftRolledBack).addAll(keys);
        warnings.add(Code.EMERGENCY_STEP.finding(step.name() + " changed " + NameList.of(keys) + " in " + namespace
                + ", which is left alone; correct the file, or write what it says with " + FORCE));
    }

    /** If the file has only some of what files wrote, nobody has reviewed what would be in effect. */
    private void refuseMixture(Step step, List<Taken> kept, List<Taken> reverted) {
        Set<Writer> writers =
                kept.stream().flatMap(taken -> taken.writer().stream()).collect(Collectors.toSet());
        boolean isCertain =
                reverted.stream().flatMap(taken -> taken.writer().stream()).anyMatch(writers::contains);
        String keys = NameList.of(kept.stream()
                .flatMap(taken -> file.changedKeys(taken).stream())
                .distinct()
                .toList());
        refusals.add(Code.EMERGENCY_STEP.finding("the file of " + namespace + " would undo " + step.name() + " for "
                + keys
                + ", but not for " + NameList.of(keysOf(reverted))
                + (isCertain ? "" : ", and the history cannot tell whether files wrote them all")
                + "; in the file, set " + keys + " back to what the cluster has, or write that mixture with " + FORCE));
    }

    private void refuseUnknown(Step step, List<String> keys) {
        if (!keys.isEmpty()) {
            refusals.add(Code.EMERGENCY_STEP.finding("the file of " + namespace + " may undo " + step.name() + " for "
                    + NameList.of(keys) + ", whose earlier values are sealed; give the private key to compare them,"
                    + " or write the file with " + FORCE));
        }
    }

    private void keepOff(Taken taken) {
        if (!isHeldOff(taken)
                || file.match(taken) == Match.UNNAMED
                || writtenKeys(taken).isEmpty()) {
            return;
        }
        String key = file.keyInFile(taken).orElse(taken.key());
        if (!leftOff.add(key)) {
            return;
        }
        Optional<String> text = file.switchedOffText(taken);
        text.ifPresentOrElse(off -> switchedOff.put(key, off), () -> left.addAll(file.keysOfGroup(key)));
        warnings.add(Code.EMERGENCY_STEP.finding(
                key + " in " + namespace + " is switched off, and stays so; " + wayOn(taken, key, text)));
    }

    /** A plain {@code false} keeps nothing for {@code flag on} to bring back. */
    private String wayOn(Taken flag, String key, Optional<String> newText) {
        if (file.hasPlainTrue(flag)) {
            return "to switch it on: " + ShellLine.of("confab flag set", namespace, FlagText.nameOf(key), "true");
        }
        return file.keyInFile(flag).isPresent()
                        && newText.or(flag::offText)
                                .flatMap(OffFlags::keptRules)
                                .isPresent()
                ? "to give it the rules of its file: " + OffFlags.onCommand(namespace, key)
                : "to write what its file says, use " + FORCE;
    }
}
