package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.internal.api.message.NodeMessages.AdoptionView;
import dev.confab.internal.usage.KnownClient;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which instances of an adoption are listed for a write to some namespaces. Confined to the request's thread. */
final class RevisionReaders {

    private final Call call;
    private final Map<String, List<List<String>>> listsByNode;
    private final Map<String, List<List<String>>> layersOfSilentNodes;
    private final Predicate<String> isTouched;
    private final Set<String> silentClients;

    /** Asks the nodes, and waits for them. Without a namespace that the caller may read, all nodes count as readers. */
    RevisionReaders(Call call, AdoptionView adoption, List<String> namespaces) {
        this.call = call;
        List<String> readable = namespaces.stream().filter(call::mayRead).toList();
        this.listsByNode = readable.isEmpty()
                ? Map.of()
                : call.node()
                        .surveys()
                        .layersOf(Set.copyOf(adoption.applied()), readable)
                        .join();
        Set<String> silent = new HashSet<>(adoption.silent());
        adoption.vanished().ifPresent(silent::addAll);
        this.layersOfSilentNodes = LabelledLayers.of(call, silent);
        layersOfSilentNodes.putAll(call.node().surveys().reportedLayers(silent).join());
        this.isTouched = AdoptionOperation.touched(call);
        this.silentClients = adoption.clients().isEmpty()
                ? Set.of()
                : call.node().surveys().clients().join().all().stream()
                        .filter(KnownClient::isSilent)
                        .map(client -> client.name() + KnownClient.SUFFIX)
                        .collect(Collectors.toSet());
    }

    /** False for a node that has applied it, if it is known to read none of the namespaces, or to do so only for another tenant. */
    boolean includes(String applied) {
        List<List<String>> lists = listsByNode.get(applied);
        return lists == null || lists.stream().anyMatch(call::maySeeClientWith);
    }

    /** Whether that client has stopped reporting. */
    boolean isSilentClient(String name) {
        return silentClients.contains(name);
    }

    /** Whether that silent node is known to have read a changed layer. */
    boolean hasRead(String silent) {
        return listsOf(silent).flatMap(List::stream).anyMatch(isTouched);
    }

    /** Whether the caller may learn the name of that silent node. One with unknown layers may be any tenant's. */
    boolean maySee(String silent) {
        return call.mayRead(Grant.EVERYTHING) || listsOf(silent).anyMatch(call::maySeeClientWith);
    }

    private Stream<List<String>> listsOf(String silent) {
        return layersOfSilentNodes.getOrDefault(silent, List.of()).stream();
    }
}
