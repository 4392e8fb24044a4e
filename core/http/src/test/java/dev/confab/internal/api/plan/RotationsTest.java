package dev.confab.internal.api.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.history.PastCommit;
import dev.confab.internal.api.message.PlanMessages.Rotation;
import dev.confab.sealing.PublicSealKey;
import dev.confab.testing.TestSealKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Which write counts as the one that replaced a secret. */
final class RotationsTest {

    private static final PublicSealKey KEY = TestSealKey.generate().publicKey();
    private static final PublicSealKey NEXT_KEY = TestSealKey.generate().publicKey();

    private final String inFile = text(KEY);

    @Test
    void shouldNameTheFirstWriteAfterTheTextWasLastStored() {
        assertThat(warnings(inFile, text(KEY), inFile, text(KEY), text(KEY)))
                .singleElement()
                .asString()
                .contains("for password was replaced by author-3 at 1970-01-01T00:00:03Z, in revision 3;");
    }

    @Test
    void shouldTakeNeitherAResealNorARemovalForARotation() {
        assertThat(warnings(inFile, text(NEXT_KEY))).isEmpty();
        assertThat(warnings(inFile, "")).isEmpty();
    }

    @Test
    void shouldFindTheRotationAfterAResealOrARemoval() {
        assertThat(warnings(inFile, text(NEXT_KEY), text(NEXT_KEY)))
                .singleElement()
                .asString()
                .contains("revision 2;");
        assertThat(warnings(inFile, "", text(KEY))).singleElement().asString().contains("revision 2;");
    }

    /** Takes the texts that the key had, oldest first; an empty one for none. */
    private List<String> warnings(String... texts) {
        List<Rotation> found = new ArrayList<>();
        Consumer<PastCommit> reader = Rotations.reader(found);
        for (int revision = texts.length - 1; revision > 0; revision--) {
            PastCommit.KeyStep change =
                    new PastCommit.KeyStep("password", revision, stored(texts[revision - 1]), stored(texts[revision]));
            reader.accept(new PastCommit(
                    revision,
                    Instant.ofEpochSecond(revision),
                    "author-" + revision,
                    "node",
                    "",
                    List.of(change),
                    OptionalLong.empty(),
                    OptionalLong.empty(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of()));
        }
        Map<String, @Nullable String> file = new HashMap<>();
        file.put("password", inFile);
        return Rotations.warnings(found, Map.of("prod/a", file));
    }

    private static Optional<String> stored(String text) {
        return Optional.of(text).filter(any -> !text.isEmpty());
    }

    private static String text(PublicSealKey key) {
        return key.seal("prod/a", "password", "secret");
    }
}
