package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ShopCluster.Ended;
import dev.confab.schema.Rule;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The commands explain and find. */
@ClassTemplate
@Tag("slow")
final class LookUpCommandsTest {

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofThreeOrOneBehindUrl();

    @BeforeEach
    void write() {
        shop.node()
                .transaction()
                .as("alice")
                .because("OPS-1")
                .onlyIfChanged()
                .put("look", "pool.max-size", "10")
                .put("look", "hosts[1]", "b")
                .put("look", "db.password", "hunter2")
                .put("look/up", "pool.max-size", "20")
                .put("look/up", "pool.maxSize", "30")
                .force("key-spelling")
                .put("look/up", "hosts[0]", "a")
                .put("look/up", "db.url", "postgres://app:hunter2@Old-Db/x")
                .put("lookalike", "db.host", "old-db")
                .commit()
                .join();
    }

    @Test
    void shouldExplainAKeyThroughItsLayers() {
        Ended ended = shop.run("explain", "look/up", "pool.max-size");

        assertThat(ended.out())
                .containsPattern("look/up +20 +yes +\\d+ +\\S+Z +alice +OPS-1 \\(forced\\)\nlook +10 +no ")
                .hasLineCount(3);
        assertThat(ended.err()).contains("also read pool.maxSize");
        assertThat(shop.run("explain", "look/up", "hosts[1]").err()).contains("none is used");
        assertThat(shop.run("explain", "look/up", "nothing").exitCode()).isEqualTo(1);
        assertThat(shop.run("explain", "global", "--json").out()).contains("\"layers\":[\"global\"]");
    }

    @Test
    void shouldExplainAKeyInAnySpelling() {
        shop.map("spelt").put("pool.max-size", "5").join();
        shop.map("spelt/app").put("pool.maxSize", "50").join();

        for (String key : new String[] {"pool.max-size", "pool.maxSize", "pool.max_size"}) {
            assertThat(shop.run("explain", "spelt/app", key).out())
                    .containsPattern("spelt/app +50 +yes +\\d+ +\\S+Z .*\nspelt +5 +no +\\d+ +\\S+Z ");
        }
        assertThat(shop.run("explain", "spelt/app").out()).containsPattern("pool.maxSize +50 +spelt/app +spelt\n");
    }

    @Test
    void shouldExplainAllValuesWithoutSecrets() {
        assertThat(shop.run("explain", "look/up").out())
                .containsPattern("pool.max-size +20 +look/up +look\n")
                .containsPattern("db.password +<hidden> +look\n")
                .doesNotContain("hunter2", "hosts[1]");
        assertThat(shop.run("explain", "look/up", "--json").out())
                .contains("\"hidden\":true", "\"layers\":[\"look/up\",\"look\",\"global\"]")
                .doesNotContain("hunter2");
    }

    @Test
    void shouldShowTheDescriptionOfAnOverrideAsTextAndKeepTheTableForScripts() {
        shop.map("described/app").put("size", "2").join();
        shop.node()
                .schema("described")
                .set(Rule.of("size").description("How many.\nAt \u001b[2Jmost.").build())
                .join();
        String lines = "    # How many.\n    # At \\u001b[2Jmost.\n";

        Ended one = shop.run("explain", "described/app", "size");

        assertThat(one.out()).hasLineCount(2);
        assertThat(one.err()).contains("description in described:\n" + lines, "(assumed: no running application");
        assertThat(shop.type("", "explain", "described/app").out()).contains("described/app\n" + lines);
        assertThat(shop.run("explain", "described/app").out()).doesNotContain("How many");
        assertThat(shop.run("explain", "described/app", "--json").out())
                .contains("\"description\":\"How many.", "\"describedIn\":\"described\"");
    }

    @Test
    void shouldRefuseLayersWithoutTheParents() {
        Ended ended = shop.run("explain", "look/up", "--layers", "look/up,kafka");

        assertThat(ended.exitCode()).isEqualTo(2);
        assertThat(ended.err()).contains("A correct list: look/up,look,kafka,global");
    }

    @Test
    void shouldFindValuesAndKeysAcrossNamespacesWithoutSecrets() {
        assertThat(shop.run("find", "old-db").out())
                .contains("db.url", "lookalike")
                .doesNotContain("hunter2");
        assertThat(shop.run("find", "old-db", "--in", "look", "--json").out())
                .contains("db.url")
                .doesNotContain("hunter2", "lookalike");
        assertThat(shop.run("find", "max_size", "--in", "look").out()).hasLineCount(4);
        assertThat(shop.run("find", "old-db", "--keys").exitCode()).isEqualTo(1);
    }
}
