package dev.confab.internal.watch;

/** From when a listener hears of changes. Immutable. */
public sealed interface Start {

    /** Of what is committed after it was registered. */
    record Now() implements Start {}

    /** First of the values that are present. */
    record Present() implements Start {}

    /** Of what was committed after that revision. */
    record After(long epoch, long revision) implements Start {

        /** Stands for the epoch at registration. */
        public static final long PRESENT_EPOCH = -1;

        static After of(NamespaceView view) {
            return new After(view.epoch(), view.revision());
        }

        boolean hasEpoch() {
            return epoch != PRESENT_EPOCH;
        }

        After inEpochOf(NamespaceView view) {
            return hasEpoch() ? this : new After(view.epoch(), revision);
        }

        boolean isAt(NamespaceView view) {
            return epoch == view.epoch() && revision == view.revision();
        }

        /** Whether the view has come this far, and candidates may have come or gone since: commits do not tell that. */
        boolean missesCandidatesOf(NamespaceView view) {
            return epoch == view.epoch() && revision <= view.revision() && revision < view.lastRolloutEnd();
        }

        /** Whether who knows this may know that view too. If it is of another history, a {@link PositionCheck} finds that out. */
        boolean covers(NamespaceView view) {
            return epoch > view.epoch() || epoch == view.epoch() && revision >= view.revision();
        }
    }
}
