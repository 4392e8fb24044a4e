package dev.confab.runtime;

import dev.confab.internal.gossip.transport.tls.CertificateNames;
import dev.confab.internal.text.Escapes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a recovery does if only nodes without a voter's certificate have the newest revisions; see {@code Tls.voters}. Such a follower could
 * forge its copy, including grants. Immutable.
 */
public final class UntrustedCopies {

    private final @Nullable String trusted;
    private final boolean isDiscarding;

    private UntrustedCopies(@Nullable String trusted, boolean isDiscarding) {
        this.trusted = trusted;
        this.isDiscarding = isDiscarding;
    }

    /** Fails with an {@link UntrustedCopyException}. This is the default. */
    public static UntrustedCopies refuse() {
        return new UntrustedCopies(null, false);
    }

    /** Loses the revisions that only those followers have. */
    public static UntrustedCopies discard() {
        return new UntrustedCopies(null, true);
    }

    /**
     * Takes the newest copy of the followers with that certificate, and still refuses if another follower has more. Read {@link
     * Recovered#permissionChanges} before you force the recovery.
     *
     * @throws IllegalArgumentException if no certificate can have that name
     */
    public static UntrustedCopies trust(String certificateName) {
        if (!CertificateNames.isUsable(certificateName)) {
            throw new IllegalArgumentException(
                    "the name to trust must be the URI, DNS name or common name of one certificate, was "
                            + Escapes.json(certificateName));
        }
        return new UntrustedCopies(CertificateNames.normalized(certificateName), false);
    }

    /** Also loses what other followers have beyond the trusted copy. */
    public UntrustedCopies discardOthers() {
        return new UntrustedCopies(trusted, true);
    }

    /** The name of the trusted certificate, if any. */
    public Optional<String> trusted() {
        return Optional.ofNullable(trusted);
    }

    /** Whether revisions of followers that are not trusted may be lost. */
    public boolean isDiscarding() {
        return isDiscarding;
    }
}
