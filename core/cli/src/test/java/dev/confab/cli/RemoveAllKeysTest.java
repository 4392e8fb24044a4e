package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.ConfigMap;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.model.ImportMode;
import dev.confab.schema.Rule;
import dev.confab.settings.Setting;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
@ClassTemplate
final class RemoveAllKeysTest {

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofThreeOrOneBehindUrl();

    @Test
    void shouldRemoveMoreKeysThanATransactionTakesInOneCommit() {
        ConfigMap map = shop.map("retire/large");
        Map<String, String> values = new LinkedHashMap<>(Map.of("zone", "1", "hosts[0]", "a", "password", "hunter2"));
        for (int i = 0; i < 1_500; i++) {
            values.put("key" + i, "1");
        }
        map.importValues(values, ImportMode.REPLACE).join();
        shop.map("retire/large/eu").put("a", "1").join();
        shop.map("retire/larger").put("a", "1").join();
        long before = map.put("zone", "2", Duration.ofHours(1)).join().revision();
        Setting<Integer> zone = map.setting("zone", Integer.class, 0);

        Ended removed = shop.type("y\n", "remove", map.name(), "--all-keys");

        assertThat(removed.out())
                .contains("hosts[0]", "committed as revision " + (before + 1))
                .doesNotContain("hunter2");
        assertThat(removed.err())
                .contains("still reads zone", "the namespace retire/large/eu")
                .doesNotContain("larger");
        shop.node().sync().join();
        assertThat(map.toMap().keySet()).isEmpty();
        assertThat(zone.get()).isZero();
        assertThat(shop.map("retire/large/eu").toMap().keySet()).containsExactly("a");
        assertThat(shop.node().pending()).noneMatch(each -> each.namespaces().contains(map.name()));
    }

    @Test
    void shouldAskForASingleKeyAndRemoveOnlyWhatWasShown() {
        ConfigMap map = shop.map("retire/one");
        map.put("a", "1").join();

        assertThat(shop.run("remove", map.name()).exitCode()).isEqualTo(2);
        assertThat(shop.run("remove", map.name(), "a", "--all-keys").exitCode()).isEqualTo(2);
        assertThat(shop.run("remove", map.name(), "--all-keys").err()).contains("changes 1 key,", "--yes");
        assertThat(shop.agreeAfter(() -> map.put("b", "1").join(), "remove", map.name(), "--all-keys")
                        .err())
                .contains("conflict");
        assertThat(map.toMap().keySet()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void shouldLeaveTheSchemaAndSchedules() {
        String name = "retire/ruled";
        shop.map(name).put("a", "1").join();
        shop.node()
                .schema(name)
                .set(Rule.parse("a", "required"), Rule.parse("b", "type=integer"))
                .join();
        shop.node()
                .transaction()
                .put(name, "b", "1")
                .effectiveAt(Instant.now().plusSeconds(3600))
                .commit()
                .join();
        var scheduled = shop.node().pending().stream()
                .filter(each -> each.namespaces().contains(name))
                .findFirst()
                .orElseThrow();

        Ended refused = shop.run("remove", name, "--all-keys", "--yes");
        shop.run("schema", "remove", name, "a");
        Ended removed = shop.run("remove", name, "--all-keys", "--yes", "--json");
        shop.node().cancel(scheduled).join();

        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("confab schema remove retire/ruled KEY");
        assertThat(removed.out()).contains("committed", "\"rules\":[\"b\"]", "\"scheduled\":[\"" + scheduled.id());
    }
}
