package dev.confab.benchmarks.rivals;

import dev.confab.benchmarks.Ports;
import dev.confab.benchmarks.comparison.MemberProcess;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** One server of Central Dogma, without replication or authentication. All values are in one JSON file. */
final class DogmaBackend implements Backend {

    private final Libraries libraries = Libraries.of("dogma-server");
    private final String address = Ports.freeAddress();
    private final Http writer =
            new Http(address, Map.of("Authorization", "Bearer anonymous", "Content-Type", "application/json"));
    private final Directory directory;

    DogmaBackend(Directory directory) {
        this.directory = directory;
    }

    @Override
    public String describe() {
        return "one server of " + libraries.versions("centraldogma-server");
    }

    @Override
    public void start() throws IOException, InterruptedException {
        String file = directory.write("dogma.json", String.format(Locale.ROOT, """
                {"dataDir": "./data", "webAppEnabled": false, "mirroringEnabled": false, "replication": {"method": "NONE"},
                 "ports": [{"localAddress": {"host": "127.0.0.1", "port": %d}, "protocols": ["http"]}]}""", Ports.of(address)));
        MemberProcess server = directory.java(libraries, "com.linecorp.centraldogma.server.Main", "-config", file);
        Retry.untilServed(server, writer.get("/monitor/l7check"));
        writer.request("POST", "/api/v1/projects", "{\"name\": \"shop\"}").send();
        writer.request("POST", "/api/v1/projects/shop/repos", "{\"name\": \"prod\"}")
                .send();
    }

    @Override
    public Request prepare(Values values, String key) {
        String members = values.byKey().entrySet().stream()
                .map(entry -> "\"" + entry.getKey() + "\":\"" + entry.getValue() + "\"")
                .collect(Collectors.joining(","));
        String commit = String.format(Locale.ROOT, """
                {"commitMessage": {"summary": "change"},
                 "changes": [{"path": "/orders.json", "type": "UPSERT_JSON", "content": {%s}}]}""", members);
        return writer.request("POST", "/api/v1/projects/shop/repos/prod/contents", commit);
    }

    @Override
    public String properties(Product product) {
        return "dogma.port=" + Ports.of(address);
    }
}
