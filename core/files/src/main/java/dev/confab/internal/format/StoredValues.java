package dev.confab.internal.format;

import dev.confab.internal.schema.Schema;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.PermanentValues;
import dev.confab.internal.state.State;
import java.util.Map;
import java.util.Optional;

/** What {@link FileWriteCheck} needs to know of a cluster. It asks only if a file has something to judge. */
public interface StoredValues {

    /** The stored texts of a namespace, with the value beneath each temporary one; none if it is unknown. */
    Map<String, String> values(String namespace);

    Schema schema(String namespace);

    /** The plaintext of a sealed text; empty without its private key. */
    Optional<String> open(String namespace, String key, String sealedText);

    /** What a node has. */
    static StoredValues of(State state, Keyring keyring) {
        return new StoredValues() {
            @Override
            public Map<String, String> values(String namespace) {
                return PermanentValues.of(state).namespace(namespace).toMap();
            }

            @Override
            public Schema schema(String namespace) {
                return state.schemaOf(namespace);
            }

            @Override
            public Optional<String> open(String namespace, String key, String sealedText) {
                return keyring.open(namespace, key, sealedText);
            }
        };
    }
}
