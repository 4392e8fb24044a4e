package dev.confab.internal.api;

import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.RolloutMessages.RolloutBody;
import dev.confab.internal.api.queue.AnswerBudget;
import dev.confab.internal.schema.JsonText;
import dev.confab.internal.state.State;
import dev.confab.internal.state.quota.Capacity;
import dev.confab.model.Limit;
import dev.confab.model.LimitExceededException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Counts what a JSON body holds before any of it is built, since a value takes far more heap than text. One thread at a time. */
final class BodySize implements JsonText.Listener {
    /** So many values cost little, and are left to the voters, whose refusal says more and is part of a dry run's answer. */
    private static final int UNCHECKED_VALUES_MAX = 4_096;

    /** What a value counts in {@link #BUDGET}; an object or array counts twice. Its copies on the way to the voters take four times that. */
    private static final int VALUE_BYTES = 80;

    /** Shared by all nodes in this process. Separate from the budget for answers, so that readers cannot block writers. */
    private static final AnswerBudget BUDGET = AnswerBudget.ofHeap();

    private final String text;
    private final boolean isRollout;

    /** By depth: the values in the open object or array. */
    private final int[] widths = new int[JsonText.DEPTH_MAX + 1];

    private final Map<Limit, Integer> counts = new EnumMap<>(Limit.class);
    private int depth;
    private String member = "";
    private int values;
    private int containers;
    private int operations;

    /** Counts up to the first mistake, which the parser reports. */
    BodySize(String text, Class<?> type) {
        this.text = text.startsWith("\uFEFF") ? text.substring(1) : text;
        this.isRollout = type == RolloutBody.class;
        JsonText.read(this.text, this);
    }

    /** The limit that the body exceeds, if any. A body may also name what is stored, so the current use is added to each limit. */
    Optional<LimitExceededException> excess(State state) {
        for (Limit limit : counts.keySet()) {
            long max = state.settings().limits().max(limit);
            int count = counts.getOrDefault(limit, 0);
            if (count > max && count > max + Capacity.use(state).getOrDefault(limit, 0L)) {
                return Optional.of(new LimitExceededException(limit, max, count, "the request"));
            }
        }
        return Optional.empty();
    }

    /** Takes room for the values or throws the refusal, and returns what gives the room back. */
    Runnable reserve(String tenant) {
        long bytes = (long) VALUE_BYTES * (values + containers);
        if (values <= UNCHECKED_VALUES_MAX) {
            return () -> {};
        } else if (values > ApiLimits.BODY_VALUES_MAX) {
            throw Problem.ofServer(
                    413, "a body may have " + ApiLimits.BODY_VALUES_MAX + " JSON values, has " + values + "; split it");
        }
        try {
            BUDGET.take(tenant, bytes, 0);
        } catch (Problem e) {
            String lack = "this node's heap has no room for a body of " + values + " JSON values";
            throw e.type() == Problem.Type.UNAVAILABLE
                    ? new Problem(e.type(), lack + " beside other requests; nothing was done, try again in a moment")
                    : Problem.ofServer(413, lack + "; split it, or ask a node with a larger heap");
        }
        return () -> BUDGET.release(tenant, bytes);
    }

    @Override
    public void onName(int from, int to) {
        if (depth == 1) {
            member = JsonText.unescaped(text.substring(from, to));
        }
    }

    @Override
    public void onBegin(boolean isObject) {
        values++;
        containers++;
        widths[depth]++;
        if (depth == 2) {
            switch (member) {
                case "changes", "conditions", "records" -> note(Limit.TRANSACTION_CHANGES, widths[depth]);
                case "namespaces", "values", "rules", "order" -> note(Limit.NAMESPACES, widths[depth]);
                default -> {}
            }
        }
        widths[++depth] = 0;
    }

    @Override
    public void onEnd() {
        depth--;
    }

    @Override
    public void onString(int from, int to) {
        values++;
        if (member.equals("items") || member.equals("records") || (isRollout && member.equals("namespaces"))) {
            note(Limit.TRANSACTION_CHANGES, ++operations);
        } else {
            note(depth == 2 && member.equals("namespaces") ? Limit.NAMESPACES : Limit.NAMESPACE_KEYS, ++widths[depth]);
        }
    }

    @Override
    public void onNumber(int from, int to) {
        onString(from, to);
    }

    @Override
    public void onLiteral(String word) {
        onString(0, 0);
    }

    private void note(Limit limit, int count) {
        if (count > UNCHECKED_VALUES_MAX) {
            counts.merge(limit, count, Math::max);
        }
    }
}
