package dev.confab.internal.history;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.history.LabelSnapshot.Place;
import dev.confab.internal.history.StoredLabelSnapshots.Copy;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.OrderRecords;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.Log;
import dev.confab.model.VersionedValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The labelled revisions that this node keeps: each is copied whole when it hears of the label, while the history still leads there,
 * so what is dropped later does not matter to it. Follows the labels. Confined to the history's lock.
 */
final class LabelSnapshots {

    private static final Log log = Log.of(LabelSnapshots.class);

    private final PeerId node;
    private final StoredLabelSnapshots copies;
    private final List<Wanted> wanted = new ArrayList<>();
    private boolean isCopying = true;

    /** What the wanted copies are made of: one commit may be in many of them. */
    private RecordReader recordReader = new RecordReader();

    /** A copy that is to be made out of what is now and what was replaced since, which may have to be read. */
    record Wanted(LabelSnapshot present, List<Long> changed) {

        /** Blocks on the disk, as a rule not: labels are of what is new. */
        LabelSnapshot read(RecordReader reading) throws IOException {
            Place place = present.place();
            Namespace then = present.namespace().with(reading.replaced(place.namespace(), changed));
            return new LabelSnapshot(place, present.epoch(), present.notedAt(), then);
        }
    }

    LabelSnapshots(PeerId node, long bytesMax, UnaryOperator<String> tenantOf) {
        this.node = node;
        this.copies = new StoredLabelSnapshots(node, bytesMax, tenantOf);
    }

    StoredLabelSnapshots copies() {
        return copies;
    }

    void stopCopying() {
        isCopying = false;
    }

    /** Labels may have changed with that commit. */
    void follow(Commit commit, State after, HistoryIndex index) {
        Set<String> relabelled = new TreeSet<>();
        for (Change change : commit.changes()) {
            relabelled.addAll(copied(change.namespace(), after));
        }
        relabelled.forEach(namespace -> follow(namespace, after, index));
    }

    /** Revisions of another epoch may be others: then nothing is kept but what has not changed since. */
    void jump(State before, State after) {
        if (!before.head().epoch().equals(after.head().epoch())) {
            copies.clear();
            takeWanted();
        }
    }

    /** Wants a copy for each label that has none, as after a restore. */
    void followAll(State after, HistoryIndex index) {
        for (String name : after.namespaceNames()) {
            copied(name, after).forEach(labelled -> follow(labelled, after, index));
        }
    }

    /** The namespaces that are copied for the labels in that one: the values, and their order if they ever had one. */
    private static List<String> copied(String name, State state) {
        String labelled = SystemNamespaces.labelled(name);
        if (labelled == null) {
            return List.of();
        }
        return OrderRecords.of(state, labelled).revision() == 0
                ? List.of(labelled)
                : List.of(labelled, SystemNamespaces.order(labelled));
    }

    List<Place> missing(State state) {
        return all(state).stream()
                .filter(place -> !copies.of(place.namespace()).containsKey(place.revision()))
                .toList();
    }

    /** The copies that the labels of that state call for. */
    static List<Place> all(State state) {
        List<Place> all = new ArrayList<>();
        for (String name : state.namespaceNames()) {
            for (String labelled : copied(name, state)) {
                labels(labelled, state).keySet().forEach(revision -> all.add(new Place(labelled, revision)));
            }
        }
        return all;
    }

    static boolean isLabelled(Place place, State state) {
        boolean canHaveLabels =
                !SystemNamespaces.isReserved(place.namespace()) || SystemNamespaces.isOrder(place.namespace());
        return canHaveLabels && labels(place.namespace(), state).containsKey(place.revision());
    }

