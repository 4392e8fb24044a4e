package dev.confab.internal.state;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One constant for each {@link Command}: Java 17 checks a switch expression over an enum for completeness, but not one over types. */
public enum CommandKind {
    FOUND(Command.Found.class),
    RECOVER(Command.Recover.class),
    UPGRADE_RULES(Command.UpgradeRules.class),
    CHANGE_LIMITS(Command.ChangeLimits.class),
    UPDATE(Command.Update.class),
    ASSIGN(Command.Assign.class),
    SCHEDULE(Command.Schedule.class),
    TICK(Command.Tick.class),
    CHECKED(Command.Checked.class),
    COMPACT(Command.Compact.class),
    START_ROLLOUT(Command.StartRollout.class),
    CONTROL_ROLLOUT(Command.ControlRollout.class),
    ADMIT_NODES(Command.AdmitNodes.class),
    SYNC(Command.Sync.class);

    private static final Map<Class<?>, CommandKind> BY_TYPE =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(kind -> kind.type, kind -> kind));

    private final Class<? extends Command> type;

    CommandKind(Class<? extends Command> type) {
        this.type = type;
    }

    static CommandKind of(Class<?> type) {
        return Objects.requireNonNull(BY_TYPE.get(type), () -> type + " needs a constant in CommandKind");
    }
}
