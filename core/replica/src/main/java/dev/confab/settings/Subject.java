package dev.confab.settings;

import dev.confab.internal.flags.SubjectTexts;
import dev.confab.internal.settings.SettingValue;
import dev.confab.internal.state.rollout.AudienceHash;
import dev.confab.internal.state.rollout.LabelHashes;
import java.util.Objects;

/**
 * Whom a request is for: a user, a tenant, a device. A {@link Flag}, or a rollout for requests, gives equal subjects the same value on all nodes. Make one for
 * each request and pass it to all its {@linkplain Setting#get(Subject) reads}. It never prints its id or its labels. Immutable.
 */
public final class Subject {

    private static final Subject ANONYMOUS = new Subject(0, LabelHashes.NONE, SubjectTexts.NONE);

    private final long idHash;
    private final LabelHashes labelHashes;
    private final SubjectTexts texts;
    private final boolean hasId;

    private Subject(long idHash, LabelHashes labelHashes, SubjectTexts texts) {
        this.idHash = idHash;
        this.labelHashes = labelHashes;
        this.texts = texts;
        this.hasId = texts.hasId();
    }

    /** The subject with that id, without labels. */
    public static Subject of(String id) {
        long hash = AudienceHash.of(Objects.requireNonNull(id, "id"));
        return new Subject(hash, LabelHashes.NONE, SubjectTexts.ofId(id, hash));
    }

    /** The same as the one with that number as its text. */
    public static Subject of(long id) {
        return of(Long.toString(id));
    }

    /** The subject without an id. It is in no rollout, and in no share of a flag below 100 %, unless that goes by a label. */
    public static Subject anonymous() {
        return ANONYMOUS;
    }

    /** Returns this subject with one more label. A name may have several values, as a user has several roles. */
    public Subject with(String name, String value) {
        return new Subject(
                idHash,
                labelHashes.with(Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, "value")),
                texts.with(name, value));
    }

    <T> T choose(SettingValue<T> values) {
        return hasId ? values.valueFor(idHash, labelHashes) : values.value();
    }

    SubjectTexts texts() {
        return texts;
    }
}
