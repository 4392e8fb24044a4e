package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.model.Limit;
import dev.confab.model.Pending;
import dev.confab.testing.TestSealKey;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the routes tell of schedules, sealed values and rollouts that a write meets. */
@Tag("slow")
final class OverrideRoutesTest extends SharedCluster {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    0 | PUT keys/NS/db.password? 1
                    1 | DELETE keys/NS/db.password?
                    2 | PUT namespaces/NS? {'values':{'other':'1'}}
                    3 | PATCH namespaces? {'namespaces':{'NS':{'values':{'db.password':'1'}}}}
                    4 | PUT lists/NS?name=db.password&force=true& {'items':['x']}
                    5 | POST rollbacks/NS? {'to':'good'}
                    6 | POST reverts/NS?revision=good&
                    7 | POST rollouts? {'namespaces':{'NS':{'values':{'db.password':'7'}}},'steps':[1],'paused':true}
                    """)
    void shouldNameAScheduleOnlyToWhoMayReadIt(int number, String write) {
        String namespace = "prod/team/" + number;
        admin.send("PUT keys/" + namespace + "/db.password 0").is("200");
        admin.send("PUT labels/" + namespace + "?label=good").is("200");
        if (write.contains("rollbacks")) { // it warns only of the keys that it changes
            admin.send("PUT keys/" + namespace + "/db.password 2").is("200");
        }
        Pending sale = schedule(namespace, "db.password");
        String request = write.replace("NS", namespace);
        String dryRun = request.replace("?", "?dryRun=true&masked=true&");

        assertThat(admin.send(dryRun).is("200").text())
                .contains(sale.due().toString(), "confab pending cancel " + sale.id());
        for (String each : new String[] {dryRun, request}) {
            assertThat(served.team
                            .send(each.replaceFirst("[?&]( |$)", "$1"))
                            .is("200")
                            .text())
                    .containsOnlyOnce("scheduled-overwrite")
                    .contains("a scheduled change that you may not read is due to overwrite")
                    .doesNotContain(sale.id(), "prod/other", "stranger");
        }
    }

    @Test
    void shouldMarkTheEntriesThatAScheduleChanges() {
        admin.send("PUT namespaces/prod/marked {'values':{'inherited':'1','overridden':'1'}}")
                .is("200");
        admin.send("PUT namespaces/prod/marked/app {'values':{'overridden':'2'}}")
                .is("200");
        schedule("prod/marked", "overridden");
        Pending sale = schedule("prod/marked/app", "inherited");

        assertThat(admin.send("GET entries/prod/marked/app").is("200").text())
                .containsOnlyOnce("scheduled")
                .containsSubsequence("inherited", sale.due().toString(), "overridden");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    0 | PUT lists/NS?name=keys& {'items':['TEXT']}
                    1 | PUT keys/NS/copy? TEXT
                    2 | PUT namespaces/NS? {'values':{'keys[0]':'TEXT'}}
                    3 | PATCH namespaces? {'namespaces':{'NS':{'values':{'copy':'TEXT'}}}}
                    4 | POST transactions? {'changes':[{'namespace':'NS','key':'copy','value':'TEXT'}],'effectiveAt':'TOMORROW'}
                    5 | POST rollouts? {'namespaces':{'NS':{'values':{'copy':'TEXT'}}},'steps':[1],'paused':true}
                    """)
    void shouldRefuseASealedTextThatMovesToAnotherKey(int number, String write) {
        String namespace = "prod/moved" + number;
        applied(served.voter.sealing(namespace).to(TestSealKey.generate().publicKey()));
        admin.send("PUT lists/" + namespace + "?name=keys {'items':['retired','present']}")
                .is("200");
        String text =
                admin.send("GET keys/" + namespace + "/keys%5B1%5D").json().text("value");
        String request = write.replace("NS", namespace)
                .replace("TOMORROW", Instant.now().plus(Duration.ofDays(1)).toString())
                .replace("TEXT", text);

        String copy = "is a copy from " + namespace + " keys[1]";
        long revision = served.voter.sync().join();

        assertThat(admin.send(withQuery(request, "dryRun=true")).is("200").text())
                .contains("\"accepted\":false", "sealed-text", copy);
        assertThat(admin.send(withQuery(request, "force=false"))
                        .is("422 breaking-write")
                        .text())
                .contains("sealed-text", copy);
        assertThat(served.voter.sync().join()).isEqualTo(revision);
        assertThat(admin.send(withQuery(request, "force=true")).is("200").text())
                .contains(copy);
    }

    private static String withQuery(String request, String parameter) {
        return request.replace("?", "?" + parameter + "&").replaceFirst("& ", " ");
    }

    @Test
    void shouldNotCountTheNamespacesOfAQuestionAsKeys() {
        String names =
                IntStream.range(0, 5_000).mapToObj(i -> "'prod/n" + i + "'").collect(Collectors.joining(","));
        applied(served.voter.changeLimit(Limit.NAMESPACE_KEYS, 1_000));
        try {
            admin.send("POST emergency-steps {'namespaces':[" + names + "]}").is("200");
        } finally {
            applied(served.voter.changeLimit(Limit.NAMESPACE_KEYS, Limit.NAMESPACE_KEYS.byDefault()));
        }
    }

    @Test
    void shouldNameASealedValueOnlyToWhoMayReadIt() {
        applied(served.voter
                .sealing("prod/shop/secrets")
                .to(TestSealKey.generate().publicKey()));
        applied(served.voter.map("prod/shop/secrets").put("token", "old"));
        applied(served.voter.access().grantExactRead("user:ann", "prod/shop"));
        applied(served.voter.access().enforce());
        ApiClient ann = new ApiClient(served.port, served.issuer.token("ann"));
        String dryRun = "PUT keys/prod/shop/token?dryRun=true new";

        assertThat(admin.send(dryRun).is("200").text()).contains("hidden by a sealed value in prod/shop/secrets");
        assertThat(ann.send(dryRun).is("200").text()).doesNotContain("sealed value");
    }

    @Test
    void shouldRefuseANewPasswordAlikeWhateverAnUnreadableLayerHas() {
        for (String layer : new String[] {"prod/live/shared/secrets", "prod/live/shop/secrets"}) {
            applied(served.voter.sealing(layer).to(TestSealKey.generate().publicKey()));
            applied(served.voter.map(layer).put("db.password", "old"));
        }
        applied(served.voter.map("prod/live/mail").put("size", "1"));
        applied(served.voter.access().grantExactRead("user:bob", "prod/live/mail"));
        applied(served.voter.access().grantExactRead("user:bob", "prod/live/shop"));
        applied(served.voter.access().enforce());
        ApiClient bob = new ApiClient(served.port, served.issuer.token("bob"));
        Function<String, String> ask = key -> bob.send("PUT keys/prod/live/" + key + ".password?dryRun=true new")
                .is("200")
                .text();

        assertThat(admin.send("PUT keys/prod/live/mail/db.password new")
                        .is("422 breaking-write")
                        .text())
                .contains("plaintext");
        assertThat(ask.apply("mail/db")).doesNotContain("plaintext", "secrets");
        assertThat(ask.apply("shop/db").replace("db.password", "mq.password"))
                .isEqualTo(ask.apply("shop/mq"))
                .contains("plaintext")
                .doesNotContain("shared");
    }

    @ParameterizedTest
    @CsvSource({
        "rollbacks, POST rollbacks/NS?withRollouts=true {'to':'first'}",
        "reverts, POST reverts/NS?revision=second&withRollouts=true"
    })
    void shouldNotUndoOverARolloutThatStartedAfterTheDryRun(String name, String undo) {
        String namespace = "prod/" + name;
        for (String label : new String[] {"first", "second"}) {
            admin.send("PUT keys/" + namespace + "/a " + label).is("200");
            admin.send("PUT labels/" + namespace + "?label=" + label).is("200");
        }
        String seen = position();
        admin.send("POST rollouts {'namespaces':{'" + namespace + "':{'values':{'a':'7'}}},'steps':[1],'paused':true}")
                .is("200");
        String request = undo.replace("NS", namespace);

        assertThat(admin.send(request).text()).contains("withRollouts needs If-Match");
        assertThat(admin.send(request, "If-Match", seen)
                        .is("412 precondition-failed")
                        .text())
                .contains("a rollout in " + namespace);
        admin.send(request, "If-Match", position()).is("200");
    }

    private static String position() {
        return '"' + admin.send("GET head").json().text("position") + '"';
    }

    /** It also changes a namespace that the team may not read. */
    private static Pending schedule(String namespace, String key) {
        applied(served.voter
                .transaction()
                .put(namespace, key, "500")
                .put("prod/other", "limit", "1")
                .as("stranger")
                .effectiveAt(Instant.now().plus(Duration.ofDays(1)))
                .commit());
        return served.node.pending().get(served.node.pending().size() - 1);
    }
}
