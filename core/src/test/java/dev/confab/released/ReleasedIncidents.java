package dev.confab.released;

import static dev.confab.released.ReleasedAccess.start;
import static dev.confab.testing.TestAuthority.VOTER;
import static dev.confab.testing.TestCluster.PATIENCE;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.access.Right;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.node.NodeAccess;
import dev.confab.model.ImportMode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes the files of a cluster with an open and an ended emergency step, proposals of the formats 2 and 3, and a client token that expires,
 * and of a client that has started without one of its layers. See {@code released/README.md}.
 */
final class ReleasedIncidents {

    /** Both were rolled back from the size 99. A file has since ended the step of the second. */
    static final String OPEN = "prod/web";

    static final String ENDED = "prod/shop";

    static final String ORDERS = "prod/orders";
    static final String FORCED_PROPOSAL = "aaaaaaaaaaaaaaaa";
    static final String UNDO_PROPOSAL = "bbbbbbbbbbbbbbbb";
    static final String EXPIRING_TOKEN = "expiring.token";

    /** It never had a key, and is a typo away from a namespace that came later. */
    static final String EMPTY_LAYER = "shared/kafak";

    private static final String WRITER_TOKEN = "token";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final Path home;
    private final String address = FreePorts.address();

    ReleasedIncidents(Path home) {
        this.home = home;
    }

    /** Takes a directory and the jar of the command line. Writes {@code data}, {@code backup}, {@code client} and two tokens there. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        new ReleasedIncidents(Path.of(arguments[0])).write(arguments[1]);
    }

    private void write(String jar) throws IOException, InterruptedException {
        ReleasedClient.writeToken(home);
        try (Confab voter = start(voter("data"))) {
            rollBack(voter.map(OPEN));
            rollBack(voter.map(ENDED));
            importSize(voter.map(ENDED), 5);
            propose(voter.map(ORDERS));
            String token = ReleasedAccess.run(voter, jar, "client", "add", OPEN, "--for", "90d");
            Files.writeString(home.resolve(EXPIRING_TOKEN), token.strip());
            startApplication("client");
            voter.map("shared/kafka").put("servers", "kafka:9092").join();
            voter.backup(home.resolve("backup"));
        }
    }

    private static void rollBack(ConfigMap map) throws IOException {
        long good = map.put("size", "5").join().revision();
        importSize(map, 99);
        map.rollback().to(good).commit().join();
    }

    static void importSize(ConfigMap map, int size) throws IOException {
        Path file = Files.writeString(Files.createTempFile("size", ".properties"), "size=" + size);
        map.importFile(file, ImportMode.REPLACE).join();
        Files.delete(file);
    }

    private void propose(ConfigMap orders) throws IOException, InterruptedException {
        orders.put("flags.on", "true").join();
        orders.put("size", "1").join();
        long undone = orders.put("size", "2").join().revision();
        propose(FORCED_PROPOSAL, """
                {"format": 2, "namespaces": {"prod/orders": {"values": {"flags.on": "flase"}}}, "force": ["flag-type"]}""");
        propose(
                UNDO_PROPOSAL,
                "{\"format\": 3, \"namespaces\": {\"prod/orders\": {\"values\": {}}}, \"rollback\": {\"undo\": "
                        + undone + "}}");
    }

    private void propose(String id, String text) throws IOException, InterruptedException {
        send("POST", "proposals/" + ORDERS + "?id=" + id, Json.write(Json.object("text", text)));
    }

    ConfabOptions.Builder voter(String directory) {
        return ReleasedAccess.node("config-1", VOTER)
                .dataDirectory(home.resolve(directory))
                .writeDeadline(PATIENCE)
                .httpApi(HttpApi.on(address)
                        .token("writer", home.resolve(WRITER_TOKEN), Right.WRITE, "*")
                        .console()
                        .proposals("asked"));
    }

    /** Starts and closes a client, and checks its layers as Spring, Quarkus and the agent do. */
    void startApplication(String directory) {
        List<String> layers = List.of(OPEN, EMPTY_LAYER, "prod", "global");
        try (Confab client = start(ConfabOptions.builder()
                .node("web-1")
                .dataDirectory(home.resolve(directory))
                .liveStartWithin(PATIENCE)
                .client(ClientOptions.of(url(), OPEN).layers(layers).tokenFile(home.resolve(WRITER_TOKEN))))) {
            NodeAccess.CONFAB.get().instance(client).missingLayers().checkStart(List.of(EMPTY_LAYER), layers);
        }
    }

    String url() {
        return "http://" + address;
    }

    /** Sends a request with the token that writes everywhere, and requires its success. */
    JsonObject send(String method, String target, String body) throws IOException, InterruptedException {
        return sendWith(WRITER_TOKEN, method, target, body);
    }

    JsonObject sendWith(String tokenFile, String method, String target, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url() + "/v1/" + target))
                .header("Authorization", "Bearer " + Files.readString(home.resolve(tokenFile)))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body))
                .timeout(PATIENCE)
                .build();
        HttpResponse<String> response = HTTP.send(request, BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IllegalStateException(method + " " + target + " failed: " + response.body());
        }
        return JsonObject.parse(response.body());
    }
}
