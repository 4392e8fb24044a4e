package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Finding;
import dev.confab.model.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The list of all checks. What a write itself certainly breaks is a reason to refuse it; what is only possible, or was broken before, is a
 * warning. Used for one write, by one thread at a time.
 */
public final class Checks {

    /** How many findings of one code a check gives; a last one says how many more there are. */
    static final int FINDINGS_MAX = 10;

    private static final List<Check> ALL = List.of(
            new NamespaceNames(),
            new SpellingCheck(),
            new ListCheck(),
            new TextCheck(),
            new ListEditCheck(),
            new LayerOrder(),
            new DescriptionWarning(),
            new FlagCheck(),
            new SealedTextCheck(),
            new ParentRuleCheck(),
            new ScheduleWarning(),
            new PlaintextCheck(),
            new LogTimeChecks(),
            new UncoveredValues(),
            new QuotaWarnings(),
            new PendingCheck());

    static final Found TOO_COSTLY = Found.warning(
            Code.NOT_CHECKED,
            "the rules of parents and pending changes were not checked, since a rule takes too many steps; simplify its regular expression or JSON Schema");

    private final RuleCache ruleCache;
    private final Encryption encryption;

    /** The states without and with the commit of a write, its outcome, and this node's time. */
    public record Step(State before, State after, Outcome outcome, Instant now) {}

    public Checks(RuleCache ruleCache, Encryption encryption) {
        this.ruleCache = ruleCache;
        this.encryption = encryption;
    }

    /** Is {@code NONE} for nearly all writes of single keys, at the cost of a few lookups. */
    public static Reach reach(State state, Command command, Instant now) {
        Command asked = Command.Checked.unwrapped(command);
        Reach reach = Reach.NONE;
        for (int i = 0; i < ALL.size() && reach != Reach.REFUSES; i++) {
            reach = reach.or(ALL.get(i).reach(state, asked, now));
        }
        return reach == Reach.REFUSES && isNeverRefused(asked) ? Reach.WARNS : reach;
    }

    /** A rollout was checked at its start, and a cancellation is an undo. */
    private static boolean isNeverRefused(Command command) {
        return command instanceof Command.ControlRollout
                || (command instanceof Command.Update update
                        && update.operations().stream()
                                .map(Operation::namespace)
                                .allMatch(SystemNamespaces::isPending));
    }

    /** Runs all checks, for a writer who may read those namespaces. */
    public Verdict run(Command command, Step step, Predicate<String> mayRead) {
        Trial trial = new Trial(command, step, mayRead, new RuleTrial(RuleChecker.forTrial(ruleCache), encryption));
        boolean mayRefuse = reach(step.before(), command, step.now()) == Reach.REFUSES;
        List<Finding> warnings = new ArrayList<>();
        List<Finding> refusals = new ArrayList<>();
        for (Check check : ALL) {
            List<Found> found = find(check, trial);
            addLimited(found, Found::warning, warnings);
            if (mayRefuse) {
                addLimited(found, Found::refusal, refusals);
            }
        }
        return new Verdict(List.copyOf(warnings), List.copyOf(refusals));
    }

    private static List<Found> find(Check check, Trial trial) {
        try {
            return check.find(trial);
        } catch (RuleChecker.TooCostlyException e) {
            return List.of(TOO_COSTLY);
        }
    }

    /** Leaves out what another check has said already. */
    private static void addLimited(List<Found> found, Function<Found, @Nullable String> text, List<Finding> into) {
        List<Finding> all = found.stream()
                .flatMap(one -> Stream.ofNullable(text.apply(one)).map(one.code()::finding))
                .filter(finding -> !into.contains(finding))
                .distinct()
                .toList();
        // By code, or ten findings that are overruled could hide one that is not.
        Map<String, Integer> counts = new LinkedHashMap<>();
        all.stream()
                .filter(each -> counts.merge(each.code(), 1, Integer::sum) <= FINDINGS_MAX)
                .forEach(into::add);
        counts.forEach((code, count) -> {
            if (count > FINDINGS_MAX) {
                into.add(new Finding(code, "and " + (count - FINDINGS_MAX) + " more"));
            }
        });
    }
}
