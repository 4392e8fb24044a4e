package dev.confab.internal.state.seal;

import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.access.Ongoing;
import dev.confab.schema.Violation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Whether a command may change the record of a sealed prefix. Only one made by {@link Seals#seal} may, whoever sends it. Since it does nothing
 * else, no transaction can nest two prefixes, or seal one and write plaintext there. Pure.
 */
public final class SealChange {

    private SealChange() {}

    /** Returns what forbids a command that is not {@link Command.Checked}; empty also if it changes no record. */
    public static Optional<Violation> obstacle(State state, Command command) {
        String place = null;
        if (command instanceof Command.Update update) {
            place = firstRecord(update.operations(), Operation::namespace);
        } else if (command instanceof Command.Schedule schedule) {
            place = firstRecord(schedule.operations(), Operation::namespace);
        } else if (command instanceof Command.Assign assign) {
            place = firstRecord(assign.assignments(), Assignment::namespace);
        }
        return place == null ? Optional.empty() : obstacle(state, command, SystemNamespaces.subject(place));
    }

    private static <T> @Nullable String firstRecord(List<T> parts, Function<T, String> namespaceOf) {
        for (T part : parts) {
            String namespace = namespaceOf.apply(part);
            if (SystemNamespaces.isSealRecord(namespace)) {
                return namespace;
            }
        }
        return null;
    }

    private static Optional<Violation> obstacle(State state, Command command, String prefix) {
        if (!isWellFormed(command, prefix)) {
            return violation(
                    prefix,
                    "a valid prefix that is given one public key of 32 bytes, in a write of its own",
                    "something else; a prefix is never unsealed, and sealing(prefix).to(key) changes its key");
        }
        Seal above = state.seals().of(prefix);
        if (above == null) {
            return nested(state, prefix).or(() -> ongoing(state, prefix));
        }
        return above.prefix().equals(prefix)
                ? Optional.empty()
                : violation(
                        prefix,
                        "outside all sealed prefixes",
                        "below " + NameRules.abbreviated(above.prefix())
                                + "; prefixes do not nest, and its values are encrypted to the key of that one already");
    }

    private static boolean isWellFormed(Command command, String prefix) {
        List<Operation> operations = command instanceof Command.Update update ? update.operations() : List.of();
        return operations.size() == 1
                && operations.get(0) instanceof Operation.Put put
                && put.key().equals(Seals.PUBLIC_KEY)
                && Seal.parse(prefix, put.value()).isPresent();
    }

    private static Optional<Violation> nested(State state, String prefix) {
        return state.seals().all().stream()
                .filter(seal -> Prefixes.covers(prefix, seal.prefix()))
                .findFirst()
                .flatMap(below -> violation(
                        prefix,
                        "free of sealed prefixes",
                        "above " + NameRules.abbreviated(below.prefix())
                                + "; prefixes do not nest, so seal the namespaces beside that one separately"));
    }

    /** These would bring plaintext back later. */
    private static Optional<Violation> ongoing(State state, String prefix) {
        Ongoing ongoing = Ongoing.in(state, namespace -> Prefixes.covers(prefix, namespace));
        if (!ongoing.rollouts().isEmpty()) {
            return violation(
                    prefix,
                    "free of open rollouts when it is first sealed",
                    "in rollout " + ongoing.rollouts().get(0).id() + "; promote or abort it first");
        }
        return ongoing.pending().stream()
                .findFirst()
                .flatMap(first -> violation(
                        prefix,
                        "free of scheduled changes and temporary values when it is first sealed",
                        "in use by " + ongoing.pending().size() + " of them, the first due at "
                                + first.entry().due() + "; wait for them or cancel them"));
    }

    private static Optional<Violation> violation(String prefix, String expected, String came) {
        return Optional.of(
                new Violation(SystemNamespaces.sealRecord(prefix), Seals.PUBLIC_KEY, Seals.PUBLIC_KEY, expected, came));
    }
}
