package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.json.TestJson;
import dev.confab.internal.usage.ClientReport;
import dev.confab.internal.usage.ClientSummary;
import dev.confab.internal.usage.RejectedRevision;
import dev.confab.model.Token;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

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
    void shouldRefuseWhatIsNoReport() throws IOException {
        assertThat(post(admin, new byte[] {1, 2, 3})).isEqualTo(400);
        assertThat(post(admin, report("none"))).isEqualTo(400);
        assertThat(post(admin, report("orphan", "prod/team"))).isEqualTo(400);
    }

    private static ClientReport report(String name, String... layers) {
        ClientSummary summary =
                new ClientSummary("", List.of(layers), List.of(new RejectedRevision(0, "a", "two\nlines")), List.of());
        ByteBuffer noKeys = ByteBuffer.allocate(0);
        ClientReport goodbye = new ClientReport(
                        7, 1, PeerId.of(name), Token.NOWHERE, Token.NOWHERE, summary.encode(), noKeys)
                .asGoodbye();
        return new ClientReport(7, 1, goodbye.name(), Token.NOWHERE, Token.NOWHERE, goodbye.summary(), goodbye.keys());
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
