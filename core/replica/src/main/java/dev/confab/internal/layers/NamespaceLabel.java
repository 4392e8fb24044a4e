package dev.confab.internal.layers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.state.codec.Sha256;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The label with which a node names its application's namespace. A dead node cannot be asked for its layers, but its labels stay known. */
public final class NamespaceLabel {

    /** Not {@code namespace}, which people use for that of Kubernetes. */
    public static final String NAME = "confab-namespace";

    private static final String DIGEST_PREFIX = "sha256-";
    private static final int DIGEST_BYTES = 8;

    private NamespaceLabel() {}

    /** Sets it if there is room. Call it after all other labels, so that it takes none from them. */
    public static void set(BiConsumer<String, String> label, String namespace) {
        try {
            label.accept(NAME, digest(namespace));
        } catch (IllegalArgumentException noRoom) {
            // The node runs without it, and is then not named to its tenant once it is dead.
        }
    }

    /** The label has this instead of the name, which may be too long for a label. */
    public static String digest(String namespace) {
        return DIGEST_PREFIX
                + HexFormat.of().formatHex(Sha256.digest().digest(namespace.getBytes(UTF_8)), 0, DIGEST_BYTES);
    }

    /** Returns the namespace among those labels: a name that the user has set, or the one of a known digest. */
    public static Optional<String> in(Map<String, String> labels, Map<String, String> namesByDigest) {
        String value = labels.getOrDefault(NAME, "");
        return value.isEmpty() || value.startsWith(DIGEST_PREFIX)
                ? Optional.ofNullable(namesByDigest.get(value))
                : Optional.of(value);
    }
}
