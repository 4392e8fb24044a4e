package dev.confab.settings;

import dev.confab.internal.settings.SettingValue;
import dev.confab.internal.state.rollout.AudienceHash;
import dev.confab.internal.state.rollout.LabelHashes;
import java.util.Objects;

/**
 * Whom a request is for: a user, a tenant, a device. A rollout for requests gives equal subjects the same value on all nodes. Make one for
 * each request and pass it to all its {@linkplain Setting#get(Subject) reads}. It keeps hashes only. Immutable.
 */
public final class Subject {

    private final long idHash;
    private final LabelHashes labelHashes;

    private Subject(long idHash, LabelHashes labelHashes) {
        this.idHash = idHash;
        this.labelHashes = labelHashes;
    }

    /** The subject with that id, without labels. */
    public static Subject of(String id) {
        return new Subject(AudienceHash.of(Objects.requireNonNull(id, "id")), LabelHashes.NONE);
    }

    /** The same as the one with that number as its text. */
    public static Subject of(long id) {
        return of(Long.toString(id));
    }

    /** Returns this subject with one more label. A name may have several values, as a user has several roles. */
    public Subject with(String name, String value) {
        return new Subject(
                idHash, labelHashes.with(Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, "value")));
    }

    <T> T choose(SettingValue<T> values) {
        return values.valueFor(idHash, labelHashes);
    }
}
