package dev.confab.internal.state.codec;

import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.CommandParts;
import dev.confab.internal.state.DecidedRequests;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.NewerRulesException;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.StateMachine;
import dev.confab.internal.state.access.Caller;
import dev.confab.model.RequestId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * The bytes of all that a voter's state machine holds: the state, the memory of requests, the pending parts. From version 2 of the
 * {@link Rules} on that version comes first, because a voter that does not support it must not go on from there.
 */
public final class StateMachineCodec {

    private static final int FORMAT = 2;
    private static final int FORMAT_WITH_RULES = 3;
    private static final int BYTES_MAX = Integer.MAX_VALUE - 8;

    private StateMachineCodec() {}

    /** Writes the bytes in small pieces. */
    public static void write(StateMachine machine, OutputStream out) throws IOException {
        WireWriter writer = WireWriter.to(out);
        int rules = machine.state().settings().version();
        if (rules == Rules.FIRST) {
            writer.writeByte(FORMAT);
        } else {
            writer.writeByte(FORMAT_WITH_RULES).writeCount(rules);
        }
        writer.writeVarLong(machine.position());
        writer.writeCount(Math.toIntExact(StateCodec.length(machine.state())));
        StateCodec.write(machine.state(), writer.asStream());
        DecidedRequests requests = machine.requests();
        writer.writeVarLong(requests.floor()).writeCount(requests.size());
        requests.forEach((id, decision) -> {
            RequestCodec.writeId(writer, id);
            DecisionCodec.write(writer, decision);
        });
        CommandParts commandParts = machine.commandParts();
        writer.writeCount(commandParts.size());
        commandParts.forEach((id, pending) -> {
            RequestCodec.writeId(writer, id);
            writer.writeVarLong(pending.touched()).writeCount(pending.chunks().size());
            pending.chunks().forEach(writer::writeBytes);
            if (rules >= Rules.GRANTS) {
                Caller caller = pending.caller();
                writer.writeBoolean(caller != null).writeRaw(caller == null ? new byte[0] : CallerCodec.encode(caller));
            }
        });
        writer.flush();
    }

    /**
     * Reads so many bytes in small pieces. If this release does not support the rules it reads the state alone, to be shown: no voter can
     * go on from there.
     *
     * @throws MalformedException where they are damaged or not a state machine's
     * @throws NewerRulesException where a later release wrote them in another format
     * @throws IOException where they cannot be read
     */
    public static StateMachine read(InputStream in, long length) throws IOException {
        WireReader reader = WireReader.of(in, length);
        int rules = readRules(reader);
        long position = reader.readVarLong();
        int stateBytes = reader.readCount(BYTES_MAX);
        if (stateBytes > reader.remaining()) {
            throw new MalformedException(stateBytes + " bytes were announced, " + reader.remaining() + " are left");
        }
        State state = StateCodec.read(reader.asStream(), stateBytes);
        if (!Rules.areKnown(rules)) {
            return new StateMachine(state, new DecidedRequests(), new CommandParts(), position);
        }
        StateMachine machine = new StateMachine(state, readRequests(reader), readParts(reader, rules), position);
        reader.expectEnd();
        return machine;
    }

    private static int readRules(WireReader reader) {
        int format = reader.readByte();
        if (format == FORMAT) {
            return Rules.FIRST;
        }
        if (format < FORMAT) {
            throw new MalformedException("a state machine must have format " + FORMAT + " or later, has " + format);
        }
        int rules = reader.readCount(Integer.MAX_VALUE); // this place never changes
        if (format > FORMAT_WITH_RULES) {
            throw new NewerRulesException("a snapshot of the ledger", rules);
        }
        return rules;
    }

    private static DecidedRequests readRequests(WireReader reader) {
        DecidedRequests requests = new DecidedRequests();
        long floor = reader.readVarLong();
        int count = reader.readCount(DecidedRequests.REMEMBERED_MAX);
        for (int i = 0; i < count; i++) {
            RequestId id = RequestCodec.readId(reader);
            Decision decision = DecisionCodec.read(reader);
            boolean isLastWord = decision instanceof Decision.Decided
                    || decision instanceof Decision.Refused
                    || decision instanceof Decision.Denied
                    || decision instanceof Decision.Invalid
                    || decision instanceof Decision.Unchecked;
            if (!isLastWord || requests.recall(id) != null) {
                throw new MalformedException("the memory of requests must hold one final decision for " + id);
            }
            requests.remember(id, decision);
        }
        requests.restoreFloor(floor);
        return requests;
    }

    private static CommandParts readParts(WireReader reader, int rules) {
        CommandParts commandParts = new CommandParts();
        int count = reader.readCount(CommandParts.PENDING_MAX);
        for (int i = 0; i < count; i++) {
            RequestId id = RequestCodec.readId(reader);
            long touched = reader.readVarLong();
            List<byte[]> chunks = reader.readList(BatchItem.Part.COUNT_MAX, () -> reader.readBytes(BYTES_MAX));
            Caller caller = rules >= Rules.GRANTS && reader.readBoolean() ? CallerCodec.read(reader) : null;
            commandParts.put(id, new CommandParts.Pending(chunks, touched, caller));
        }
        return commandParts;
    }
}
