package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.LayeredMap;
import dev.confab.internal.api.message.BrowseMessages.DescriptionView;
import dev.confab.internal.api.message.BrowseMessages.EntryPage;
import dev.confab.internal.api.message.BrowseMessages.LayerListView;
import dev.confab.internal.api.message.BrowseMessages.LayerListsView;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of layers and descriptions, and what grants let a caller see of them. */
@Tag("slow")
final class LayerRoutesTest extends SharedCluster {

    @Test
    void shouldCountTheAddedLayersThatTheCallerMayNotRead() {
        List<String> layers = List.of("prod/team/a", "prod/team/kafka", "prod/team", "prod/foreign", "prod", "global");
        LayeredMap map = served.node.layered("prod", "team", "a").withLayers(layers);

        assertThat(lists(admin, "prod/team/a")).containsExactly(new LayerListView(layers, 0, List.of("gateway")));
        assertThat(lists(served.team, "prod/team/a"))
                .containsExactly(new LayerListView(
                        List.of("prod/team/a", "prod/team/kafka", "prod/team", "prod", "global"),
                        1,
                        List.of("gateway")));
        served.team.send("GET layer-lists/prod").is("403 denied");
        assertThat(map.namespaces()).isEqualTo(layers); // a node has the list while the map is reachable
    }

    @Test
    void shouldNotTellWhetherAnUnreadableAddedLayerHasKeys() {
        admin.send("PUT keys/prod/full/a 1").is("200");
        admin.send("PUT descriptions/prod/full?key=b {'text':'foreign'}").is("200");
        admin.send("PUT keys/prod/team/b 1").is("200");

        for (String added : List.of("prod/full", "prod/empty")) {
            String target = "/prod/team?layer=prod/team&layer=" + added + "&layer=prod&layer=global";
            served.team.send("GET layers" + target).is("403 denied");
            served.team.send("GET origins" + target).is("403 denied");
            served.team.send("GET origins" + target + "&without=" + added).is("200");
            EntryPage page = served.team.send("GET entries" + target).json().as(EntryPage.class);
            assertThat(page.unreadableLayers()).containsExactly(added);
            assertThat(page.entries()).allMatch(entry -> entry.layer().equals("prod/team"));
            assertThat(page.descriptions()).isEmpty();
            assertThat(page.describableLayers()).containsExactly("prod/team");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"layers", "origins", "entries", "usage"})
    void shouldRefuseAListWithoutTheParents(String route) {
        assertThat(admin.send("GET " + route + "/prod/a?layer=prod/a&layer=kafka")
                        .is("400 bad-request")
                        .text())
                .contains("A correct list: prod/a,prod,kafka,global");
    }

    @Test
    @SuppressWarnings("try") // the setting only has to be open
    void shouldNameTheReadersOfAnAddedLayer() {
        admin.send("PUT keys/prod/kafka/acks all").is("200");
        LayeredMap map = served.node.layered("prod", "c").withLayers("prod/c", "prod/kafka", "prod", "global");

        try (var acks = map.optional("acks", String.class)) {
            assertThat(admin.send("GET usage/prod/c?layer=prod/c&layer=prod/kafka&layer=prod&layer=global")
                            .text())
                    .contains("\"layer\":\"prod/kafka\",\"key\":\"acks\",\"applications\":[\"gateway\"]");
        }
    }

    @Test
    void shouldDescribeAnOverrideAndAListByTheHighestLayerThatDoes() {
        admin.send("PATCH namespaces/prod/d/app {'values':{'size':'2','hosts[0]':'a','ratio':'1.0'}}")
                .is("200");
        admin.send("PUT descriptions/prod/d?key=size {'text':'How many'}").is("200");
        admin.send("PUT descriptions/prod/d?key=hosts {'text':'lower'}").is("200");
        admin.send("PUT descriptions/prod/d/app?key=hosts {'text':'Whom to call'}")
                .is("200");

        assertThat(admin.send("GET entries/prod/d/app")
                        .json()
                        .as(EntryPage.class)
                        .descriptions())
                .containsExactly(
                        new DescriptionView("size", "prod/d", "How many"),
                        new DescriptionView("hosts", "prod/d/app", "Whom to call"));
    }

    @Test
    void shouldDescribeAKeyWhoseValueBreaksItsRuleOrIsSealed() {
        for (String namespace : List.of("prod/forced", "secret/described")) {
            admin.send("PUT keys/" + namespace + "/size many").is("200");
            admin.send("PUT schemas/" + namespace + "?force=true {'rules':{'size':'type=integer'}}")
                    .is("200");

            admin.send("PUT descriptions/" + namespace + "?key=size {'text':'Count'}")
                    .is("200");

            assertThat(admin.send("GET schemas/" + namespace).json().textsByName("rules"))
                    .containsEntry("size", "type=integer description=Count");
        }
    }

    @Test
    void shouldRefuseADescriptionThatWouldDoMoreThanDescribe() {
        admin.send("PUT keys/prod/e/name a").is("200");
        String old = admin.send("GET head").json().text("position");
        admin.send("PUT schemas/prod/e {'rules':{'*.max-size':'type=integer description=Limit','name':'regex=[a-z]'}}")
                .is("200");
        admin.send("POST rollouts {'namespaces':{'prod/e':{'values':{'name':'b'}}},'steps':[1],'paused':true}")
                .is("200");

        assertThat(refusal("pool.maxSize", "text")).contains("another spelling");
        assertThat(refusal("pool.max-size", "")).contains("of a pattern");
        assertThat(refusal("name", "text")).contains("would abort");
        admin.send("PUT descriptions/prod/e?key=a {'text':'late'}", "If-Match", '"' + old + '"')
                .is("412 precondition-failed");
        served.team.send("PUT descriptions/prod/e?key=a {'text':'foreign'}").is("403 denied");
    }

    private static String refusal(String key, String text) {
        return admin.send("PUT descriptions/prod/e?key=" + key + " {'text':'" + text + "'}")
                .is("409 refused")
                .text();
    }

    private static List<LayerListView> lists(ApiClient client, String namespace) {
        return client.send("GET layer-lists/" + namespace)
                .json()
                .as(LayerListsView.class)
                .lists();
    }
}
