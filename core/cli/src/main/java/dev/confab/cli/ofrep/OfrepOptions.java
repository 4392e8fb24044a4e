package dev.confab.cli.ofrep;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.options.OptionSource;
import java.util.List;
import java.util.Optional;

/** The options below {@code confab.agent.ofrep}, checked. Immutable. */
public record OfrepOptions(Address address, FlagSelection flags, Origins origins) {
    public static final String LISTEN = "agent.ofrep.listen";
    public static final String FLAGS = "agent.ofrep.flags";
    public static final String ORIGINS = "agent.ofrep.origins";
    public static final String IN_A_FILE = "confab.agent.ofrep.listen, .flags and .origins";

    /**
     * Returns them, unless none is given.
     *
     * @throws IllegalArgumentException if one is missing or wrong
     */
    public static Optional<OfrepOptions> find(OptionSource source) {
        Optional<String> listen = source.text(LISTEN);
        List<String> flags = source.findList(FLAGS).orElse(List.of());
        List<String> origins = source.findList(ORIGINS).orElse(List.of());
        if (listen.isEmpty() && flags.isEmpty() && origins.isEmpty()) {
            return Optional.empty();
        } else if (listen.isEmpty() || flags.isEmpty()) {
            throw new IllegalArgumentException(
                    "OFREP needs both --ofrep HOST:PORT and --ofrep-flags, which names the flags"
                            + " that anybody may read, such as 'web.*,new-login'; an options file has " + IN_A_FILE);
        }
        return Optional.of(new OfrepOptions(
                source.made(LISTEN, () -> Address.parse(listen.get().strip())),
                source.made(FLAGS, () -> new FlagSelection(flags)),
                source.made(ORIGINS, () -> Origins.of(origins))));
    }
}
