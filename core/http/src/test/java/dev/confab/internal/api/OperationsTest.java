package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.ConfigMap;
import dev.confab.access.Right;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.json.TestJson;
import dev.confab.model.Outcome;
import dev.confab.model.Token;
import dev.confab.rollout.RolloutException;
import dev.confab.rollout.Step;
import dev.confab.testing.TestSealKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OperationsTest extends SharedCluster {

    @Test
    void shouldDescribeExactlyTheRoutesThatThereAre() {
        List<String> described = new ArrayList<>();
        OpenApi.FILE
                .objectsByName("paths")
                .forEach((path, item) -> item.members().keySet().stream()
                        .filter(name -> !name.equals("parameters"))
                        .forEach(method -> described.add(method.toUpperCase(Locale.ROOT) + " " + path)));

        assertThat(Routes.ALL).map(route -> route.method() + " " + route.path()).hasSameElementsAs(described);
        for (Route route : Routes.ALL) {
            Stream<String> inPath = Pattern.compile("\\{(\\w+)}")
                    .matcher(route.path())
                    .results()
                    .map(name -> "path " + name.group(1));
            Stream<String> inQuery = Stream.concat(route.parameters().stream(), Query.COMMON.stream())
                    .map(name -> "query " + name);
            assertThat(OpenApi.parameters(route))
                    .as(route.path())
                    .map(parameter -> parameter.text("in") + " " + parameter.text("name"))
                    .filteredOn(name -> !name.startsWith("header"))
                    .hasSameElementsAs(Stream.concat(inPath, inQuery).toList());
            assertThat(OpenApi.operation(route).has("requestBody"))
                    .isEqualTo(route.kind() != Route.Kind.MEMORY && route.kind() != Route.Kind.BLOCKING);
        }
        assertThat(OpenApi.FILE
                        .object("components")
                        .object("schemas")
                        .object("Problem")
                        .object("properties")
                        .object("type")
                        .objects("oneOf"))
                .map(type -> type.text("const"))
                .hasSameElementsAs(
                        Stream.of(Problem.Type.values()).map(Problem.Type::uri).toList());
    }

    @Test
    void shouldAnswerEveryRouteAsDescribed() {
        List<Route> unused = new ArrayList<>(Routes.ALL);
        BiConsumer<ApiClient, String> use = (client, example) -> {
            String path = client.send(served.withId(example))
                    .is("200")
                    .response()
                    .uri()
                    .getRawPath();
            unused.removeIf(route ->
                    example.startsWith(route.method()) && Routes.at(path).contains(route));
        };
        ServedCluster.examples("prod/all").forEach(example -> use.accept(admin, example));
        applied(served.voter.access().grant("user:root", "*", Right.ADMIN));
        applied(served.voter.access().enforce());
        ApiClient administrator = new ApiClient(served.port, served.issuer.token("root"));
        use.accept(administrator, "POST client-tokens/tenant/app?layer=shared");
        String id = administrator
                .send("GET client-tokens?in=tenant")
                .json()
                .objects("tokens")
                .get(0)
                .text("id");
        use.accept(administrator, "DELETE client-tokens/tenant/app?id=" + id);
        use.accept(administrator, "GET token-files?in=tenant");
        """
                PUT grants?principal=user:ann&namespace=tenant&right=READ
                DELETE grants?principal=user:ann&namespace=tenant
                PUT sealing/tenant {'publicKey':'KEY'}
                POST reseals/tenant
                PATCH quotas/tenant {'max':{'labels':1}}
                GET quotas
                DELETE quotas/tenant
                PUT limits?limit=NAMESPACES&max=20000
                PUT access?mode=OFF
                """.replace(
                        "KEY",
                        Base64.getEncoder()
                                .encodeToString(
                                        TestSealKey.generate().publicKey().toRaw()))
                .lines()
                .forEach(example -> use.accept(new ApiClient(served.port, served.issuer.token("root")), example));

        assertThat(unused)
                .map(Route::path)
                .containsOnly(
                        "/v1/client-reports",
                        "/v1/proposals/{namespace}",
                        "/v1/approvals/{namespace}"); // they have tests of their own
        admin.send("GET nothing").is("404 not-found");
        admin.send("PUT keys/prod//all/a 1").is("400 bad-request");
        admin.send("GET rollouts/none").is("404 not-found");
        admin.send("POST caller").is("405 method-not-allowed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys/NS/a", "namespaces/NS", "layers/NS", "history/NS"})
    void shouldHonourETags(String path) {
        String namespace = "prod/tags-of-" + path.charAt(0);
        String read = "GET " + path.replace("NS", namespace);
        String write = "PUT keys/" + namespace + "/a ";
        admin.send(write + 1, "If-None-Match", "*").is("200");
        String first = admin.send(read).etag();

        admin.send(read, "If-None-Match", "\"other\", W/" + first).is("304");
        admin.send(write + 2, "If-None-Match", "*").is("412 precondition-failed");
        admin.send(write + 2, "If-Match", first).is("200");
        admin.send(write + 3, "If-Match", first).is("412 precondition-failed");
        admin.send(read, "If-Match", first).is("412 precondition-failed");
        assertThat(admin.send(read, "If-None-Match", first).is("200").text())
                .contains("\"2\"")
                .doesNotContain("\"3\"");
    }

    @Test
    void shouldGiveAClientThatIsAheadNeitherAnOlderValueNorNotFound() {
        Token now = Token.parse(admin.send("PUT keys/prod/behind/a old").json().text("position"));
        Token ahead = new Token(now.cluster(), now.epochCounter(), now.epochMark(), now.revision() + 1000);

        admin.send("GET keys/prod/behind/a", "If-None-Match", ahead.toString()).is("304");
        admin.send("GET keys/prod/behind/new", "If-None-Match", ahead.toString())
                .is("304");
        admin.send("GET keys/prod/behind/new", "If-None-Match", now.toString()).is("404 not-found");
        admin.send("GET keys/prod/behind/a?timeout=10ms&atLeast=" + ahead).is("503 unavailable");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST transactions?dryRun=true {'changes':[{'namespace':'NS','key':'a','value':'new'}]}",
                "PUT namespaces/NS?dryRun=true {'values':{'a':'new'}}",
                "PATCH namespaces?dryRun=true {'namespaces':{'NS':{'values':{'a':'new'}}}}",
                "POST rollbacks/NS?dryRun=true {'to':1}",
                "POST rollouts?dryRun=true {'namespaces':{'NS':{'values':{'a':'new'}}},'steps':[1],'paused':true}"
            })
    void shouldWriteWhatADryRunShowedOnlyIfNothingHasChanged(String request) {
        String namespace = "prod/tried-" + request.length();
        String dryRun = request.replace("NS", namespace);
        String write = dryRun.replace("?dryRun=true", "");
        long revision = served.node.map(namespace).put("a", "old").join().revision();

        TestJson tried = admin.send(dryRun).json();
        assertThat(tried.objects("differences").get(0).objects("changes").get(0).text("before"))
                .isEqualTo("old");
        assertThat(served.node.sync().join()).isEqualTo(revision);

        served.voter.map(namespace).put("b", "between").join();
        admin.send(write, "If-Match", tried.text("position")).is("412 precondition-failed");
        served.node.sync().join();
        admin.send(write, "If-Match", admin.send(dryRun).json().text("position"))
                .is("200");
        if (request.startsWith("POST rollouts")) { // or the leader would change it while other tests count revisions
            admin.send(served.withId("POST rollouts/ID/actions/abort")).is("200");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAbortALaterRolloutOnlyIfTheConditionLeavesRolloutsOut(boolean withRollouts) {
        String write = "POST transactions {'changes':[{'namespace':'prod/rolled','key':'a','value':2}],"
                + "'conditions':[{'namespace':'prod/rolled','unchangedSince':'SEEN','withRollouts':" + withRollouts
                + "}]}";
        String seen = admin.send("PUT keys/prod/rolled/a 1").json().text("position");
        TestJson rollout = admin.send(
                        "POST rollouts {'namespaces':{'prod/rolled':{'values':{'a':3}}},'steps':[1],'paused':true}")
                .json();

        if (withRollouts) {
            assertThat(admin.send(write.replace("SEEN", seen))
                            .is("409 conflict")
                            .text())
                    .contains("a rollout in prod/rolled started or ended");
            seen = rollout.text("position");
        }

        assertThat(admin.send(write.replace("SEEN", seen)).json().objects("abortedRollouts"))
                .map(aborted -> aborted.text("id"))
                .containsExactly(rollout.text("id"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUT keys/prod/typo/a?dryrun=true 1",
                "PUT keys/prod/typo/a?dryRun=yes 1",
                "PUT keys/prod/typo/a?expiresAfter=30 1",
                "PUT keys/.confab/access-mode/a 1",
                "PUT namespaces/prod/typo {}",
                "PUT namespaces/prod/typo {'values':{'a':1,'a':2}}",
                "PUT schemas/prod/typo {}",
                "PATCH namespaces {'namespaces':{'prod/typo':{'values':{'a':1},'rule':{}}}}",
                "POST transactions {'changes':[{'namespace':'prod/typo','key':'a','value':1}],'condition':[]}",
                "POST transactions {'changes':[{'namespace':'prod/typo','key':'a','value':1,'remove':true}]}",
                "POST transactions {'changes':[{'namespace':'prod/typo','key':'a','value':1}],'conditions':[{'namespace':'prod/typo','key':'a','version':0,'withRollouts':true}]}",
                "POST rollbacks/prod/typo {'to':1,'keys':[]}"
            })
    void shouldWriteNothingForAMistypedRequest(String request) {
        long revision = served.node.sync().join();

        admin.send(request).is("400 bad-request");

        assertThat(served.node.sync().join()).isEqualTo(revision);
    }

    @Test
    void shouldServeLayersInEachFormatAndLeaveNoneOutInSilence() {
        admin.send("PUT keys/prod/team/db.pool 5").is("200");
        assertThat(served.team.send("GET layers/prod/team").json().textsByName("values"))
                .containsOnlyKeys("db.pool");

        admin.send("PUT namespaces/prod {'values':{'db.pool':1,'db.url':'u'}}").is("200");

        assertThat(served.team.send("GET layers/prod/team").is("403 denied").text())
                .contains("without=prod");
        assertThat(served.team
                        .send("GET layers/prod/team?without=prod&format=properties")
                        .text())
                .isEqualTo("db.pool=5\n");
        assertThat(admin.send("GET layers/prod/team?format=yaml").text())
                .containsSubsequence("db:\n", "pool: ", "5", "url: ");
        assertThat(admin.send("GET namespaces/prod?format=json").json().textsByName("db"))
                .containsEntry("pool", "1");
        assertThat(admin.send("GET keys/prod/team/db.pool?format=text").text()).isEqualTo("5");
        served.team.send("GET layers/prod/team" + "/a".repeat(3000)).is("400 bad-request");
    }

    /** The node has not applied its own put yet when it checks the condition, as a rule, so the voters must check it too. */
    @Test
    void shouldStartNoRolloutAfterAChangeThatItsCallerHasNotSeen() {
        ConfigMap map = served.node.map("prod/raced");
        admin.send("PUT schemas/prod/raced {'rules':{'a':'regex=[a-z]+'}}").is("200"); // adds the node's own conditions
        for (int round = 0; round < 10; round++) {
            long seen = map.put("a", "stable").join().revision();
            CompletableFuture<Outcome.Committed> between = map.put("b", "round " + round);
            CompletableFuture<String> started = served.node
                    .rollout()
                    .put(map.name(), "a", "new")
                    .steps(Step.nodes(1))
                    .ifRevision(map.name(), seen)
                    .start();

            assertThatThrownBy(started::join)
                    .hasCauseInstanceOf(RolloutException.class)
                    .hasMessageContaining(
                            "changed in revision " + between.join().revision());
        }
    }
}
