package dev.confab.internal.flags;

import dev.confab.internal.state.rollout.AudienceHash;
import org.jspecify.annotations.Nullable;

/**
 * The id and the labels of a subject, as a linked list of names and values: for a few it is searched faster than a map, and adding one
 * copies nothing. Flags compare texts, since a user could choose a label whose hash collides. Immutable.
 */
public final class SubjectTexts {

    /** A subject without an id and without labels. */
    public static final SubjectTexts NONE = new SubjectTexts("", "", 0, null);

    /** The name under which the id stands. No label can have it. */
    static final String ID = "id";

    private final String name;
    private final String value;
    private final long idHash;
    private final @Nullable SubjectTexts rest;

    private SubjectTexts(String name, String value, long idHash, @Nullable SubjectTexts rest) {
        this.name = name;
        this.value = value;
        this.idHash = idHash;
        this.rest = rest;
    }

    /** Takes the id with its {@link AudienceHash#of hash}. */
    public static SubjectTexts ofId(String id, long hash) {
        return new SubjectTexts(ID, id, hash, NONE);
    }

    public SubjectTexts with(String label, String text) {
        return label.equals(ID) ? this : new SubjectTexts(label, text, idHash, this);
    }

    public boolean hasId() {
        return find(ID) != null;
    }

    /** Returns the first entry of that name, from this one on. */
    @Nullable
    SubjectTexts find(String wanted) {
        for (SubjectTexts each = this; each.rest != null; each = each.rest) {
            if (each.name.equals(wanted)) {
                return each;
            }
        }
        return null;
    }

    /** As {@link #find}, after this entry. */
    @Nullable
    SubjectTexts findNext(String wanted) {
        return rest == null ? null : rest.find(wanted);
    }

    /** Returns the entry of that name with the smallest value, so that the order of labels does not count. */
    @Nullable
    SubjectTexts findSmallest(String wanted) {
        SubjectTexts smallest = null;
        for (SubjectTexts each = find(wanted); each != null; each = each.findNext(wanted)) {
            if (smallest == null || each.value.compareTo(smallest.value) < 0) {
                smallest = each;
            }
        }
        return smallest;
    }

    String value() {
        return value;
    }

    long hashOfValue() {
        return name.equals(ID) ? idHash : AudienceHash.of(value);
    }
}
