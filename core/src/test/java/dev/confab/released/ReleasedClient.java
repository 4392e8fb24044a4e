package dev.confab.released;

import static dev.confab.released.ReleasedAccess.start;
import static dev.confab.testing.TestCluster.PATIENCE;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.Right;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.model.ImportMode;
import dev.confab.rollout.Step;
import dev.confab.schema.Rule;
import dev.confab.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes the files of a client that crashed in a rollout, and of its voter. Uses released API alone. See {@code released/README.md}. */
final class ReleasedClient {

    static final String WEB = "prod/web";
    static final String VAULT = "shared/vault";
    static final List<String> LAYERS = List.of(WEB, VAULT, "prod", "global");

    private ReleasedClient() {}

    /** Writes {@code data}, {@code voter} and {@code rollout.txt} into the directory that is named, and halts the JVM. */
    public static void main(String[] arguments) throws IOException {
        Path out = Path.of(arguments[0]);
        Path scratch = Files.createTempDirectory("client");
        Path token = writeToken(scratch);
        String address = FreePorts.address();
        try (Confab voter = start(voter(out.resolve("voter"), address, token))) {
            writeLayers(voter, scratch);
            start(client(out.resolve("data"), address, token)).close();
            Confab client = start(client(out.resolve("data"), address, token));
            Setting<Integer> size = client.map(WEB).setting("size", Integer.class, 0);
            Files.writeString(out.resolve("rollout.txt"), startRollout(voter));
            await().atMost(PATIENCE).until(() -> size.get() == 21);
        }
        Runtime.getRuntime().halt(0); // the client crashes while it holds the candidate
    }

    private static String startRollout(Confab voter) {
        return voter.rollout()
                .put(WEB, "size", "21")
                .steps(Step.nodes(1))
                .paused()
                .start()
                .join();
    }

    static ConfabOptions.Builder voter(Path directory, String address, Path token) {
        return ReleasedLists.node(directory).httpApi(HttpApi.on(address).token("web", token, Right.READ, "*"));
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
                        .tokenFile(token)
                        .rollouts())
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
