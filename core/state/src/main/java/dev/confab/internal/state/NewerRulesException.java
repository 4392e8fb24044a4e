package dev.confab.internal.state;

/** A state or snapshot was decided by newer rules than this release supports. It is not damaged: a later release can go on with it. */
public final class NewerRulesException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    public NewerRulesException(String what, int version) {
        super(what + " is by version " + version + " of the cluster's rules; this release supports them up to version "
                + Rules.NEWEST.version() + ", so use a later one");
    }
}
