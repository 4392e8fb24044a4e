package dev.confab.internal.history;

import dev.confab.internal.history.LabelSnapshot.Place;
import dev.confab.internal.state.CompactionRevisions;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.NameList;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Says how much of the past a backup has. Blocks on the disk. */
public final class BackupScope {

    private BackupScope() {}

    /** Returns lines that say from when its history is, and what it lacks. */
    public static List<String> describe(Backup backup) {
        List<String> lines = new ArrayList<>(List.of(beginning(backup)));
        List<String> shortened = shortenedNamespaces(backup);
        if (!shortened.isEmpty()) {
            lines.add("the history of " + NameList.of(shortened)
                    + " begins later, because of the cluster's history.commits");
        }
        List<String> labels = missingLabels(backup);
        if (!labels.isEmpty()) {
            lines.add("it lacks these labelled revisions: " + NameList.of(labels));
        }
        return lines;
    }

    private static String beginning(Backup backup) {
        if (backup.records().isEmpty()) {
            return "it has the values, but no history";
        }
        long first = backup.base() + 1;
        Instant since = Instant.ofEpochMilli(backup.millisOf(first)).truncatedTo(ChronoUnit.SECONDS);
        String begins = "its history begins with revision " + first + " at " + since;
        if (backup.base() <= FetchedCommits.FOUNDING) {
            return begins + ", the cluster's first";
        }
        boolean isAgreed = backup.base() <= CompactionRevisions.of(backup.state(), SystemNamespaces.ALL_NAMESPACES);
        return begins
                + (isAgreed
                        ? "; the cluster has dropped older commits, because of history.age or history.size"
                        : "; no node has sent older commits");
    }

    private static List<String> shortenedNamespaces(Backup backup) {
        State state = backup.state();
        long all = Math.max(backup.base(), CompactionRevisions.of(state, SystemNamespaces.ALL_NAMESPACES));
        return state.namespaceNames().stream()
                .filter(name -> !SystemNamespaces.isReserved(name) && CompactionRevisions.of(state, name) > all)
                .toList();
    }

    /** A labelled revision needs no copy while the commits lead back to it. */
    private static List<String> missingLabels(Backup backup) {
        State state = backup.state();
        Set<Place> copied = backup.labelled().stream()
                .map(copy -> LabelSnapshot.decode(copy).place())
                .collect(Collectors.toSet());
        return LabelSnapshots.all(state).stream()
                .filter(place -> !SystemNamespaces.isReserved(place.namespace()) && !copied.contains(place))
                .filter(place ->
                        place.revision() < Math.max(backup.base(), CompactionRevisions.of(state, place.namespace())))
                .map(place -> place.revision() + " of " + place.namespace())
                .toList();
    }
}
