package dev.confab.internal.usage;

import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import dev.confab.model.Token;
import dev.confab.rollout.Adoption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Which of the clients whose layers a revision touches have applied it. A client that reports that it works on the revision, or has another history, is pending.
 * One that has not reported it is silent: it may be asleep, so it is awaited only for {@link #GRACE} and never counts against the share.
 */
final class ClientAdoption {

    /** How long a client has to report a revision. One that is working on it reports each second. */
    static final Duration GRACE = Duration.ofSeconds(5);

    private final long revision;
    private final State state;
    private final Map<String, Set<String>> changedKeys = new HashMap<>(); // uniform; empty if the commit is unknown
    private final List<String> applied = new ArrayList<>();
    private final SortedMap<String, String> rejecting = new TreeMap<>();
    private final List<String> pending = new ArrayList<>();
    private final List<String> silent = new ArrayList<>();
    private int expected; // the silent ones that may still report

    ClientAdoption(Replica replica, long revision, Clients found) {
        this.revision = revision;
        this.state = replica.state();
        if (!found.all().isEmpty()) {
            AdoptionSurvey.changesOf(replica, revision).forEach(this::addChange);
            Predicate<String> isTouched = AdoptionSurvey.touchedBy(replica, revision);
            found.all().stream()
                    .filter(client -> client.layers().stream().anyMatch(isTouched))
                    .forEach(this::add);
        }
        found.silentNodes().forEach(node -> silent.add("the clients of " + node));
        expected += found.silentNodes().size();
    }

    private void addChange(Change change) {
        changedKeys
                .computeIfAbsent(change.namespace(), first -> new HashSet<>())
                .add(KeyGroups.uniform(change.key()));
    }

    private void add(KnownClient client) {
        if (includes(client.finished()) && !isOfLostHistory(client)) {
            rejection(client)
                    .ifPresentOrElse(
                            one -> rejecting.put(client.name(), one.reason()),
                            () -> (mayHaveOmitted(client) ? silent : applied).add(client.name()));
        } else if ((includes(client.received()) && client.age().compareTo(GRACE) <= 0) || isAboutToSwitch(client)) {
            pending.add(client.name());
        } else {
            silent.add(client.name());
            expected += client.isSilent() ? 0 : 1;
        }
    }

    private boolean includes(Token reached) {
        return new Timeline(state).locate(reached).isInHistory()
                && reached.revision() >= revision
                && state.revision() > 0;
    }

    /** After a restore, a client keeps its old values until their history has been gone for a while. */
    private boolean isAboutToSwitch(KnownClient client) {
        Timeline.Place place = new Timeline(state).locate(client.received());
        return !place.isInHistory() && !client.isSilent();
    }

    /** A client stays ahead of a cluster that runs on an older copy of its disks. Its revisions are then other commits. */
    private boolean isOfLostHistory(KnownClient client) {
        return client.finished().revision() > state.revision() && client.age().compareTo(GRACE) > 0;
    }

    /** A report has only the newest rejections, so a full list says nothing of older revisions. */
    private boolean mayHaveOmitted(KnownClient client) {
        List<RejectedRevision> rejected = client.summary().rejected();
        return rejected.size() == RejectedRevision.COUNT_MAX
                && rejected.stream().allMatch(one -> one.revision() > revision);
    }

    /** Quick commits merge, so a client that rejects a later value of a key may never have had this one. */
    private Optional<RejectedRevision> rejection(KnownClient client) {
        return client.summary().rejected().stream()
                .filter(one -> one.revision() == revision || (one.revision() > revision && wrote(client, one.key())))
                .findFirst();
    }

    private boolean wrote(KnownClient client, String key) {
        return client.layers().stream()
                .anyMatch(layer -> changedKeys.getOrDefault(layer, Set.of()).contains(KeyGroups.uniform(key)));
    }

    /** Whether a client that still reports has not reported the revision. */
    boolean expectsReports() {
        return expected > 0;
    }

    /** Whether the wait can end, if it has lasted that long. */
    boolean isSettled(double share, Duration waited) {
        int open = pending.size() + (waited.compareTo(GRACE) < 0 ? expected : 0);
        return open == 0 || isReached(share, open);
    }

    Adoption result(double share) {
        return new Adoption(
                revision, isReached(share, pending.size()), applied, rejecting, pending, silent, Optional.empty());
    }

    private boolean isReached(double share, int open) {
        int all = applied.size() + rejecting.size() + open;
        return all == 0 || (double) applied.size() / all >= share;
    }
}
