package dev.confab.internal.state.seal;

import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sealed prefixes of one state; get them from {@link State#seals}. Before {@link Rules#SEALING} there are none. Immutable. */
public final class Seals {

    /** The only key of {@link SystemNamespaces#sealRecord}. */
    static final String PUBLIC_KEY = "public-key";

    public static final Seals NONE = new Seals(Collections.emptySortedMap());

    private final SortedMap<String, Seal> byPrefix;

    private Seals(SortedMap<String, Seal> byPrefix) {
        this.byPrefix = byPrefix;
    }

    /** Goes through all namespaces, and leaves out malformed records. A bundle's state has no rules, and keeps the seals of the state that it was made from. */
    public static Seals read(State state) {
        ClusterSettings settings = state.settings();
        if (settings.isFounded() && settings.version() < Rules.SEALING) {
            return NONE;
        }
        SortedMap<String, Seal> found = new TreeMap<>();
        state.forEachNamespace((name, namespace) -> {
            String publicKey = SystemNamespaces.isSealRecord(name) ? namespace.value(PUBLIC_KEY) : null;
            if (publicKey != null) {
                Seal.parse(SystemNamespaces.subject(name), publicKey).ifPresent(seal -> found.put(seal.prefix(), seal));
            }
        });
        return found.isEmpty() ? NONE : new Seals(Collections.unmodifiableSortedMap(found));
    }

    /** Returns the command that seals the prefix to that raw public key, in place of its present one. */
    public static Command seal(String prefix, byte[] publicKey) {
        String place = SystemNamespaces.sealRecord(Prefixes.require(prefix));
        Operation put = new Operation.Put(place, PUBLIC_KEY, Base64.getEncoder().encodeToString(publicKey));
        return new Command.Update(List.of(), List.of(put), true);
    }

    public boolean isEmpty() {
        return byPrefix.isEmpty();
    }

    /** All of them, sorted by prefix. */
    public Collection<Seal> all() {
        return byPrefix.values();
    }

    /** Returns the seal that covers that namespace of the application, or null. */
    public @Nullable Seal of(String namespace) {
        return byPrefix.isEmpty() ? null : Prefixes.find(byPrefix, namespace);
    }

    public boolean covers(String namespace) {
        return of(namespace) != null;
    }

    /**
     * The sealed prefixes that are the next higher layer of that namespace, as {@code prod/orders/secrets} is of {@code prod/orders}. In
     * the layout of {@code confab migrate}, so is {@code prod/shared/secrets} of {@code prod}.
     */
    public List<String> directlyAbove(String namespace) {
        String path = namespace.equals("global") ? "" : namespace + "/";
        return under(namespace, path)
                .filter(prefix -> prefix.indexOf('/', path.length()) < 0 || prefix.equals(path + "shared/secrets"))
                .toList();
    }

    /** The sealed prefixes named {@code secrets} that are further down that namespace's path than those {@link #directlyAbove} it. */
    public List<String> secretsFurtherAbove(String namespace) {
        Set<String> direct = Set.copyOf(directlyAbove(namespace));
        return under(namespace, namespace + "/")
                .filter(prefix -> prefix.endsWith("/secrets") && !direct.contains(prefix))
                .toList();
    }

    private Stream<String> under(String namespace, String path) {
        return byPrefix.isEmpty() || covers(namespace)
                ? Stream.empty()
                : byPrefix.subMap(path, path + Character.MAX_VALUE).keySet().stream();
    }

    /** Whether that value of that namespace is ciphertext. */
    public boolean isCiphertext(String namespace, String value) {
        return !byPrefix.isEmpty() && SealedText.isSealed(value) && covers(namespace);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof Seals that && byPrefix.equals(that.byPrefix));
    }

    @Override
    public int hashCode() {
        return byPrefix.hashCode();
    }
}
