package dev.confab.runtime;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Nodes without a voter's certificate have newer revisions than any trusted copy. Nothing was changed; choose with {@link UntrustedCopies}. */
public final class UntrustedCopyException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    private final TreeMap<String, String> certificates;

    public UntrustedCopyException(String message, Map<String, String> certificates) {
        super(message);
        this.certificates = new TreeMap<>(certificates);
    }

    /** Those nodes by name, each with the name of its certificate, or an empty text if that is unknown. */
    public Map<String, String> certificates() {
        return Collections.unmodifiableMap(certificates);
    }
}