    private void follow(String namespace, State after, HistoryIndex index) {
        Map<Long, Long> labels = labels(namespace, after);
        List<Place> gone = copies.of(namespace).entrySet().stream()
                .filter(entry -> isGone(entry.getKey(), entry.getValue().notedAt(), labels, after))
                .map(entry -> new Place(namespace, entry.getKey()))
                .toList();
        copies.forget(gone);
        wanted.removeIf(each -> each.present().place().namespace().equals(namespace)
                && !labels.containsKey(each.present().place().revision()));
        labels.forEach((revision, notedAt) -> {
            if (isCopying && !copies.of(namespace).containsKey(revision)) {
                Place place = new Place(namespace, revision);
                want(new LabelSnapshot(place, after.head().epoch(), notedAt, after.namespace(namespace)), index);
            }
        });
    }

    /** After a restart commits come again: a label that is yet to come is not gone. */
    private static boolean isGone(long revision, long notedAt, Map<Long, Long> labels, State after) {
        return notedAt <= after.revision() && !labels.containsKey(revision);
    }

    /** By labelled revision, the revision at which it was labelled. */
    private static Map<Long, Long> labels(String namespace, State state) {
        Map<Long, Long> labels = new TreeMap<>();
        String owner = SystemNamespaces.isOrder(namespace) ? SystemNamespaces.subject(namespace) : namespace;
        state.namespace(SystemNamespaces.labels(owner)).forEach((name, value) -> put(labels, value));
        return labels;
    }

    /** What is no number a later release wrote: it must not stop the history. */
    private static void put(Map<Long, Long> labels, VersionedValue value) {
        try {
            labels.put(Long.parseLong(value.value()), value.revision());
        } catch (NumberFormatException e) {
            log.debug("a label at {} marks no revision", value.revision(), e);
        }
    }

    private void want(LabelSnapshot present, HistoryIndex index) {
        String namespace = present.place().namespace();
        long revision = present.place().revision();
        if (present.namespace().revision() <= revision) {
            hold(present);
        } else if (revision >= index.oldestReadable(namespace)) {
            List<Long> changed = index.firstChangesAfter(namespace, revision);
            recordReader.take(index, changed);
            wanted.add(new Wanted(present, changed));
        } else {
            log.debug(
                    "[{}] cannot copy the labelled revision={} of {}: its history begins later",
                    node,
                    revision,
                    namespace);
        }
    }

    /** The copies that are to be made, with what they are made of. Immutable. */
    record Order(List<Wanted> copies, RecordReader recordReader) {}

    /** What is wanted by now, once. */
    Order takeWanted() {
        Order order = new Order(List.copyOf(wanted), recordReader);
        wanted.clear();
        recordReader = new RecordReader();
        return order;
    }

    /** It may be that the label is gone meanwhile. */
    void copied(LabelSnapshot labelSnapshot, State latest) {
        Place place = labelSnapshot.place();
        if (labels(place.namespace(), latest).containsKey(place.revision())
                && labelSnapshot.epoch().compareTo(latest.head().epoch()) <= 0) {
            hold(labelSnapshot);
        }
    }

    private void hold(LabelSnapshot labelSnapshot) {
        copies.add(
                labelSnapshot.place(), new Copy(labelSnapshot, null, labelSnapshot.notedAt(), labelSnapshot.bytes()));
    }

    /** One that was on disk at the start; not taken where the label is known to be gone. */
    void load(LabelSnapshot labelSnapshot, Path file, State state) {
        Map<Long, Long> labels = labels(labelSnapshot.place().namespace(), state);
        boolean isOfLaterEpoch =
                labelSnapshot.epoch().compareTo(state.head().epoch()) > 0; // a jump would have dropped it
        if (isOfLaterEpoch || isGone(labelSnapshot.place().revision(), labelSnapshot.notedAt(), labels, state)) {
            copies.discard(file);
        } else {
            copies.add(labelSnapshot.place(), new Copy(null, file, labelSnapshot.notedAt(), labelSnapshot.bytes()));
        }
    }

    /** Those that are not on disk yet. */
    List<LabelSnapshot> unfiled() {
        return copies.all().stream().map(Copy::kept).filter(Objects::nonNull).toList();
    }
}
