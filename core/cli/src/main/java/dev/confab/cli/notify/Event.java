package dev.confab.cli.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.json.Json;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * One notification. Immutable.
 *
 * @param position with its revision
 * @param subject what sets it apart from others of its type and revision
 * @param summary a sentence with what users wrote, not escaped
 * @param details the further members of its JSON
 */
record Event(Type type, Position position, String subject, String summary, Map<String, Object> details) {

    enum Type {
        CHANGE,
        PROPOSAL_OPENED,
        PROPOSAL_CLOSED,
        ROLLOUT_PAUSED,
        ROLLOUT_PROMOTED,
        ROLLOUT_ABORTED,
        /** The node does not say which rollout, or how it ended. */
        ROLLOUT_ENDED,
        SCHEDULE_DROPPED,
        GAP,
        RESTORED,
        REFUSED;

        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** At the last revision that may be missing. */
    static Event gap(Position position, long from, long to) {
        return new Event(
                Type.GAP,
                position.at(to),
                Long.toString(from),
                "Events of " + position.prefix()
                        + " may be missing: the node's history cannot give all of the revisions " + from + " to " + to,
                Json.object("from", from));
    }

    /** At the position after which the events of the new history begin. */
    static Event restored(Position start) {
        return new Event(
                Type.RESTORED,
                start,
                "",
                "The cluster was restored, recovered or replaced. Earlier changes of " + start.prefix()
                        + " may be undone, and some may be posted again",
                Map.of());
    }

    /** What is posted in place of this one, if the receiver does not take it. It has nothing that a writer chose. */
    Event refused() {
        return new Event(
                Type.REFUSED,
                position,
                id(),
                "Revision " + position.revision() + ": the webhook refused an event of the type " + type.label()
                        + "; see confab history --in " + position.prefix(),
                Json.object("event", id()));
    }

    /** The same on each delivery. The token names the history, so revisions that repeat after a restore get other ids. */
    String id() {
        String name = String.join("\n", position.prefix(), position.token().toString(), type.label(), subject);
        return UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString();
    }
}
