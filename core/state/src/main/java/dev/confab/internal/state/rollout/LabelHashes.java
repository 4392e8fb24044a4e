package dev.confab.internal.state.rollout;

/** The labels of a subject or an audience. A linked list: for one or two elements it is searched faster than an array. Immutable. */
public final class LabelHashes {

    public static final LabelHashes NONE = new LabelHashes();

    private final long last;
    private final LabelHashes rest;

    private LabelHashes() {
        this.last = 0;
        this.rest = this;
    }

    private LabelHashes(long last, LabelHashes rest) {
        this.last = last;
        this.rest = rest;
    }

    public LabelHashes with(String name, String value) {
        return new LabelHashes(AudienceHash.ofLabel(name, value), this);
    }

    /** The one that was added last; 0 if there is none. */
    long last() {
        return last;
    }

    boolean containsAll(LabelHashes required) {
        for (LabelHashes label = required; label != NONE; label = label.rest) {
            if (!contains(label.last)) {
                return false;
            }
        }
        return true;
    }

    private boolean contains(long hash) {
        for (LabelHashes label = this; label != NONE; label = label.rest) {
            if (label.last == hash) {
                return true;
            }
        }
        return false;
    }
}
