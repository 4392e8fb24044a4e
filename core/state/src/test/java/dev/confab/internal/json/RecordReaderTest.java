package dev.confab.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.access.Right;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RecordReaderTest {

    record Part(long count, Optional<String> note) {}

    record Whole(
            @Json.Name("class") Right right,
            @Json.Flag boolean sealed,
            List<Part> parts,
            @Json.Required @Json.WithNulls Map<String, String> values) {}

    @Test
    void shouldReadBackWhatItWrites() {
        Whole whole = new Whole(
                Right.READ, false, List.of(new Part(1, Optional.empty())), Collections.singletonMap("a\n", null));

        assertThat(Json.write(whole))
                .isEqualTo("{\"class\":\"READ\",\"parts\":[{\"count\":1}],\"values\":{\"a\\n\":null}}");
        assertThat(JsonObject.of(whole).asExactly(Whole.class)).isEqualTo(whole);
    }

    @Test
    void shouldSkipAnUnknownMemberOnlyInAnAnswer() {
        JsonObject json = JsonObject.parse("{\"class\":\"READ\",\"parts\":[{\"count\":1,\"later\":2}],\"values\":{}}");

        assertThat(json.as(Whole.class).parts()).hasSize(1);
        assertThatThrownBy(() -> json.asExactly(Whole.class))
                .hasMessage("expected the members count, note, found \"later\"");
    }

    @Test
    void shouldNotTakeAMissingMapForAnEmptyOne() {
        assertThatThrownBy(() -> JsonObject.parse("{\"class\":\"READ\"}").as(Whole.class))
                .hasMessage("values must be an object, was missing or null");
    }
}
