package dev.confab.internal.node;

import dev.confab.Confab;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Request;
import dev.confab.internal.write.BatchFactory;
import dev.confab.model.RequestId;
import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** Proposes commands as a leader's own, which no API and no peer can do. */
public final class LeaderCommands {

    private LeaderCommands() {}

    /** Puts the command into that node's ledger, which refuses it unless it leads. */
    public static CompletableFuture<?> propose(Confab voter, Command command) throws ReflectiveOperationException {
        Node node = NodeAccess.CONFAB.get().node(voter);
        Field agreement = Node.class.getDeclaredField("agreement");
        agreement.setAccessible(true);
        Head seen = node.head();
        RequestId id = new RequestId(ThreadLocalRandom.current().nextLong(), 1);
        Request request = new Request(id, seen.epoch(), seen.revision(), new Cause("test", "test", ""), command);
        return ((Agreement) agreement.get(node)).lifecycle.ledger().propose(BatchFactory.of(List.of(request)));
    }
}
