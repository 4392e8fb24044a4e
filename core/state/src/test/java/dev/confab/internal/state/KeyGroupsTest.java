package dev.confab.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyGroupsTest {

    @ParameterizedTest(name = "{0} over {1} hides {2}")
    @CsvSource(delimiter = '|', textBlock = """
                    a[0]            | a[0] a[1] a[2]         | a[1] a[2]
                    a               | a[0] a[1]              | a[0] a[1]
                    a[0]            | a                      | a
                    a[1]            | a[0] a[1]              | a[0]
                    a[0].x          | a[0].x a[0].y a[1].x   | a[0].y a[1].x
                    a[0].b[0]       | a[0].b[1] a[1].b[0]    | a[0].b[1] a[1].b[0]
                    m.x[0]          | m.x[1] m.y[0] m.x2     | m.x[1]
                    m[eu.x].a[0]    | m[eu.x].a[1] m[eu.y].a[1] | m[eu.x].a[1]
                    a[0]            | a.0 a.1                | a.0 a.1
                    a[0]            | ab[0] a.b aa           |
                    a[404]          | a[404] a[500]          |
                    a.404           | a[404] a.500           | a[404]
                    a.10.0.0.1      | a.10.0.0.1 a.10.0.0.2  |
                    a.1.b[0]        | a.1.b[1] a.2.b[0]      | a.1.b[1]
                    a.b             | a.c a                  |
                    max-size        | maxSize size           | maxSize
                    MAX_SIZE        | max-size               | max-size
                    maxsize         | max_size               | max_size
                    p.MAX_SIZE[0]   | p.maxSize[0] p.maxSize[1] | p.maxSize[0] p.maxSize[1]
                    u.MW            | u.MW u.mW              |
                    m[x-y]          | m.x-y                  | m.x-y
                    """)
    void shouldHideTheRestOfAListAndOtherSpellings(String higher, String lower, String hidden) {
        assertThat(KeyGroups.hidden(keys(higher), keys(lower))).isEqualTo(keys(hidden == null ? "" : hidden));
    }

    @Test
    void shouldNameOneGroupForAWholeListAcrossSources() {
        KeyGroups groups = KeyGroups.of(List.of(Set.of("app.Servers"), Set.of("app.servers[0].port", "app.name")));

        assertThat(List.of("app.Servers", "app.servers[0].port", "app.servers[12]", "app.servers.3"))
                .allMatch(key -> groups.of(key).equals("app.servers"));
        assertThat(groups.isList("app.servers")).isTrue();
        assertThat(groups.isList(groups.of("app.name"))).isFalse();
    }

    private static Set<String> keys(String text) {
        Set<String> keys = new TreeSet<>(Arrays.asList(text.split(" ")));
        keys.remove("");
        return keys;
    }
}
