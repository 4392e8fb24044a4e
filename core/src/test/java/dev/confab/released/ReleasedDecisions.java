package dev.confab.released;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.state.Applied;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Limits;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.StateMachine;
import dev.confab.internal.state.access.Caller;
import dev.confab.internal.state.codec.CallerCodec;
import dev.confab.internal.state.codec.DecisionCodec;
import dev.confab.internal.state.codec.RequestCodec;
import dev.confab.model.RequestId;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.zip.GZIPOutputStream;

/**
 * Writes random commands with what the state machine decides. The cluster begins with the rules before the newest, is soon upgraded, and
 * is continued twice in a new epoch. See {@code released/README.md}.
 */
final class ReleasedDecisions {

    /** In the place of an item's time: there are no more. */
    static final long END = -1;

    private static final int ITEMS = 12_000;
    private static final int ITEMS_BEFORE_UPGRADE = 500;
    private static final int ITEMS_PER_EPOCH = 4_000;
    private static final Epoch FIRST_EPOCH = new Epoch(1, 7);
    private static final List<Caller> CALLERS = List.of(
            Caller.ANONYMOUS,
            Caller.INSECURE,
            Caller.ofCertificate("voter", true),
            Caller.ofCertificate("orders", false),
            Caller.ofToken("user:ann", List.of()),
            Caller.ofToken("user:ann", List.of()).named("Ann (Zürich)"),
            Caller.ofToken("user:bob", List.of("group:ops")).named("bob@acme.example"),
            new Caller(Caller.Role.TOO_LARGE, "user:eve", List.of()));

    private final DataOutputStream out;
    private final RandomChoices random = new RandomChoices();
    private final RandomCommands general = new RandomCommands(random, this::state, this::isNearTheEnd);
    private final RandomListCommands lists = new RandomListCommands(random, this::state, general);
    private final RandomTenantCommands tenants = new RandomTenantCommands(random, this::state);
    private StateMachine machine = new StateMachine();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private int items;

    private ReleasedDecisions(DataOutputStream out) {
        this.out = out;
    }

    /** Writes {@code decisions.gz} into the directory that is named. */
    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0], "decisions.gz");
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
            ReleasedDecisions log = new ReleasedDecisions(out);
            while (log.items < ITEMS) {
                log.appendNext();
            }
            out.writeLong(END);
        }
    }

    static byte[] decisionOf(Applied applied) {
        WireWriter writer = WireWriter.create();
        DecisionCodec.write(writer, applied.decision());
        return writer.toBytes();
    }

    static int chainOf(StateMachine machine) {
        return Arrays.hashCode(machine.state().head().chain().bytes());
    }

    /** Whether the file has a caller before the next item. */
    static boolean hasCallers(StateMachine machine) {
        return machine.state().settings().version() >= Rules.GRANTS;
    }

    /** Returns the state machine that applies the item: a new one if it is the first command of a new ledger. */
    static StateMachine machineFor(BatchItem item, StateMachine present) {
        return item instanceof BatchItem.Whole whole && whole.request().command() instanceof Command.Recover
                ? new StateMachine()
                : present;
    }

    private State state() {
        return machine.state();
    }

    private boolean isNearTheEnd() {
        return items > ITEMS * 3 / 4;
    }

    private void appendNext() throws IOException {
        int newest = Rules.NEWEST.version();
        Epoch epoch = items == 0 ? FIRST_EPOCH : state().head().epoch();
        if (items == 0) {
            append(new Command.Found(new UUID(1, 2), epoch, Limits.DEFAULT, newest - 1), Caller.LEADER, epoch);
        } else if (items == ITEMS_BEFORE_UPGRADE) {
            append(new Command.UpgradeRules(newest), Caller.LEADER, epoch);
        } else if (items % ITEMS_PER_EPOCH == 0) {
            append(new Command.Recover(state(), new Epoch(epoch.counter() + 1, 7), true), Caller.LEADER, epoch);
        } else if (random.nextInt(100) == 0) {
            append(lists.orderChange(now), member(), epoch);
        } else {
            Epoch rival = new Epoch(epoch.counter(), 8);
            Epoch seen = random.nextInt(100) == 0 ? random.oneOf(List.of(FIRST_EPOCH, rival)) : epoch;
            append(command(), random.nextInt(3) == 0 ? member() : Caller.LEADER, seen);
        }
    }

    /** A leader proposes only what the rules of its cluster have. */
    private Command command() {
        Command command = switch (random.nextInt(10)) {
            case 0 -> tenants.next();
            case 1, 2, 3, 4 -> general.next(now);
            default -> lists.next(now);
        };
        return command.isFor(state().settings()) ? command : command();
    }

    private Caller member() {
        Caller caller = random.oneOf(CALLERS);
        return state().settings().version() >= Rules.TENANTS ? caller : caller.named("");
    }

    private void append(Command command, Caller caller, Epoch seen) throws IOException {
        now = now.plus(pause());
        Cause cause = new Cause(random.oneOf(List.of("ann", "node-1")), "node-1", random.oneOf(List.of("", "why")));
        Request request = new Request(new RequestId(7, ++items), seen, state().revision(), cause, command);
        WireWriter writer = WireWriter.create();
        RequestCodec.writeWhole(writer, RequestCodec.encode(request));
        out.writeLong(now.toEpochMilli());
        if (hasCallers(machine)) {
            write(CallerCodec.encode(caller));
        }
        write(writer.toBytes());
        BatchItem item = new BatchItem.Whole(request);
        machine = machineFor(item, machine);
        write(decisionOf(machine.apply(item, caller, now)));
        out.writeInt(chainOf(machine));
    }

    /** Now and then a day passes, and with it the daily use of quotas. */
    private Duration pause() {
        return random.nextInt(500) == 0 ? Duration.ofDays(1) : Duration.ofSeconds(random.nextInt(10));
    }

    private void write(byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
