package dev.confab.internal.watch;

import dev.confab.internal.concurrent.Attachments;
import dev.confab.rollout.Adoption;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps {@link Adoption#clients}, for which the released record has no component. Thread-safe. */
public final class AdoptionOfClients {

    private static final Attachments<Adoption, Optional<Adoption>> CLIENTS = new Attachments<>(Optional.empty());

    private AdoptionOfClients() {}

    /** Returns the first. */
    public static Adoption attach(Adoption nodes, Adoption clients) {
        return CLIENTS.attach(nodes, Optional.of(clients));
    }

    public static Adoption of(Adoption nodes) {
        return CLIENTS.of(nodes)
                .orElseGet(
                        () -> new Adoption(nodes.revision(), true, List.of(), new TreeMap<>(), List.of(), List.of()));
    }
}
