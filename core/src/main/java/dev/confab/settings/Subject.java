package dev.confab.settings;

import dev.confab.internal.settings.SettingValue;
import dev.confab.internal.state.rollout.AudienceHash;
import java.util.Arrays;
import java.util.Objects;

/**
 * Whom a request is for: a user, a tenant, a device. A rollout for requests gives equal subjects the same value on all nodes. Make one for
 * each request and pass it to all its {@linkplain Setting#get(Subject) reads}. It keeps hashes only. Immutable.
 */
public final class Subject {

    private static final long[] NONE = {};

    private final long idHash;
    private final long[] labelHashes;

    private Subject(long idHash, long[] labelHashes) {
        this.idHash = idHash;
        this.labelHashes = labelHashes;
    }

    /** The subject with that id, without labels. */
    public static Subject of(String id) {
        return new Subject(AudienceHash.of(Objects.requireNonNull(id, "id")), NONE);
    }

    /** The same as the one with that number as its text. */
    public static Subject of(long id) {
        return of(Long.toString(id));
    }

    /** Returns this subject with one more label. A name may have several values, as a user has several roles. */
    public Subject with(String name, String value) {
        long[] more = Arrays.copyOf(labelHashes, labelHashes.length + 1);
        more[labelHashes.length] =
                AudienceHash.ofLabel(Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, "value"));
        return new Subject(idHash, more);
    }

    <T> T choose(SettingValue<T> values) {
        return values.valueFor(idHash, labelHashes);
    }
}
