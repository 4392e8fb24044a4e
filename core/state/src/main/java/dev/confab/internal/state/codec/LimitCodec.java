package dev.confab.internal.state.codec;

import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.model.Limit;

/** The byte that stands for a limit in commits, decisions and the chain. It never changes. */
final class LimitCodec {

    private LimitCodec() {}

    static WireWriter write(WireWriter writer, Limit limit) {
        return writer.writeByte(code(limit));
    }

    /** Throws {@link MalformedException} where no limit has that byte. */
    static Limit read(WireReader reader) {
        int code = reader.readByte();
        for (Limit limit : Limit.values()) {
            if (code(limit) == code) {
                return limit;
            }
        }
        throw new MalformedException("there is no limit of code " + code);
    }

    private static int code(Limit limit) {
        return switch (limit) {
            case KEY_BYTES -> 1;
            case VALUE_BYTES -> 2;
            case TRANSACTION_BYTES -> 3;
            case TRANSACTION_CHANGES -> 4;
            case NAMESPACE_KEYS -> 5;
            case NAMESPACE_BYTES -> 6;
            case NAMESPACE_NAME_BYTES -> 7;
            case NAMESPACES -> 8;
            case STORE_BYTES -> 9;
            case AUTHOR_BYTES -> 10;
            case REASON_BYTES -> 11;
            case PENDING -> 12;
            case SCHEDULE_AHEAD_MILLIS -> 13;
            case WAITING_WRITES -> 14;
            case WAITING_BYTES -> 15;
        };
    }
}
