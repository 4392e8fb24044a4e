package dev.confab.internal.history;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.history.LabelSnapshot.Place;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The copies of labelled revisions, within a bound: past it the oldest of the tenant with the most bytes goes. What went is remembered, or the next change would have it
 * copied only to go again. Confined to the history's lock.
 */
final class StoredLabelSnapshots {

    private static final Log log = Log.of(StoredLabelSnapshots.class);

    private final PeerId node;
    private final long bytesMax;
    private final UnaryOperator<String> tenantOf;
    private final Map<String, Map<Long, Copy>> byNamespace = new HashMap<>();
    private final NavigableSet<Place> oldestFirst =
            new TreeSet<>(Comparator.comparingLong(Place::revision).thenComparing(Place::namespace));
    private final List<Path> unneeded = new ArrayList<>();
    private long bytes;
    private boolean isFull;

    /**
     * A copy, in memory or on disk, or the trace of one that went for want of room. Immutable.
     *
     * @param kept null where it is on disk, and where it went
     * @param file null where it is not on disk
     */
    record Copy(@Nullable LabelSnapshot kept, @Nullable Path file, long notedAt, long bytes) {

        boolean isThere() {
            return kept != null || file != null;
        }

        /** Only for one that is there. Blocks on the disk. */
        LabelSnapshot read() throws IOException {
            try {
                return kept != null ? kept : LabelSnapshot.read(Objects.requireNonNull(file));
            } catch (MalformedException e) {
                throw new IOException(file + " is damaged; check that disk, ask another node", e);
            }
        }
    }

    StoredLabelSnapshots(PeerId node, long bytesMax, UnaryOperator<String> tenantOf) {
        this.tenantOf = tenantOf;
        this.node = node;
        this.bytesMax = bytesMax;
    }

    /** Null where there is none. */
    @Nullable
    Copy of(Place place) {
        Copy copy = of(place.namespace()).get(place.revision());
        return copy != null && copy.isThere() ? copy : null;
    }

    /** By revision, those that are there and those that went. */
    Map<Long, Copy> of(String namespace) {
        return byNamespace.getOrDefault(namespace, Map.of());
    }

    /** All that are there, the lowest revision first. */
    List<Copy> all() {
        List<Copy> all = new ArrayList<>(oldestFirst.size());
        oldestFirst.forEach(place -> all.add(of(place.namespace()).get(place.revision())));
        return all;
    }

    void add(Place place, Copy copy) {
        remove(place);
        put(place, copy);
        while (bytes > bytesMax) {
            dropOldest();
        }
    }

    private void dropOldest() {
        Map<String, Long> bytesByTenant = new TreeMap<>();
        byNamespace.forEach((name, copies) -> bytesByTenant.merge(
                tenantOf.apply(name),
                copies.values().stream().mapToLong(Copy::bytes).sum(),
                Long::sum));
        String largest = Collections.max(bytesByTenant.entrySet(), Map.Entry.comparingByValue())
                .getKey();
        Place oldest = oldestFirst.stream()
                .filter(place -> tenantOf.apply(place.namespace()).equals(largest))
                .findFirst()
                .orElseThrow();
        long notedAt = of(oldest.namespace()).get(oldest.revision()).notedAt();
        remove(oldest);
        put(oldest, new Copy(null, null, notedAt, 0));
        log.debug("[{}] keeps the labelled revision={} no longer than the rest", node, oldest);
        if (!isFull) {
            isFull = true;
            log.warn(
                    "[{}] keeps the labelled revision={} of {}, and others as old, no longer than the rest of the history: all labelled"
                            + " ones may take {} bytes; remove revision labels, or allow more with ConfabOptions.history(...)",
                    node,
                    oldest.revision(),
                    oldest.namespace(),
                    bytesMax);
        }
    }

    private void put(Place place, Copy copy) {
        if (copy.isThere()) {
            oldestFirst.add(place);
        }
        byNamespace.computeIfAbsent(place.namespace(), name -> new HashMap<>()).put(place.revision(), copy);
        bytes += copy.bytes();
    }

    /** That pin lies on disk now. */
    void filed(LabelSnapshot labelSnapshot, Path file) {
        Copy present = of(labelSnapshot.place());
        if (present == null) {
            discard(file);
        } else if (present.kept() == labelSnapshot) {
            Place place = labelSnapshot.place();
            of(place.namespace()).put(place.revision(), new Copy(null, file, present.notedAt(), present.bytes()));
        }
    }

    /** Nobody asks for them any more. Where that makes much room, those that went may be copied again. */
    void forget(List<Place> places) {
        places.forEach(this::remove);
        if (isFull && bytes <= bytesMax / 2) {
            isFull = false;
            byNamespace.values().forEach(copies -> copies.values().removeIf(copy -> !copy.isThere()));
        }
    }

    private void remove(Place place) {
        Map<Long, Copy> copies = byNamespace.get(place.namespace());
        Copy gone = copies == null ? null : copies.remove(place.revision());
        if (gone != null) {
            oldestFirst.remove(place);
            bytes -= gone.bytes();
            discard(gone.file());
        }
    }

    /** Everything is forgotten, what went included. */
    void clear() {
        all().forEach(copy -> discard(copy.file()));
        byNamespace.clear();
        oldestFirst.clear();
        bytes = 0;
        isFull = false;
    }

    /** That file is to be deleted, unless a copy is written there again. */
    void discard(@Nullable Path file) {
        if (file != null) {
            unneeded.add(file);
        }
    }

    /** The files that nobody needs any more, once. */
    List<Path> takeUnneeded() {
        if (unneeded.isEmpty()) {
            return List.of();
        }
        Set<Path> taken = new LinkedHashSet<>(unneeded);
        all().forEach(copy -> taken.remove(copy.file()));
        unneeded.clear();
        return List.copyOf(taken);
    }
}
