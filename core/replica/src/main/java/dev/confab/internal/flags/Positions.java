package dev.confab.internal.flags;

import dev.confab.internal.schema.Spellings;
import dev.confab.internal.state.rollout.AudienceHash;

/** Gives each subject its position in one flag; a share is a range of positions. All releases must compute the same, so it never changes. */
record Positions(long salt) {

    /** One for each 0.01 %. */
    static final int COUNT = 10_000;

    /** The position of a subject that lacks the id or label which the share goes by. */
    static final int NONE = -1;

    /** All spellings of the name give the same positions. */
    static Positions of(String flag) {
        return new Positions(mixed(AudienceHash.of(Spellings.folded(flag))));
    }

    int of(SubjectTexts subject, String label) {
        SubjectTexts entry = subject.findSmallest(label);
        return entry == null
                ? NONE
                : (int) (((mixed(salt + entry.hashOfValue()) >>> Integer.SIZE) * COUNT) >>> Integer.SIZE);
    }

    /** The finalizer of SplitMix64. Each bit changes all others, which makes flags independent. */
    private static long mixed(long hash) {
        long mixed = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
