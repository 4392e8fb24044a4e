package dev.confab.internal.api;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.json.TestJson;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.usage.ClientReport;
import dev.confab.internal.usage.ClientSummary;
import dev.confab.internal.usage.RejectedRevision;
import dev.confab.model.Token;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ClientOperationsTest extends SharedCluster {

    private static final String[] OWN = {"prod/team", "prod", "global"};

    @Test
    void shouldTakeAReportOnlyWithReadOnAllItsLayers() throws IOException {
        assertThat(post(served.team, report("parents", OWN))).isEqualTo(403);
        assertThat(post(served.team, report("added", "prod/team", "other", "prod", "global")))
                .isEqualTo(403);

        assertThat(admin.send("GET status").is("200").text()).doesNotContain("\"clients\"");
    }

    @Test
    void shouldDescribeAClientWithoutCallingItAProblem() throws IOException {
        ClientReport report = report("web", OWN);
        long revision =
                served.voter.map("prod/team").put("reported", "1").join().revision();

        assertThat(post(admin, report)).isEqualTo(200);
        String status = admin.send("GET status").is("200").text();
        String adoption = admin.send("GET adoption?wait=300ms&revision=" + revision)
                .is("200")
                .text();
        assertThat(post(admin, report.asGoodbye())).isEqualTo(200);

        assertThat(status).contains("\"principal\":\"token:admin\"", "\"rejections\":[\"two\\nlines\"]");
        assertThat(TestJson.parse(status).texts("problems")).noneMatch(problem -> problem.contains("lines"));
        assertThat(adoption).contains("\"silent\":[\"web\"]");
        assertThat(admin.send("GET status").text()).doesNotContain("\"clients\"");
    }

    @Test
    void shouldNameAClientOnlyToThoseWhoReadItsNamespaceOrWriteALayer() throws IOException {
        ClientReport neighbour =
                hiding("prod", "shared", report("neighbour", "prod/neighbour", "prod/team", "prod", "global"));
        ClientReport own = report("own", "prod/orders", "prod", "global");
        long revision = served.voter.map("prod").put("shared", "1").join().revision();
        String request = "GET adoption?wait=300ms&revision=" + revision;

        assertThat(List.of(post(admin, neighbour), post(served.orders, own))).containsOnly(200);
        String ofReader = served.orders.send(request).is("200").text();
        String ofWriter = served.team.send(request).is("200").text();
        String ofAdmin = admin.send("GET hidden-keys/prod").is("200").text();
        assertThat(List.of(post(admin, neighbour.asGoodbye()), post(served.orders, own.asGoodbye())))
                .containsOnly(200);

        assertThat(ofReader).contains("\"silent\":[\"own\"]").doesNotContain("neighbour");
        assertThat(ofWriter).contains("\"silent\":[\"neighbour\"]");
        assertThat(ofAdmin).contains("neighbour (client)");
    }

    @Test
    void shouldFindAReportOnANodeThatHadNoneWhenTheWaitBegan() throws IOException {
        ClientReport before = report("moved", OWN);
        long revision = served.voter.map("prod/team").put("moved", "1").join().revision();
        Token position = served.voter.token();
        ClientReport after =
                new ClientReport(before.id(), 2, before.name(), position, position, before.summary(), before.keys());
        assertThat(post(admin, before)).isEqualTo(200);

        var wait = served.voter.awaitApplied(revision, 1, PATIENCE);
        served.voter.awaitApplied(revision, 1, Duration.ofMillis(300)).join(); // by then both nodes have answered
        NodeAccess.CONFAB.get().node(served.voter).surveys().clientReports().put("token:admin", after);
        List<String> applied = wait.join().clients().applied();
        assertThat(post(admin, before.asGoodbye())).isEqualTo(200);

        assertThat(applied).containsExactly("moved");
    }

    @Test
    void shouldRefuseWhatIsNoReport() throws IOException {
        assertThat(post(admin, new byte[] {1, 2, 3})).isEqualTo(400);
        assertThat(post(admin, report("none"))).isEqualTo(400);
        assertThat(post(admin, report("orphan", "prod/team"))).isEqualTo(400);
    }

    private static ClientReport report(String name, String... layers) {
        ClientSummary summary = new ClientSummary(
                "",
                List.of(layers),
                List.of(new RejectedRevision(0, "a", "two\nlines")),
                List.of(),
                false,
                "",
                Optional.empty());
        ByteBuffer noKeys = ByteBuffer.allocate(0);
        ClientReport goodbye = new ClientReport(
                        name.hashCode(), 1, PeerId.of(name), Token.NOWHERE, Token.NOWHERE, summary.encode(), noKeys)
                .asGoodbye();
        return new ClientReport(
                goodbye.id(), 1, goodbye.name(), Token.NOWHERE, Token.NOWHERE, goodbye.summary(), goodbye.keys());
    }

    /** Adds one hidden key, in the encoding of {@code ClientKeys}. */
    private static ClientReport hiding(String namespace, String key, ClientReport report) {
        WireWriter finding = WireWriter.create().writeCount(1);
        List.of(namespace, key, "PROPERTY_SOURCE", "application.yaml").forEach(finding::writeString);
        byte[] hidden = finding.writeCount(0).toBytes();
        ByteBuffer keys = ByteBuffer.wrap(
                WireWriter.create().writeCount(0).writeBytes(hidden).toBytes());
        return new ClientReport(
                report.id(), 1, report.name(), report.received(), report.finished(), report.summary(), keys);
    }

    private static int post(ApiClient caller, ClientReport report) throws IOException {
        return post(caller, report.encode());
    }

    private static int post(ApiClient caller, byte[] body) throws IOException {
        var http = (HttpURLConnection) URI.create("http://127.0.0.1:" + caller.port() + "/v1/client-reports")
                .toURL()
                .openConnection();
        try {
            http.setRequestProperty("Authorization", "Bearer " + caller.token());
            http.setRequestProperty("Content-Type", "application/octet-stream");
            http.setDoOutput(true);
            http.getOutputStream().write(body);
            return http.getResponseCode();
        } finally {
            http.disconnect();
        }
    }
}
