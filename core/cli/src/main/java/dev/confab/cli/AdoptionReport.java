package dev.confab.cli;

import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.Passwords;
import dev.confab.rollout.Adoption;
import dev.confab.rollout.PendingRestarts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Which nodes applied or rejected a write. Each node is in exactly one of applied, rejecting, pending and silent. Immutable. */
record AdoptionReport(
        SortedSet<String> applied,
        NavigableMap<String, String> rejecting,
        SortedSet<String> pending,
        SortedSet<String> silent,
        List<PendingRestarts.Key> restarts) {

    /** Combines the answers about several revisions; for each node the worst one counts. */
    static AdoptionReport of(List<Adoption> adoptions, List<PendingRestarts.Key> restarts) {
        SortedSet<String> applied = new TreeSet<>();
        NavigableMap<String, String> rejecting = new TreeMap<>();
        SortedSet<String> pending = new TreeSet<>();
        SortedSet<String> silent = new TreeSet<>();
        for (Adoption adoption : adoptions) {
            applied.addAll(adoption.applied());
            adoption.rejecting().forEach(rejecting::putIfAbsent);
            pending.addAll(adoption.pending());
            silent.addAll(adoption.silent());
        }
        pending.removeAll(rejecting.keySet());
        silent.removeIf(node -> rejecting.containsKey(node) || pending.contains(node));
        applied.removeIf(node -> rejecting.containsKey(node) || pending.contains(node) || silent.contains(node));
        return new AdoptionReport(applied, rejecting, pending, silent, restarts);
    }

    /** Returns the report of the write with this added. */
    Report after(Report write) {
        int nodes = applied.size() + rejecting.size() + pending.size() + silent.size();
        String summary = "applied by " + applied.size() + " of " + nodes + (nodes == 1 ? " node\n" : " nodes\n");
        return new Report(exitCode(), write.text() + summary, write.complaint(), write.json())
                .with(complaint(), json());
    }

    private int exitCode() {
        if (!rejecting.isEmpty()) {
            return ExitCode.REFUSED;
        }
        return pending.isEmpty() && silent.isEmpty() ? ExitCode.DONE : ExitCode.NO_QUORUM;
    }

    private String complaint() {
        List<String> lines = new ArrayList<>();
        rejecting.forEach((node, reason) -> lines.add(node + " rejects it: " + Passwords.masked(reason)));
        restarts.forEach(key -> lines.add(key.node() + " needs a restart: its bean " + key.bean() + " takes "
                + key.key() + " only at the start"));
        addNodes(lines, "not applied yet by ", pending);
        addNodes(lines, "no answer from ", silent);
        if (!rejecting.isEmpty()) {
            lines.add("the change is stored all the same, and the next start of these nodes may fail on it:"
                    + " correct it or roll it back");
        } else if (exitCode() != ExitCode.DONE) {
            lines.add("the change is stored, but not all nodes have confirmed it: see confab status");
        }
        return lines.stream().map(line -> Escapes.line(line) + "\n").collect(Collectors.joining());
    }

    private static void addNodes(List<String> lines, String words, Collection<String> nodes) {
        if (!nodes.isEmpty()) {
            lines.add(words + String.join(", ", nodes));
        }
    }

    private Map<String, Object> json() {
        List<Map<String, Object>> keys = restarts.stream()
                .map(key -> Json.object(
                        "node", key.node(), "namespace", key.namespace(), "key", key.key(), "bean", key.bean()))
                .toList();
        return Json.object(
                "applied", applied, "rejecting", rejecting, "pending", pending, "silent", silent, "restarts", keys);
    }
}
