package dev.confab.internal.history;

import dev.confab.gossip.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Other nodes that answer as a test says, and are asked in the order in which they came. */
final class Neighbours implements PeerHistories {

    private final Map<PeerId, Function<byte[], CompletableFuture<byte[]>>> byName = new LinkedHashMap<>();
    private final List<PeerId> asked = new ArrayList<>();
    private List<PeerId> voters = List.of();
    private int someMax = Integer.MAX_VALUE;

    Neighbours with(String name, Function<byte[], CompletableFuture<byte[]>> answer) {
        byName.put(PeerId.of(name), answer);
        return this;
    }

    Neighbours with(String name, BackfillBatch told) {
        return with(name, question -> CompletableFuture.completedFuture(told.encode()));
    }

    Neighbours with(String name, History history) {
        return with(name, history::answer);
    }

    Neighbours voting(String... names) {
        voters = Stream.of(names).map(PeerId::of).toList();
        return this;
    }

    /** Only the first so many are among {@link #some}. */
    Neighbours naming(int count) {
        someMax = count;
        return this;
    }

    /** Who was asked, question by question. */
    List<String> asked() {
        return asked.stream().map(PeerId::name).toList();
    }

    @Override
    public List<PeerId> some() {
        return byName.keySet().stream().limit(someMax).toList();
    }

    @Override
    public List<PeerId> voters() {
        return voters;
    }

    @Override
    public Optional<PeerId> another(Set<PeerId> known) {
        return byName.keySet().stream().filter(peer -> !known.contains(peer)).findFirst();
    }

    @Override
    public CompletableFuture<byte[]> ask(PeerId peer, byte[] question) {
        asked.add(peer);
        return Objects.requireNonNull(byName.get(peer)).apply(question);
    }
}
