package dev.confab.internal.diagnosis;

import dev.confab.internal.health.NodeHealth;
import dev.confab.internal.settings.BeanRejections.Blame;
import dev.confab.internal.settings.SettingHub;
import dev.confab.internal.text.NameList;
import dev.confab.runtime.ClusterReport;
import dev.confab.runtime.ClusterReport.Voter;
import dev.confab.runtime.Connection;
import dev.confab.runtime.NodeReport;
import dev.confab.settings.Rejection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides what is wrong with a cluster, for the status page and the status operation. Each adds the facts that it has. Confined to one thread. */
public final class Diagnosis {

    public static final String RECOVER =
            "if a majority of the voters is gone for good, as deleted pods are, keep the other nodes running and run confab recover";

    /** Without it, the value could be corrected only by a cluster that it keeps from starting. */
    private static final String STAND_IN =
            "If a stored value fails a voter's start, run confab node with that voter's options and data directory, and correct the value";

    private final boolean hasPods;
    private final List<Finding> findings = new ArrayList<>();

    /** The kinds of problems, the worst first. Their texts are part of the API. */
    public enum Code {
        NOT_READY,
        NO_LEADER,
        VOTER_SILENT,
        ISOLATED,
        VIEW_UNCONFIRMED,
        NODE_SILENT,
        NODE_PROBLEM,
        VALUE_REJECTED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** One problem. The nodes are those that report it, and the advice may be empty. */
    public record Finding(Code code, List<String> nodes, String what, String advice) {

        public String line() {
            return (nodes.isEmpty() ? "" : NameList.of(nodes) + ": ") + what + (advice.isEmpty() ? "" : ": " + advice);
        }
    }

    /** Takes whether the voters may be pods that never return. */
    public Diagnosis(boolean hasPods) {
        this.hasPods = hasPods;
    }

    /** The worst first. What several nodes report alike is one problem. */
    public List<Finding> findings() {
        Map<Finding, Set<String>> merged = new LinkedHashMap<>();
        findings.forEach(one -> merged.computeIfAbsent(
                        new Finding(one.code, List.of(), one.what, one.advice), any -> new TreeSet<>())
                .addAll(one.nodes));
        List<Finding> all = new ArrayList<>();
        merged.forEach((one, nodes) -> all.add(new Finding(one.code, List.copyOf(nodes), one.what, one.advice)));
        all.sort(Comparator.comparing(Finding::code));
        return all;
    }

    public Diagnosis addVoters(List<Voter> voters, boolean hasLeader) {
        List<String> silent = voters.stream()
                .filter(voter -> !voter.isAnswering())
                .map(Voter::node)
                .toList();
        int answering = voters.size() - silent.size();
        int majority = (voters.size() / 2) + 1;
        if (!hasLeader || (answering < majority && !voters.isEmpty())) {
            add(
                    Code.NO_LEADER,
                    "nobody leads, so nothing can be written",
                    hasPods
                            ? RECOVER
                            : "a majority of the voters must reach each other and be able to write to their disks. "
                                    + STAND_IN);
        }
        if (answering == 0) {
            return add(
                    Code.VOTER_SILENT,
                    "no voter answers"
                            + (silent.isEmpty() ? "" : "; the last known ones are " + String.join(", ", silent)),
                    hasPods ? "" : "start them");
        }
        String count = " does not answer (" + answering + " of " + voters.size() + " do, writes need " + majority + ")";
        String advice = hasPods ? "unless it was deleted, check it and its network" : "start it, or repair its network";
        silent.forEach(node -> add(Code.VOTER_SILENT, "voter " + node + count, advice));
        return this;
    }

    /** Adds the answers to a question to all nodes. */
    public Diagnosis addCluster(ClusterReport cluster, boolean hasLeader) {
        List<String> voters = cluster.voters().stream().map(Voter::node).toList();
        cluster.silent().stream()
                .filter(node -> !voters.contains(node))
                .forEach(node -> addOn(node, Code.NODE_SILENT, "no answer; the node may be down, stalled or cut off"));
        cluster.nodes().forEach(this::addReport);
        return addVoters(cluster.voters(), hasLeader);
    }

    public void addReport(NodeReport report) {
        report.problem().ifPresent(text -> addOn(report.node(), Code.NODE_PROBLEM, text));
        report.describe().stream()
                .skip(report.problem().stream().count())
                .forEach(text -> addOn(report.node(), Code.VALUE_REJECTED, text));
    }

    /**
     * Adds in detail what a node of this process would report.
     *
     * @param waitsFor empty if the node is ready
     */
    public Diagnosis addLocal(
            NodeHealth health, Optional<String> waitsFor, Optional<String> failure, SettingHub settings) {
        if (waitsFor.isPresent()) {
            add(
                    Code.NOT_READY,
                    (hasPods ? "this node is not ready" : "this node has no configuration of its cluster yet")
                            + ". It waits for: " + waitsFor.get(),
                    hasPods
                            ? ""
                            : "a new cluster needs all its seeds at the beginning; later a majority of the voters is enough");
        }
        if (health.connection() == Connection.ISOLATED) {
            add(
                    Code.ISOLATED,
                    "this node hears no other one, and serves what it had",
                    "repair its network, or start the others. It catches up by itself");
        } else if (health.connection() == Connection.DEGRADED
                && !health.isImpaired()
                && !health.isDiskFailing()
                && !health.isLeaderUnreachable()) {
            add(
                    Code.VIEW_UNCONFIRMED,
                    "nobody confirms that what this node serves is up to date",
                    "just after a start wait some seconds; "
                            + (hasPods ? RECOVER : "else start the voters that are down"));
        }
        failure.ifPresent(this::addLocalProblem);
        health.silentSeeds().ifPresent(this::addLocalProblem);
        health.networkProblems().forEach(this::addLocalProblem);
        health.voterShortage().ifPresent(this::addLocalProblem);
        for (Rejection rejection : settings.rejected()) {
            add(
                    Code.VALUE_REJECTED,
                    "this application does not take a value: " + rejection,
                    settings.beans().blameFor(rejection) == Blame.MACHINE
                            ? ""
                            : "it goes on with the last good one. Correct the value, or undo the change");
        }
        return this;
    }

    public void addLocalProblem(String text) {
        add(Code.NODE_PROBLEM, text, "");
    }

    private Diagnosis add(Code code, String what, String advice) {
        findings.add(new Finding(code, List.of(), what, advice));
        return this;
    }

    private void addOn(String node, Code code, String what) {
        findings.add(new Finding(code, List.of(node), what, ""));
    }
}
