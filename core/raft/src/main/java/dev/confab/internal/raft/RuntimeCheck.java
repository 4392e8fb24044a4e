package dev.confab.internal.raft;

import dev.confab.internal.text.Log;
import java.util.Collection;

/** Checks for the module {@code jdk.unsupported}, without which the engine can write its files and messages, but not read them. */
final class RuntimeCheck {

    private static final Log LOG = Log.of(RuntimeCheck.class);

    private RuntimeCheck() {}

    /** Throws an {@link IllegalStateException} if it is missing. The only voter just warns, since it reads nothing at its first start. */
    static void checkJdkUnsupported(VoterId self, Collection<VoterId> voters) {
        try {
            Class.forName("sun.reflect.ReflectionFactory");
        } catch (ClassNotFoundException e) {
            if (!voters.stream().allMatch(self::equals)) {
                throw new IllegalStateException("a voter needs the module jdk.unsupported", e);
            }
            LOG.warn(
                    "[{}] this voter can neither restart nor work with others; add the module jdk.unsupported to this Java runtime",
                    self.node());
        }
    }
}
