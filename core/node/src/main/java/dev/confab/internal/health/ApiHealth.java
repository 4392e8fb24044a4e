package dev.confab.internal.health;

import dev.confab.internal.gossip.transport.tls.ServerCertificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a node's status and metrics know of its HTTP API; nothing if it serves none. Thread-safe. */
public final class ApiHealth {
    private final ClientPolls polls;
    private final ExpiringTokens expiringTokens;
    private volatile @Nullable ServerCertificate certificate;
    private volatile Supplier<List<String>> tokenFaults = List::of;
    private volatile Function<List<String>, Stream<String>> tokenFiles = prefixes -> Stream.empty();

    ApiHealth(ClientPolls polls, ExpiringTokens expiringTokens) {
        this.polls = polls;
        this.expiringTokens = expiringTokens;
    }

    /** Called when the API begins to serve. The functions must not block. */
    public void watch(
            @Nullable ServerCertificate certificate,
            Supplier<List<String>> tokenFaults,
            Function<List<String>, Stream<String>> tokenFiles) {
        this.certificate = certificate;
        this.tokenFaults = tokenFaults;
        this.tokenFiles = tokenFiles;
    }

    public Stream<String> tokenFilesIn(List<String> prefixes) {
        return tokenFiles.apply(prefixes);
    }

    public ClientPolls polls() {
        return polls;
    }

    public ExpiringTokens expiringTokens() {
        return expiringTokens;
    }

    public Optional<ServerCertificate> certificate() {
        return Optional.ofNullable(certificate);
    }

    /** Notes, not problems: anybody can cause a refusal, and deleting a token file is a way to revoke it. */
    public List<String> notes() {
        return Stream.of(polls.notes(), expiringTokens.notes(), tokenFaults.get())
                .flatMap(List::stream)
                .toList();
    }
}
