package dev.confab.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.state.Namespace;
import dev.confab.model.VersionedValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The record of what was published. */
final class PublicationRecordTest {

    private PublicationRecord publicationRecord = PublicationRecord.of(Namespace.of(Map.of()));

    private String publish(String checksum) {
        return publish(checksum, false);
    }

    private String publish(String checksum, boolean isTakeover) {
        SortedMap<String, String> files = new TreeMap<>(Map.of("a.yaml", checksum));
        Map<String, VersionedValue> stored = new HashMap<>();
        publicationRecord
                .followedBy(files, Optional.of("4d5c"), "node-1", isTakeover)
                .forEach((key, value) -> stored.put(key, new VersionedValue(value, 1, 1)));
        publicationRecord = PublicationRecord.of(Namespace.of(stored));
        return Checksum.id(files);
    }

    @Test
    void shouldTellNewsFromWhatWasReplaced() {
        String one = publish("1");
        String two = publish("2");

        assertThat(publicationRecord.verdict(two, null, "node-2")).isEqualTo(PublicationRecord.Verdict.IS_PUBLISHED);
        assertThat(publicationRecord.verdict(one, null, "node-2")).isEqualTo(PublicationRecord.Verdict.WAS_REPLACED);
        assertThat(publicationRecord.verdict(one, one, "node-2")).isEqualTo(PublicationRecord.Verdict.WAS_REPLACED);
        assertThat(publicationRecord.verdict(one, two, "node-2")).isEqualTo(PublicationRecord.Verdict.IS_NEWS);
        assertThat(publicationRecord.verdict(one, null, "node-1"))
                .isEqualTo(PublicationRecord.Verdict.IS_NEWS); // it had two
        assertThat(publicationRecord.verdict("3", null, "node-2")).isEqualTo(PublicationRecord.Verdict.IS_NEWS);
    }

    @Test
    void shouldTakeDisplacedFilesForNewsOnlyUntilTheNextPublication() {
        String one = publish("1");
        String two = publish("2");

        publish("1", true);
        assertThat(publicationRecord.replaced()).isEmpty();
        assertThat(publicationRecord.verdict(two, null, "node-2")).isEqualTo(PublicationRecord.Verdict.IS_NEWS);

        publish("3");
        assertThat(publicationRecord.replaced()).containsExactly(one, two);
        assertThat(publicationRecord.displaced()).isEmpty();
    }

    @Test
    void shouldRememberEachContentOnceAndAHundredOfThem() {
        String first = publish("0");
        for (int i = 1; i <= PublicationRecord.REPLACED_MAX; i++) {
            publish("" + i);
        }
        assertThat(publicationRecord.replaced())
                .hasSize(PublicationRecord.REPLACED_MAX)
                .endsWith(first);

        publish("0"); // back again: it is not among the replaced ones any more
        assertThat(publicationRecord.replaced())
                .hasSize(PublicationRecord.REPLACED_MAX)
                .doesNotContain(first);
        publish("new");
        publish("newer");
        assertThat(publicationRecord.replaced())
                .hasSize(PublicationRecord.REPLACED_MAX)
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldBeReadAsItWasWritten() {
        publish("1");

        assertThat(publicationRecord.files()).containsOnlyKeys("a.yaml");
        assertThat(publicationRecord.content()).hasSize(16);
    }
}
