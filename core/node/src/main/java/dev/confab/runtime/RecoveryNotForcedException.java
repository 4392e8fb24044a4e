package dev.confab.runtime;

/** A recovery is possible but was not forced, so nothing was changed: read what it would keep, then force it. */
public final class RecoveryNotForcedException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    private final transient Recovered found;

    public RecoveryNotForcedException(Recovered found) {
        super("recovery may lose writes and was not forced, so nothing was changed. What force would do: "
                + found.describe());
        this.found = found;
    }

    /** What a forced recovery would have done. Not serialized. */
    public Recovered found() {
        return found;
    }
}
