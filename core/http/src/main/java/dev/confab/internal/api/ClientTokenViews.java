package dev.confab.internal.api;

import dev.confab.access.ExactRead;
import dev.confab.access.Grant;
import dev.confab.internal.api.caller.ClientTokenCaller;
import dev.confab.internal.api.message.ClientTokenMessages.ClientTokenList;
import dev.confab.internal.api.message.ClientTokenMessages.ClientTokenView;
import dev.confab.internal.state.access.ClientTokens;
import dev.confab.internal.state.access.GrantNames;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.text.NameList;
import dev.confab.internal.usage.Clients;
import dev.confab.internal.usage.KnownClient;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes client tokens: who has made them, when they expire, and which clients use them. */
final class ClientTokenViews {

    /** How a client's report names its token. */
    private record TokenKey(String principal, String id) {

        static TokenKey of(KnownClient client) {
            return new TokenKey(client.principal(), client.tokenId());
        }

        static TokenKey of(ExactRead token) {
            return new TokenKey(ClientTokenCaller.nameOf(token), ClientTokens.id(token));
        }
    }

    private ClientTokenViews() {}

    /** Lists those whose grants the caller may see. */
    static Record list(Call call) {
        String prefix = call.query().find("in").orElse(Grant.EVERYTHING);
        if (!prefix.equals(Grant.EVERYTHING)
                && !AccessOperations.mayInspect(call, GrantNames.requireNamespace(prefix))) {
            ClientTokenOperations.requireAdministrator(call, prefix);
        }
        List<ExactRead> tokens = ClientTokens.all(Grants.of(call.state())).stream()
                .filter(token -> Grants.covers(prefix, token.namespace()))
                .filter(token -> AccessOperations.mayInspect(call, token.namespace()))
                .toList();
        // Only on request, since a revocation must wait for no other node.
        boolean isAsking = call.query().is("instances") && !tokens.isEmpty();
        Clients clients = isAsking ? call.node().surveys().clients().join() : Clients.NONE;
        Map<TokenKey, List<String>> instances = clients.all().stream()
                .collect(Collectors.groupingBy(
                        TokenKey::of, Collectors.mapping(KnownClient::name, Collectors.toList())));
        call.reserveEntries(tokens.size() + (long) clients.all().size());
        return new ClientTokenList(
                tokens.stream()
                        .map(token -> view(
                                call, token, isAsking ? instances.getOrDefault(TokenKey.of(token), List.of()) : null))
                        .toList(),
                unchecked(call, clients));
    }

    private static ClientTokenView view(Call call, ExactRead token, @Nullable List<String> instances) {
        var commit = call.authorship(Grants.of(call.state()).revisionOf(token).orElseThrow());
        return new ClientTokenView(
                token.namespace(),
                ClientTokens.id(token),
                commit.revision(),
                commit.author(),
                commit.time(),
                ClientTokens.expiryOf(token),
                Optional.ofNullable(instances));
    }

    private static List<String> unchecked(Call call, Clients clients) {
        return clients.silentNodes().isEmpty()
                ? List.of()
                : List.of("some nodes did not name their clients"
                        + (call.mayRead(Grant.EVERYTHING) ? ": " + NameList.of(clients.silentNodes()) : ""));
    }

    /** One warning for each token of those clients that expires soon, or has expired. */
    static List<String> expiryWarnings(Call call, Collection<KnownClient> clients) {
        Set<TokenKey> used = clients.stream()
                .filter(client -> !client.tokenId().isEmpty())
                .map(TokenKey::of)
                .collect(Collectors.toSet());
        if (used.isEmpty()) {
            return List.of();
        }
        Instant now = call.node().permissions().now();
        return ClientTokens.all(Grants.of(call.state())).stream()
                .filter(token -> used.contains(TokenKey.of(token)))
                .flatMap(token -> ClientTokens.expiryOf(token)
                        .filter(end -> ClientTokens.expiresSoon(end, now))
                        .map(end -> ClientTokens.describeExpiry(token.namespace(), ClientTokens.id(token), end, now))
                        .stream())
                .toList();
    }
}
