package dev.confab.cli.read;

import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.ValueMessages.ListedNamespace;
import dev.confab.internal.api.message.ValueMessages.NamespacePage;
import dev.confab.internal.state.seal.Prefixes;
import java.util.List;

/** A namespace and those below it, such as an environment. Immutable. */
public record Subtree(String root) {

    private static final int NAMES_SHOWN = 3;

    /** Takes a path as a user typed it, perhaps with a slash at its end. */
    public static Subtree parse(String path) {
        return new Subtree(Prefixes.require(path.replaceFirst("/$", "")));
    }

    public boolean contains(String namespace) {
        return Prefixes.covers(root, namespace);
    }

    /** Its namespaces that have had a key and that the user may read, sorted. */
    public List<String> namespaces(ClusterClient cluster) {
        return cluster
                .send(ApiRequest.get("namespaces").withText("in", root), NamespacePage.class)
                .namespaces()
                .stream()
                .map(ListedNamespace::namespace)
                .filter(this::contains)
                .toList();
    }

    /** As {@link #namespaces}, with a warning if there are none: the path may be misspelt. */
    public List<String> expectNamespaces(ClusterClient cluster) {
        List<String> names = namespaces(cluster);
        if (names.isEmpty()) {
            cluster.program()
                    .warn("there is no namespace that you may read at or below " + root
                            + " (confab get lists the namespaces)");
        }
        return names;
    }

    /** For a command that covers only those namespaces: names the ones below them that the user may read, if there are any. */
    public static void warnOfThoseBelow(ClusterClient cluster, List<String> covered, String advice) {
        List<String> below = covered.stream()
                .flatMap(root -> new Subtree(root).namespaces(cluster).stream())
                .filter(name -> !covered.contains(name))
                .distinct()
                .toList();
        if (!below.isEmpty()) {
            int shown = Math.min(below.size(), NAMES_SHOWN);
            cluster.program()
                    .warn("this leaves out the namespaces below: " + String.join(", ", below.subList(0, shown))
                            + (below.size() > shown ? " and " + (below.size() - shown) + " more" : "") + "; " + advice);
        }
    }
}
