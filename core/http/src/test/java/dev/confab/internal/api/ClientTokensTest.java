package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.internal.api.message.ClientTokenMessages.NewClientToken;
import dev.confab.internal.backup.RestoredPermissions;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.state.access.ClientTokens;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tokens of {@code confab client add} on a follower. Ann administers {@code prod/a}, and Bob {@code prod/b}. */
@Tag("slow")
final class ClientTokensTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private ServedCluster served;
    private ApiClient ann;
    private ApiClient bob;
    private NewClientToken added;
    private ApiClient client;
    private String principal;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        served = new ServedCluster(home);
        served.voter.access().grant("user:ann", "prod/a", Right.ADMIN).join();
        served.voter.access().grant("user:bob", "prod/b", Right.ADMIN).join();
        served.voter.access().grantExactRead("group@client:prod/a", "prod").join();
        served.voter.access().grantExactRead("group@client:prod/a", "global").join();
        served.voter.map("prod/a/app").put("a", "1").join();
        served.voter.access().enforce().join();
        served.node.sync().join();
        ann = new ApiClient(served.port, served.issuer.token("ann"));
        bob = new ApiClient(served.port, served.issuer.token("bob"));
        added = ann.send("POST client-tokens/prod/a/app?layer=prod/b/db")
                .is("200")
                .json()
                .as(NewClientToken.class);
        client = new ApiClient(served.port, added.token());
        principal = ClientTokens.exactReadOf(added.token()).orElseThrow().principal();
    }

    @AfterEach
    void close() {
        served.close();
    }

    @Test
    void shouldReadOnlyTheLayersThatTheirAdministratorsHaveGranted() {
        assertThat(added.granted()).singleElement().returns("prod/a", read -> read.namespace());
        assertThat(added.missing()).singleElement().returns("prod/b/db", read -> read.namespace());
        client.send("GET excerpts/prod/a/app").is("200");
        for (String other : List.of("prod/a/other", "prod/a/app/below", "prod/b", "prod/b/db")) {
            assertThat(status(client, "GET namespaces/" + other)).as(other).isEqualTo(403);
        }

        bob.send("PUT grants?principal=group@client:prod/a/app&namespace=prod/b/db&right=READ&exact=true")
                .is("200");

        client.send("GET excerpts/prod/a/app?layer=prod/a/app&layer=prod/a&layer=prod/b/db&layer=prod&layer=global")
                .is("200");
    }

    @Test
    void shouldKeepAnAddedLayerFromTheTokensOfNamespacesBelow() {
        served.voter.access().grant("user:bob", "prod", Right.ADMIN).join();
        served.voter.map("prod/b/db").put("a", "1").join();
        served.node.sync().join();
        NewClientToken above = bob.send("POST client-tokens/prod?layer=prod/b/db")
                .is("200")
                .json()
                .as(NewClientToken.class);

        new ApiClient(served.port, above.token())
                .send("GET namespaces/prod/b/db")
                .is("200");
        assertThat(status(client, "GET namespaces/prod/b/db")).isEqualTo(403);

        bob.send("PUT grants?principal=group@client:prod&namespace=prod/b/db&right=READ&exact=true")
                .is("200");

        client.send("GET namespaces/prod/b/db").is("200");
    }

    @Test
    void shouldKeepATokenFromAnotherTeamThatKnowsItsHash() {
        assertThat(status(bob, "POST client-tokens/prod/a/app")).isEqualTo(403);
        assertThat(status(bob, "POST client-tokens/prod")).isEqualTo(403);
        assertThat(status(bob, "GET client-tokens?in=prod/a")).isEqualTo(403);
        assertThat(status(bob, "GET token-files?in=prod/b")).isEqualTo(403);
        assertThat(bob.send("GET client-tokens").is("200").text()).doesNotContain(added.id());
        assertThat(status(bob, "DELETE client-tokens/prod/a/app?id=" + added.id()))
                .isEqualTo(403);
        assertThat(status(bob, "DELETE client-tokens/prod/b?id=" + added.id())).isEqualTo(404);
        String hash = principal.substring(principal.indexOf(':') + 1);
        for (String forged : List.of(hash, principal, added.token().replaceFirst(".{64}$", hash))) {
            assertThat(status(new ApiClient(served.port, forged), "GET caller")).isEqualTo(401);
        }

        bob.send("PUT grants?principal=" + principal + "&namespace=prod/b&right=READ&exact=true")
                .is("200");
        assertThat(status(client, "GET namespaces/prod/b")).isEqualTo(403);
        ann.send("DELETE client-tokens/prod/a/app?id=" + added.id()).is("200");

        assertThat(status(client, "GET caller")).isEqualTo(401);
    }

    @Test
    void shouldWriteByNoRouteWhateverIsGranted() {
        for (String each : List.of(principal, "group@client:prod/a", "cert:gateway")) {
            served.voter.access().grant(each, Grant.EVERYTHING, Right.ADMIN).join();
        }
        long before = served.node.sync().join();

        ServedCluster.examples("prod/a/app").forEach(request -> client.send(served.withId(request)));
        for (String write : List.of(
                "PUT keys/prod/a/app/a 2",
                "POST client-tokens/prod/a/app",
                "DELETE client-tokens/prod/a/app?id=" + added.id(),
                "PUT access?mode=off",
                "PUT grants?principal=user:eve&namespace=prod/a&right=ADMIN",
                "DELETE quotas/prod/a",
                "POST reseals/secret")) {
            assertThat(status(client, write)).as(write).isEqualTo(403);
        }

        assertThat(served.node.sync().join()).isEqualTo(before);
    }

    @Test
    void shouldEndAWaitWithinASecondOfTheRemoval() {
        var node = NodeAccess.CONFAB.get().node(served.node);
        assertThat(RestoredPermissions.describe(node.replica().state())).contains("confab client remove");
        String position = client.send("GET head").json().text("position");
        CompletableFuture<ApiClient.Answer> wait = client.start("GET excerpts/prod/a/app?wait=5m&after=" + position);
        ann.send("PUT keys/prod/a/other/a 1").is("200");
        assertThat(wait).isNotDone();

        ann.send("DELETE client-tokens/prod/a/app?id=" + added.id()).is("200");

        assertThat(wait)
                .succeedsWithin(Duration.ofSeconds(1))
                .returns(401, answer -> answer.response().statusCode());
        assertThat(RestoredPermissions.describe(node.replica().state())).doesNotContain("client");
    }

    @Test
    void shouldRefuseATokenFromItsEndOnAlsoInAWaitAndWithAnotherEnd() {
        NewClientToken brief = ann.send("POST client-tokens/prod/a/app?for=3s")
                .is("200")
                .json()
                .as(NewClientToken.class);
        ApiClient expiring = new ApiClient(served.port, brief.token());
        String position = client.send("GET head").json().text("position");

        assertThat(expiring.start("GET excerpts/prod/a/app?wait=5m&after=" + position))
                .succeedsWithin(Duration.ofSeconds(10))
                .returns(401, answer -> answer.response().statusCode());

        assertThat(Instant.now()).isAfterOrEqualTo(brief.expires().orElseThrow());
        assertThat(expiring.send("GET excerpts/prod/a/app").text()).contains("expired at");
        for (String end : List.of("", "_9999999999")) {
            String forged = brief.token().replaceFirst("_\\d{10}$", end);
            assertThat(status(new ApiClient(served.port, forged), "GET caller")).isEqualTo(401);
        }
        assertThat(status(ann, "POST client-tokens/prod/a/app?for=0s")).isEqualTo(400);
        assertThat(status(ann, "POST client-tokens/prod/a/app?for=3651d")).isEqualTo(400);
        ann.send("DELETE client-tokens/prod/a/app?id=" + brief.id()).is("200");
    }

    @Test
    void shouldNotRefuseAnUnknownTokenForGoodWhileTheViewIsNotLive() {
        ApiClient unknown =
                new ApiClient(served.port, ClientTokens.token("prod/a/app", new byte[ClientTokens.SECRET_BYTES]));
        assertThat(status(unknown, "GET excerpts/prod/a/app")).isEqualTo(401);

        served.voter.close();

        await().atMost(PATIENCE).until(() -> status(unknown, "GET excerpts/prod/a/app") == 503);
        client.send("GET excerpts/prod/a/app").is("200");
    }

    @Test
    void shouldRefuseAnIssuerWhoseUsersCouldPassForClientTokens() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> served.issuer.options().named("client"))
                .withMessageContaining("confab client add");
    }

    private static int status(ApiClient caller, String request) {
        return caller.send(request).response().statusCode();
    }
}
