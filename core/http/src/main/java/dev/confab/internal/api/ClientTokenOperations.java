package dev.confab.internal.api;

import dev.confab.Access;
import dev.confab.QuotaUse;
import dev.confab.access.ExactRead;
import dev.confab.access.Grant;
import dev.confab.access.PermissionDeniedException;
import dev.confab.access.Quota.Resource;
import dev.confab.access.Right;
import dev.confab.internal.api.message.ClientTokenMessages.NewClientToken;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.state.access.ClientTokens;
import dev.confab.internal.state.access.GrantNames;
import dev.confab.internal.state.access.Grants;
import dev.confab.model.LimitExceededException;
import dev.confab.model.Outcome;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Adds and removes the {@link ClientTokens} of the namespaces that the caller administers. */
final class ClientTokenOperations {

    private static final SecureRandom RANDOM = new SecureRandom();

    private static final Duration LIFE_MAX = Duration.ofDays(3_650);

    private ClientTokenOperations() {}

    /** The token is stored last, so a failure leaves no unused token behind. */
    static Record add(Call call) {
        String namespace = administered(call);
        Optional<Instant> end = end(call);
        Write write = Write.byAdministrator(call, namespace);
        if (!call.node().permissions().voters().isSet()) {
            throw new IllegalStateException(
                    "client tokens need TLS with named voters, since any member could forge one otherwise;"
                            + " start the nodes with Tls.voters(...) (--tls-voters), or use a clients file");
        }
        List<ExactRead> granted = new ArrayList<>();
        List<ExactRead> missing = new ArrayList<>();
        for (String layer : layers(call, namespace)) {
            if (!ClientTokens.mayRead(Grants.of(call.state()), namespace, layer)) {
                ExactRead read = new ExactRead(ClientTokens.exactGroup(namespace), layer);
                (tryToGrant(call, read) ? granted : missing).add(read);
            }
        }
        byte[] secret = new byte[ClientTokens.SECRET_BYTES];
        RANDOM.nextBytes(secret);
        String token = end.map(time -> ClientTokens.token(namespace, secret, time))
                .orElseGet(() -> ClientTokens.token(namespace, secret));
        ExactRead stored = ClientTokens.exactReadOf(token).orElseThrow();
        return new NewClientToken(
                write.answer(grant(call, stored)), ClientTokens.id(stored), token, granted, missing, end);
    }

    private static Optional<Instant> end(Call call) {
        Optional<Duration> life = call.query().find("for").map(text -> Query.duration("for", text));
        if (life.filter(time -> time.toSeconds() < 1 || time.compareTo(LIFE_MAX) > 0)
                .isPresent()) {
            throw new IllegalArgumentException("a token's lifetime must be 1s to " + LIFE_MAX.toDays() + "d, was "
                    + life.get().toSeconds() + "s; for one that never expires, give no time");
        }
        return life.map(time -> call.node().permissions().now().plus(time).truncatedTo(ChronoUnit.SECONDS));
    }

    static Record remove(Call call) {
        String namespace = administered(call);
        String id = call.query().require("id");
        Write write = Write.byAdministrator(call, namespace);
        List<ExactRead> found = ClientTokens.all(Grants.of(call.state())).stream()
                .filter(token -> token.namespace().equals(namespace)
                        && ClientTokens.id(token).equals(id))
                .toList();
        if (found.isEmpty()) { // the id is not quoted, since the user may have given the token instead
            throw new Problem(
                    Problem.Type.NOT_FOUND,
                    namespace + " has no client token with that id; confab client list shows the ids");
        } else if (found.size() > 1) {
            throw new IllegalStateException(found.size() + " tokens of " + namespace + " have the id " + id
                    + "; find their principals with confab access, and use confab access revoke");
        }
        return write.answer(call.author()
                .access()
                .revoke(found.get(0).principal(), namespace)
                .join()
                .outcome());
    }

    private static String administered(Call call) {
        String namespace = requireLayer(call.query().part("namespace"));
        requireAdministrator(call, namespace);
        return namespace;
    }

    static void requireAdministrator(Call call, String namespace) {
        call.denial(Right.ADMIN, namespace).ifPresent(denial -> {
            throw denial;
        });
    }

    private static List<String> layers(Call call, String namespace) {
        List<String> added = call.query().all("layer");
        if (added.size() > LayerList.NAMES_MAX) {
            throw new IllegalArgumentException(
                    "an application may have at most " + LayerList.NAMES_MAX + " layers, was given " + added.size());
        }
        return Stream.concat(
                        LayerList.usual(namespace).stream(), added.stream().map(ClientTokenOperations::requireLayer))
                .distinct()
                .toList();
    }

    private static String requireLayer(String name) {
        if (name.contains(Grant.EVERYTHING)) {
            throw new IllegalArgumentException(
                    "a client token is for an application's namespace and layers, without a wildcard, was "
                            + JsonObject.quoted(name));
        }
        return GrantNames.requireNamespace(Call.namespace(name));
    }

    /** Returns false if the caller does not administer that layer. Of a member's certificate, only the voters know that. */
    private static boolean tryToGrant(Call call, ExactRead read) {
        return call.denial(Right.ADMIN, read.namespace()).isEmpty() && isAllowed(() -> grant(call, read));
    }

    /** Makes the write, and returns false if the voters deny it. */
    private static boolean isAllowed(Runnable write) {
        try {
            write.run();
            return true;
        } catch (CompletionException e) {
            if (e.getCause() instanceof PermissionDeniedException) {
                return false;
            }
            throw e;
        }
    }

    private static Outcome grant(Call call, ExactRead read) {
        return grantEvictingExpired(
                call,
                read.namespace(),
                () -> call.author().access().grantExactRead(read.principal(), read.namespace()));
    }

    /** The voters count expired tokens too. So while a quota refuses the grant, this removes one of those and tries again. */
    static Outcome grantEvictingExpired(Call call, String namespace, Supplier<CompletableFuture<Outcome>> grant) {
        while (true) {
            try {
                return grant.get().join();
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof LimitExceededException)
                        || expiredInFullQuota(call, namespace).noneMatch(token -> tryToRevoke(call, token))) {
                    throw e;
                }
            }
        }
    }

    /** The one that expired first comes first. */
    private static Stream<ExactRead> expiredInFullQuota(Call call, String namespace) {
        Instant now = call.node().permissions().now();
        List<String> full = call.confab().access().quotas().stream()
                .filter(use -> Grants.covers(use.prefix(), namespace)
                        && Stream.of(Resource.GRANTS, Resource.NAMESPACES)
                                .anyMatch(
                                        bound -> use.used(bound) >= use.quota().max(bound)))
                .map(QuotaUse::prefix)
                .toList();
        return ClientTokens.all(Grants.of(call.node().replica().state())).stream()
                .filter(token ->
                        ClientTokens.expiryOf(token).filter(now::isAfter).isPresent()
                                && full.stream().anyMatch(prefix -> Grants.covers(prefix, token.namespace())))
                .sorted(Comparator.comparing(
                        token -> ClientTokens.expiryOf(token).orElseThrow()));
    }

    /** If the caller administers another part of the tenant, the node tries it with its own rights. */
    private static boolean tryToRevoke(Call call, ExactRead token) {
        Access access = call.denial(Right.ADMIN, token.namespace()).isEmpty()
                ? call.author().access()
                : call.confab().access();
        return isAllowed(
                () -> access.revoke(token.principal(), token.namespace()).join());
    }
}
