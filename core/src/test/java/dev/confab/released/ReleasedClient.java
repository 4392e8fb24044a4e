package dev.confab.released;

import static dev.confab.released.ReleasedAccess.start;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.Right;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.model.ImportMode;
import dev.confab.schema.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes a client's copy on disk. Uses released API alone. See {@code released/README.md}. */
final class ReleasedClient {

    static final String WEB = "prod/web";
    static final String VAULT = "shared/vault";
    static final List<String> LAYERS = List.of(WEB, VAULT, "prod", "global");

    private ReleasedClient() {}

    /** Writes {@code data} into the directory that is named. */
    public static void main(String[] arguments) throws IOException {
        Path server = Files.createTempDirectory("server");
        Path token = writeToken(server);
        String address = FreePorts.address();
        HttpApi api = HttpApi.on(address).token("web", token, Right.READ, "*");
        try (Confab voter = start(ReleasedLists.node(server.resolve("data")).httpApi(api))) {
            writeLayers(voter, server);
            start(client(Path.of(arguments[0], "data"), address, token)).close();
        }
    }

    static Path writeToken(Path directory) throws IOException {
        return Files.writeString(directory.resolve("token"), "0123456789abcdef".repeat(4));
    }

    static ConfabOptions.Builder client(Path directory, String address, Path token) {
        return ConfabOptions.builder()
                .node("web-1")
                .dataDirectory(directory)
                .client(ClientOptions.of("http://" + address, WEB)
                        .layers(LAYERS)
                        .tokenFile(token))
                .unseal(VAULT, ReleasedAccess.key(1));
    }

    private static void writeLayers(Confab voter, Path directory) throws IOException {
        Path ordered = Files.writeString(directory.resolve("prod.yml"), "z: 1\nsize: 2\na: 3\n");
        voter.map("prod").importFile(ordered, ImportMode.REPLACE).join();
        voter.map("global").put("flags.login", "true if id = ann; false").join();
        voter.map(WEB).put("size", "20").join();
        voter.map(WEB).list("hosts").put(List.of("a,b", "äöü")).join();
        voter.schema(WEB).set(Rule.wholeList("hosts")).join();
        voter.sealing(VAULT).to(ReleasedAccess.key(1).publicKey()).join();
        voter.map(VAULT).put("greeting", "Grüße, 世界").join();
    }
}
