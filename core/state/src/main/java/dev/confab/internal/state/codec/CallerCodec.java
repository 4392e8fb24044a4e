package dev.confab.internal.state.codec;

import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.access.Caller;
import java.util.List;

/** The bytes of a caller, in the log and in snapshots. No message of a peer has them. */
public final class CallerCodec {

    /** A role is written as its index here. */
    private static final List<Caller.Role> ROLES = List.of(
            Caller.Role.MEMBER, Caller.Role.VOTER, Caller.Role.LEADER, Caller.Role.TOO_LARGE, Caller.Role.INSECURE);

    /** Stands for a member whose name follows its groups; from rules 5 on. */
    private static final int NAMED_MEMBER = ROLES.size();

    private CallerCodec() {}

    /** Returns at most {@link Caller#BYTES_MAX} bytes: a larger caller becomes a {@link Caller.Role#TOO_LARGE} one. */
    public static byte[] encode(Caller caller) {
        byte[] bytes = whole(caller);
        return bytes.length <= Caller.BYTES_MAX
                ? bytes
                : encode(new Caller(Caller.Role.TOO_LARGE, NameRules.abbreviated(caller.principal()), List.of()));
    }

    public static boolean fits(Caller caller) {
        return whole(caller).length <= Caller.BYTES_MAX;
    }

    private static byte[] whole(Caller caller) {
        boolean isNamed = !caller.name().isEmpty();
        WireWriter writer = WireWriter.create();
        writer.writeCount(isNamed ? NAMED_MEMBER : ROLES.indexOf(caller.role())).writeString(caller.principal());
        writer.writeList(caller.groups(), WireWriter::writeString);
        return (isNamed ? writer.writeString(caller.name()) : writer).toBytes();
    }

    public static Caller read(WireReader reader) {
        int role = reader.readCount(NAMED_MEMBER);
        return new Caller(
                role == NAMED_MEMBER ? Caller.Role.MEMBER : ROLES.get(role),
                reader.readString(Caller.BYTES_MAX),
                reader.readList(Caller.BYTES_MAX, () -> reader.readString(Caller.BYTES_MAX)),
                role == NAMED_MEMBER ? reader.readString(Caller.BYTES_MAX) : "");
    }
}
