package dev.confab.internal.layers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayerListTest {

    private static final String CORRECT = "A correct list: ";

    @Test
    void shouldTellAddedLayersFromTheUsualOnes() {
        List<String> layers = List.of("prod/orders", "prod/shared/kafka", "prod", "defaults/orders", "global", "last");

        assertThat(LayerList.require("layers", "prod/orders", layers)).isEqualTo(layers);
        assertThat(LayerList.added(layers)).containsExactly("prod/shared/kafka", "defaults/orders", "last");
        assertThat(LayerList.usual("prod/orders")).containsExactly("prod/orders", "prod", "global");
        assertThat(LayerList.usual("global")).containsExactly("global");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p/o/s | p/kafka,defaults      | begin with the namespace p/o/s    | p/o/s,p/o,p/kafka,p,defaults,global
            p/o   | global,p,p/kafka,p/o  | begin with the namespace p/o      | p/o,p/kafka,p,global
            p/o   | p/o,a,p,a,global      | have each name once               | p/o,a,p,global
            p/o   | p/o,a,p               | have p/o, p, global in this order | p/o,a,p,global
            p/o   | p/o,global,p          | have p/o, p, global in this order | p/o,p,global
            """)
    void shouldNameTheFaultAndACorrectList(String namespace, String given, String fault, String correct) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LayerList.require("confab.layers", namespace, List.of(given.split(","))))
                .withMessageStartingWith("confab.layers must " + fault + ", was [" + given + "]")
                .withMessageEndingWith(CORRECT + correct);
    }

    @Test
    void shouldAcceptEveryListThatItSuggests() {
        List<String> names = List.of("p/o/s", "p/o", "p", "global", "p/o/x", "p/k", "d", "p/o/s/t");
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            List<String> given = random.ints(random.nextInt(8), 0, names.size())
                    .mapToObj(names::get)
                    .toList();
            try {
                LayerList.require("layers", "p/o/s", given);
            } catch (IllegalArgumentException e) {
                List<String> suggested =
                        List.of(e.getMessage().split(CORRECT, -1)[1].split(","));
                assertThat(LayerList.require("layers", "p/o/s", suggested)).containsAll(given);
            }
        }
    }

    @Test
    void shouldTakeSixteenNamesAndNoMore() {
        List<String> layers = new ArrayList<>(List.of("a", "global"));
        IntStream.range(0, 14).forEach(i -> layers.add("added" + i));
        assertThat(LayerList.require("layers", "a", layers)).hasSize(16);

        layers.set(1, "other");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LayerList.require("layers", "a", layers))
                .withMessageEndingWith("With the parents it has 17 names, and at most 16 are allowed");
        layers.add("global");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LayerList.require("layers", "a", layers))
                .withMessageStartingWith("layers may have at most 16 names, has 17");
    }

    @Test
    void shouldRefuseWhatIsNoNamespace() {
        for (String name : List.of("", "a\nb", ".confab/access/prod")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> LayerList.require("layers", "a", List.of("a", name, "global")))
                    .withMessageStartingWith("layers has an invalid name: a namespace must");
        }
    }
}
