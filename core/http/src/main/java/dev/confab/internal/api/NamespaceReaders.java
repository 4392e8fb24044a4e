package dev.confab.internal.api;

import dev.confab.LayeredMap;
import dev.confab.access.Grant;
import dev.confab.internal.api.message.NamespaceStatusView.Instance;
import dev.confab.internal.usage.Answers;
import dev.confab.internal.usage.Application;
import dev.confab.internal.usage.KnownClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which running applications of a namespace a caller may see: those that have it as a layer, and whose own namespace the caller
 * may read. So a shared layer shows no other tenant. Confined to the request's thread.
 */
final class NamespaceReaders {

    private final Call call;
    private final String namespace;
    private final boolean readsAll;
    private final Set<String> layersOfUnknownNodes;
    private final Map<String, KnownClient> clients = new HashMap<>();
    private final Map<String, List<List<String>>> listsByNode;
    private final Map<String, List<List<String>>> layersOfSilentNodes;
    private final Map<String, List<List<String>>> reported;
    private final Map<String, Set<String>> layersByName = new HashMap<>();
    private final boolean isComplete;

    /** Surveys ask about each of thousands of clients, on a thread that all tenants share. */
    private final Map<String, Boolean> isReadable = new ConcurrentHashMap<>();

    /**
     * Asks the nodes that gave those answers for their layers, and waits for them.
     *
     * @param layers the namespace, and its lower layers that the caller may read
     */
    NamespaceReaders(Call call, List<String> layers, Answers<?> answers) {
        this.call = call;
        this.namespace = layers.get(0);
        this.readsAll = call.mayRead(Grant.EVERYTHING);
        this.layersOfUnknownNodes =
                readsAll ? Set.copyOf(layers) : call.maySeeReadersOf(namespace) ? Set.of(namespace) : Set.of();
        answers.clients().all().stream()
                .filter(this::includes)
                .forEach(client -> clients.put(client.name() + KnownClient.SUFFIX, client));
        Set<String> nodes = answers.names(any -> true).stream()
                .filter(name -> !Application.isClient(name))
                .collect(Collectors.toSet());
        // The lists with the global layer show whether a node also runs applications of other tenants.
        this.listsByNode = call.node()
                .surveys()
                .layersOf(nodes, List.of(namespace, LayeredMap.GLOBAL))
                .join();
        this.isComplete = listsByNode.keySet().containsAll(nodes);
        Set<String> silent = new HashSet<>(answers.missing(Answers.Gap.SILENT));
        silent.addAll(call.confab().vanishedNodes());
        silent.removeAll(nodes);
        this.reported = call.node().surveys().reportedLayers(silent).join();
        this.layersOfSilentNodes = LabelledLayers.of(call, silent);
        layersOfSilentNodes.putAll(reported);
    }

    boolean includes(KnownClient client) {
        return client.layers().contains(namespace)
                && isReadable.computeIfAbsent(client.layers().get(0), call::mayRead);
    }

    /** Whether that node or client is known to be one of them. */
    boolean includes(String name) {
        return !listsOf(name).isEmpty();
    }

    /** The names of those that have stopped answering or reporting, sorted. */
    List<String> silent() {
        return Stream.concat(
                        layersOfSilentNodes.keySet().stream().filter(this::includes),
                        clients.entrySet().stream()
                                .filter(client -> client.getValue().isSilent())
                                .map(Map.Entry::getKey))
                .sorted()
                .toList();
    }

    /** The silent nodes whose layers are all known. */
    Set<String> reportedNodes() {
        return reported.keySet();
    }

    /** False if a node has not named its layers. */
    boolean isComplete() {
        return isComplete;
    }

    /** Whether that node also runs an application that the caller may not see. */
    boolean isShared(String name) {
        return !listsByNode.getOrDefault(name, List.of()).stream().allMatch(this::isVisible);
    }

    /**
     * The layers about which the caller may learn what that node or client reports; none if it is not one of them. A node does not say
     * which of its applications a report is from, so the shared layers of a shared node are left out.
     */
    Set<String> layersOf(String name) {
        if (!Application.isClient(name) && !listsByNode.containsKey(name)) {
            return layersOfUnknownNodes;
        }
        return layersByName.computeIfAbsent(name, absent -> {
            boolean isShared = isShared(name);
            Set<String> layers = new HashSet<>();
            listsOf(name).forEach(layers::addAll);
            layers.removeIf(layer -> !(isShared ? call.maySeeReadersOf(layer) : call.mayRead(layer)));
            return layers;
        });
    }

    /** Sorted by name. */
    List<Instance> instances() {
        Map<String, Long> revisions = new HashMap<>();
        call.confab()
                .peers()
                .forEach(peer -> peer.head().ifPresent(head -> revisions.put(peer.node(), head.revision())));
        revisions.put(call.confab().status().node(), call.state().revision());
        List<Instance> all = new ArrayList<>();
        listsByNode.keySet().stream()
                .filter(this::includes)
                .forEach(node -> all.add(instance(node, "alive", Optional.ofNullable(revisions.get(node)))));
        layersOfSilentNodes.keySet().stream()
                .filter(this::includes)
                .forEach(node -> all.add(instance(node, "silent", Optional.ofNullable(revisions.get(node)))));
        clients.forEach((name, client) -> all.add(instance(
                name,
                client.isSilent() ? "silent" : "alive",
                Optional.of(client.finished().revision()))));
        call.reserveEntries(all.size());
        all.sort(Comparator.comparing(Instance::name));
        return all;
    }

    private Instance instance(String name, String state, Optional<Long> revision) {
        List<String> highest = listsOf(name).stream()
                .map(list -> list.get(0))
                .distinct()
                .sorted()
                .toList();
        return new Instance(name, highest, state, revision);
    }

    private List<List<String>> listsOf(String name) {
        KnownClient client = clients.get(name);
        if (client != null) {
            return List.of(client.layers());
        }
        return layersOfSilentNodes.getOrDefault(name, listsByNode.getOrDefault(name, List.of())).stream()
                .filter(list -> list.contains(namespace) && isVisible(list))
                .toList();
    }

    /** Any tenant's node may read a shared layer by itself, so an exact read shows no such list. */
    private boolean isVisible(List<String> list) {
        return readsAll || (list.size() == 1 ? call.maySeeReadersOf(list.get(0)) : call.mayRead(list.get(0)));
    }
}
