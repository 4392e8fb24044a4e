package dev.confab.internal.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TextOptionsTest {

    @Test
    void shouldLetTheFirstSourceDecideAndABlankValueUnset() {
        TextOptions options = options(
                Map.of("confab.node", "own"),
                Map.of("CONFAB_NODE", "variable", "CONFAB_DATADIRECTORY", "variable", "CONFAB_SEEDS", ""),
                Map.of("confab.data-directory", "file", "confab.seeds[0]", "a:1", "confab.cluster", "file"));

        assertThat(options.text("node")).contains("own");
        assertThat(options.text("data-directory")).contains("variable");
        assertThat(options.text("cluster")).contains("file");
        assertThat(options.findList("seeds")).isEmpty();
    }

    @Test
    void shouldOrderTheItemsOfAListByTheirIndexesAndLoseNoneAfterAGap() {
        List<String> layers = IntStream.range(0, 12).mapToObj(i -> "layer" + i).toList();
        Map<String, String> properties = new HashMap<>();
        layers.forEach(layer -> properties.put("confab.layers[" + layers.indexOf(layer) + "]", layer));

        TextOptions options = options(properties, Map.of("CONFAB_SEEDS_0", "a:1", "CONFAB_SEEDS_2", "c:1"), Map.of());

        assertThat(options.findList("layers")).contains(layers);
        assertThat(options.findList("seeds")).contains(List.of("a:1", "c:1"));
    }

    @Test
    void shouldMakeNoListOfVariablesWithoutIndexZero() {
        TextOptions options =
                options(Map.of(), Map.of("CONFAB_DATA_DIRECTORY_2", "other"), Map.of("confab.data-directory", "file"));

        assertThat(options.text("data-directory")).contains("file");
        assertThat(options.unread()).containsExactly("CONFAB_DATA_DIRECTORY_2");
    }

    @Test
    void shouldDropASpaceAfterTheNamespace() {
        TextOptions options = options(Map.of(), Map.of(), Map.of("confab.namespace", "prod/orders "));

        assertThat(options.text("namespace")).contains("prod/orders");
    }

    @Test
    void shouldTakeNoLabelForAnItemOfAnother() {
        TextOptions options = options(
                Map.of("confab.labels.host", "own"),
                Map.of("CONFAB_LABELS_ZONE0", "variable"),
                Map.of("confab.labels.zone", "file"));

        assertThat(options.map("labels", String.class, String.class))
                .isEqualTo(Map.of("host", "own", "zone0", "variable", "zone", "file"));
        assertThat(options.unread()).isEmpty();
    }

    @Test
    void shouldPutTheDirectoryOfAFileIntoItsValuesAndLeaveOtherPathsAlone(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("confab.properties"),
                "confab.unseal.keys=${config.directory}/a,${config.directory}/b\nconfab.data-directory=data");

        assertThat(OptionTexts.read(file))
                .containsEntry("confab.unseal.keys", directory + "/a," + directory + "/b")
                .containsEntry("confab.data-directory", "data");

        Path moved =
                Files.move(file, Files.createDirectory(directory.resolve("a,b")).resolve("confab.properties"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> OptionTexts.read(moved))
                .withMessageContaining("comma");
    }

    @Test
    void shouldNameTheFileIfItIsGivenADirectory(@TempDir Path directory) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> OptionTexts.read(directory))
                .withMessageContaining(directory.resolve("confab.properties").toString());
    }

    private static TextOptions options(
            Map<String, String> own, Map<String, String> variables, Map<String, String> file) {
        return new TextOptions(
                OptionTexts.ofProperties(own), OptionTexts.ofVariables(variables), OptionTexts.ofProperties(file));
    }
}
