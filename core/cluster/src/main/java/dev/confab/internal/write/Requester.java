package dev.confab.internal.write;

import dev.confab.internal.findings.Force;
import dev.confab.internal.local.NodeThreads;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * On whose behalf a node asks the leader for something, why, and with which token. Immutable.
 *
 * @param mayRead the namespaces that its warnings may name
 * @param force the findings of checks that only warn; all for an undo
 */
public record Requester(
        String author, String reason, BearerToken token, Predicate<String> mayRead, Origin origin, Force force) {

    /** Where a write comes from, which decides whose turns it waits for. */
    public enum Origin {
        /** Its writes keep the order of their calls. */
        APPLICATION,
        /** A request of the HTTP API. Requests have no order, and must not delay those of other tenants. */
        REQUEST;

        Executor steps(NodeThreads threads) {
            return this == APPLICATION ? threads.writes() : threads.requestWrites();
        }

        /** The warnings of the application's writes must not hold up its next ones. */
        Executor warnings(NodeThreads threads) {
            return this == APPLICATION ? threads.warnings() : threads.requestWrites();
        }
    }

    /** Returns a copy that overrules those refusals. If there are any, its reason ends in {@code (forced)}. */
    public Requester forced(Force by) {
        return by.isNone() ? this : new Requester(author, (reason + " (forced)").strip(), token, mayRead, origin, by);
    }

    /** Without a token, and for a member, which reads everything. */
    public Requester(String author, String reason) {
        this(author, reason, BearerToken.NONE, namespace -> true, Origin.APPLICATION, Force.NONE);
    }
}
