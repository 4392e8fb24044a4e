package dev.confab.internal.api.plan;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.history.PastCommit;
import dev.confab.internal.api.message.PlanMessages.Rotation;
import dev.confab.internal.state.codec.Sha256;
import dev.confab.sealing.PublicSealKey;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the sealed texts that a later write has replaced, and warns of files that bring one back. */
public final class Rotations {

    private static final int DIGEST_BYTES = 8;

    private Rotations() {}

    /**
     * Returns a reader of one namespace's commits, newest first, that adds to the list. A change to another sealing key is taken for a reseal.
     * That and a removal bring no new secret, so their old text counts for the key's next rotation.
     */
    public static Consumer<PastCommit> reader(List<Rotation> found) {
        Map<String, Rotation> nextByKey = new HashMap<>();
        return commit -> {
            Rotation own = new Rotation(commit.revision(), commit.time(), commit.author(), new ArrayList<>());
            for (PastCommit.KeyStep change : commit.changes()) {
                Optional<String> oldId = change.oldValue().flatMap(PublicSealKey::idOf);
                Optional<String> newId = change.newValue().flatMap(PublicSealKey::idOf);
                if (newId.isPresent() && (oldId.isEmpty() || oldId.equals(newId))) {
                    nextByKey.put(change.key(), own);
                }
                Rotation next = nextByKey.get(change.key());
                if (next != null && oldId.isPresent()) {
                    if (next.replaced().isEmpty()) {
                        found.add(next);
                    }
                    next.replaced().add(digest(change.oldValue().orElseThrow()));
                }
            }
        };
    }

    /** Returns a warning for each new value that one of the rotations replaced: a reviewer sees only that a sealed value changes. */
    static List<String> warnings(List<Rotation> rotations, Map<String, Map<String, @Nullable String>> newValues) {
        Map<String, Rotation> byDigest = new HashMap<>();
        rotations.forEach(rotation -> rotation.replaced().forEach(digest -> byDigest.putIfAbsent(digest, rotation)));
        List<String> warnings = new ArrayList<>();
        newValues.forEach((namespace, values) -> values.forEach((key, value) -> {
            Rotation by = value == null || byDigest.isEmpty() ? null : byDigest.get(digest(value));
            if (by != null) {
                warnings.add("the file of " + namespace + " brings back an earlier secret: its sealed text for " + key
                        + " was replaced by " + by.author() + " at " + by.time().truncatedTo(ChronoUnit.SECONDS)
                        + ", in revision " + by.revision()
                        + "; to keep the present one, copy its text into the file from: confab export " + namespace);
            }
        }));
        return warnings;
    }

    private static String digest(String text) {
        return HexFormat.of().formatHex(Sha256.digest().digest(text.strip().getBytes(UTF_8)), 0, DIGEST_BYTES);
    }
}
