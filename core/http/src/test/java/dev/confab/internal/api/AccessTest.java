package dev.confab.internal.api;

import static dev.confab.internal.api.ServedCluster.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.access.Right;
import dev.confab.internal.api.ApiClient.Answer;
import dev.confab.testing.TestSealKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class AccessTest extends SharedCluster {
    private static final String MARKER = "MARKER";

    @AfterEach
    void turnOff() {
        applied(served.voter.access().turnOff());
    }

    @Test
    void shouldLetNobodyInWithoutATokenThoughOnLoopback() {
        for (String example : ServedCluster.examples("prod/team")) {
            new ApiClient(served.port, "").send(example).is("401 invalid-token");
        }
        new ApiClient(served.port, ADMIN + "a").send("GET caller").is("401 invalid-token");
        new ApiClient(served.port, "a.b.c").send("GET caller").is("401 invalid-token");
    }

    @Test
    void shouldAcceptAJwtOnlyWhileEnforcingAndWithItsUsersGrants() {
        ApiClient ann = new ApiClient(served.port, served.issuer.token("ann", "shop"));
        ApiClient stranger = new ApiClient(served.port, served.issuer.token("stranger"));
        applied(served.voter.access().grant("group:shop", "shop", Right.WRITE));
        applied(served.voter.access().grant("user:ann", "prod/read", Right.READ));
        ann.send("GET caller").is("200");
        ann.send("GET head").is("401 invalid-token");

        applied(served.voter.access().enforce());

        ann.send("PUT keys/shop/a 1").is("200"); // the node has no grant here
        assertThat(ann.send("GET history/shop").json().objects("commits").get(0).text("author"))
                .contains("ann");
        ann.send("GET namespaces/prod/else").is("403 denied"); // and here it has one
        ann.send("PUT keys/prod/read/a 1").is("403 denied");
        assertThat(ann.send("PUT keys/prod/read/a?dryRun=true 1")
                        .json()
                        .object("denial")
                        .text("right"))
                .isEqualTo("WRITE");
        stranger.send("GET head").is("403 denied");
        assertThat(stranger.send("GET caller").json().texts("principals")).containsExactly("user:stranger");
    }

    @Test
    void shouldLetATenantsAdministratorGrantAndSealOnlyThere() {
        ApiClient ops = new ApiClient(served.port, served.issuer.token("ops"));
        String key = " {'publicKey':'"
                + Base64.getEncoder()
                        .encodeToString(TestSealKey.generate().publicKey().toRaw()) + "'}";
        applied(served.voter.access().grant("user:ops", "acme", Right.ADMIN));
        applied(served.voter.access().enforce());

        ops.send("PUT grants?principal=user:bob&namespace=acme/a&right=WRITE").is("200");
        assertThat(ops.send("GET access").json().objects("grants"))
                .map(grant -> grant.text("namespace"))
                .containsExactly("acme", "acme/a");
        ops.send("DELETE grants?principal=user:bob&namespace=acme/a").is("200");
        ops.send("PUT keys/acme/a/k 1").is("200");
        assertThat(ops.send("PUT sealing/acme" + key).json().number("plaintext"))
                .isOne();
        assertThat(ops.send("POST reseals/acme").json().objects("rewritten")).hasSize(1);
        for (String other : List.of(
                "PUT grants?principal=user:ops&namespace=prod&right=READ",
                "DELETE grants?principal=cert:gateway&namespace=prod",
                "GET grants?principal=cert:gateway&namespace=prod",
                "PUT sealing/prod" + key,
                "POST reseals/secret",
                "PUT access?mode=OFF")) {
            ops.send(other).is("403 denied");
            served.team.send(other).is("403 denied");
        }
    }

    @Test
    void shouldKeepAFileTokenWithinItsOwnRightsAndTheNodes() {
        applied(served.voter.access().enforce());

        served.team.send("PUT keys/prod/team/own/a 1").is("200");
        served.team.send("PUT keys/prod/team2/a 1").is("403 denied");
        admin.send("PUT keys/prod/team2/a 1").is("200");
        admin.send("PUT keys/elsewhere/a 1").is("403 denied");
        admin.send("GET namespaces/elsewhere").is("403 denied");
    }

    @Test
    void shouldShowNothingOfAnotherPrefixThroughAnyRoute() {
        Random random = new Random(SEED);
        List<String> others = List.of("prod/other", "prod", "prod/team-" + MARKER);
        List<String> asked = List.of("prod/other", "prod", "*", "prod/team/../other", ".confab/schemas/prod/other");
        List<String> writes = """
                PUT keys/NS/MARKER?because=MARKER&as=MARKER MARKER
                PUT keys/NS/b?expiresAfter=1h MARKER
                PUT labels/NS?label=MARKER&move=true
                PATCH schemas/NS {'rules':{'MARKER':'description=MARKER'}}
                POST transactions {'changes':[BOTH]}
                POST transactions {'changes':[BOTH],'effectiveAt':'TOMORROW'}
                POST rollouts {'namespaces':{'NS':{'values':{'MARKER-2':'MARKER'}},'OWN':{'values':{'own':2}}},'steps':[1],'paused':true}
                """.replace(
                        "BOTH",
                        "{'namespace':'NS','key':'MARKER','value':'MARKER'},{'namespace':'OWN','key':'own','value':1}")
                .replace("TOMORROW", Instant.now().plusSeconds(86_400).toString())
                .lines()
                .toList();
        for (int round = 0; round < others.size(); round++) {
            String own = "prod/team/" + round;
            for (String write : writes) {
                admin.send(write.replace("NS", others.get(round)).replace("OWN", own))
                        .is("200");
            }
            List<String> examples = new ArrayList<>(ServedCluster.examples("NS"));
            Collections.rotate(examples, 5); // those for rollouts come first, while this one is open
            for (String example : examples) {
                String namespace = random.nextInt(4) == 0 ? any(random, asked) : own;
                Answer answer = served.team.send(served.withId(example.replace("NS", namespace)));

                assertThat(answer.text())
                        .as("seed %d, %s", SEED, answer.response())
                        .doesNotContain(MARKER);
            }
        }
    }

    @Test
    void shouldShowATokenForLayersNothingBelowOrBesideThemAndLetItWriteNothing() {
        for (String other : List.of("prod/FOREIGN", "prod/orders/FOREIGN", "global/FOREIGN", "prod/shared")) {
            """
            PUT keys/NS/FOREIGN?expiresAfter=1h&because=FOREIGN FOREIGN
            PUT labels/NS?label=FOREIGN
            PATCH schemas/NS {'rules':{'FOREIGN':'description=FOREIGN'}}
            POST transactions {'changes':[{'namespace':'NS','key':'a','value':'FOREIGN'},{'namespace':'prod/orders','key':'a','value':1}]}
            POST transactions {'changes':[{'namespace':'NS','key':'s','value':'FOREIGN'},{'namespace':'prod/orders','key':'s','value':1}],'effectiveAt':'TOMORROW'}
            """.replace("NS", other)
                    .replace("TOMORROW", Instant.now().plusSeconds(86_400).toString())
                    .lines()
                    .forEach(write -> admin.send(write).is("200"));
        }
        admin.send(
                        "POST rollouts {'namespaces':{'prod/FOREIGN':{'values':{'r':'FOREIGN'}},'prod/orders':{'values':{'r':2}}},'steps':[1],'paused':true}")
                .is("200");

        for (String namespace :
                List.of("prod/orders", "prod", "global", "prod/shared/db", "prod/shared", "prod/", "*")) {
            for (String example : ServedCluster.examples(namespace)) {
                Answer answer = served.orders.send(served.withId(example));

                assertThat(answer.text()).as("%s", answer.response()).doesNotContain("FOREIGN");
            }
        }

        assertThat(admin.send("GET history?last=100").json().objects("commits"))
                .map(commit -> commit.text("author"))
                .contains("admin")
                .noneMatch(author -> author.contains("orders"));
        assertThat(served.orders.send("GET caller").json().objects("grants")).isEmpty();
        assertThat(served.orders.send("GET caller").json().objects("exactReads"))
                .map(read -> read.text("namespace"))
                .containsExactly("prod/orders", "prod", "global", "prod/shared/db");
        admin.send(served.withId("POST rollouts/ID/actions/abort")).is("200");
    }

    @Test
    void shouldGiveNoPlaintextThoughItsNodeHasThePrivateKey() {
        admin.send("PUT keys/secret/app/z PLAIN").is("200");
        admin.send("PUT keys/secret/app/z?expiresAfter=1h PLAIN").is("200");
        assertThat(admin.send("GET pending").text()) // the same ciphertext would show that the guess was right
                .doesNotContain(admin.send("GET keys/secret/app/z").json().text("value"));
        assertThat(served.node.map("secret/app").get("z")).contains("PLAIN");

        admin.send("GET keys/secret/app/z?format=text").is("409 sealed");
        for (String example : ServedCluster.examples("secret/app")) {
            String request = example.replace("&without=prod", "").replace("'7'", "'PLAIN'");
            assertThat(admin.send(served.withId(request)).text()).as(request).doesNotContain("PLAIN");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "origins/NS",
                "history/NS",
                "differences/prod/team?with=NS",
                "labels/NS",
                "schemas/NS",
                "keys/NS/a",
                "namespaces/NS",
                "layers/NS"
            })
    void shouldDenyAReadWhateverItsConditions(String path) {
        String read = "GET " + path.replace("NS", "prod/other");

        served.team.send(read, "If-None-Match", "*").is("403 denied");
        served.team.send(read, "If-Match", "other").is("403 denied");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUT keys/NS/a PLAIN",
                "PUT namespaces/NS {'values':{'a':'PLAIN'}}",
                "PATCH namespaces {'namespaces':{'NS':{'values':{'a':'PLAIN'}}}}",
                "POST transactions {'changes':[{'namespace':'NS','key':'a','value':'PLAIN'}],'effectiveAt':'TOMORROW'}",
                "POST rollouts {'namespaces':{'NS':{'values':{'a':'PLAIN'}}},'steps':[1]}"
            })
    void shouldStoreNoPlaintextUnderAPrefixThatItsNodeExpectsToBeSealed(String request) {

        Answer answer = admin.send(request.replace("NS", "prod/not-sealed-yet")
                .replace("TOMORROW", Instant.now().plusSeconds(86_400).toString()));

        assertThat(answer.is("409 refused").text()).contains("would be stored as plaintext");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST transactions?dryRun=true {'changes':[{'namespace':'NS','key':'a','value':'GUESS'}],'onlyIfChanged':true}",
                "POST transactions {'changes':[{'namespace':'NS','key':'a','value':'GUESS'}],'onlyIfChanged':true}",
                "PUT namespaces/NS {'values':{'a':'GUESS'}}",
                "PATCH namespaces?dryRun=true {'namespaces':{'NS':{'values':{'a':'GUESS'}}}}",
                "PUT schemas/NS?dryRun=true {'rules':{'a':'one-of=GUESS'}}",
                "PUT schemas/NS?force=true {'rules':{'a':'one-of=GUESS'}};GET schemas/NS",
                "PUT labels/NS?label=l;PUT keys/NS/a GUESS;GET differences/NS?from=l;POST rollbacks/NS?dryRun=true {'to':'l'};POST rollbacks/NS {'to':'l'}",
                "POST rollouts?dryRun=true {'namespaces':{'NS':{'values':{'a':'GUESS'}}},'steps':[1]}",
                "POST rollouts {'namespaces':{'NS':{'values':{'a':'GUESS'}}},'steps':[1],'paused':true}"
            })
    void shouldAnswerARightGuessAtASecretAsAWrongOne(String requests) {
        assertThat(answersToGuess(requests, "right")).isEqualTo(answersToGuess(requests, "wrong"));
    }

    /** Without what differs anyway: the guess, positions, ciphertext, times, revisions and progress. */
    private static List<String> answersToGuess(String requests, String guess) {
        String namespace = "secret/" + guess + requests.length();
        served.node.map(namespace).put("a", "right").join();
        return Stream.of(requests.replace("NS", namespace)
                        .replace("GUESS", guess)
                        .split(";", -1))
                .map(request -> admin.send(request).text())
                .map(text -> text.replaceAll("[\\w+/=-]{32,}|right|wrong|paused, [^\"]*|\\d[\\d.]*", ""))
                .toList();
    }
}
