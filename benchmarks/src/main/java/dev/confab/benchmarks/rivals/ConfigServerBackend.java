package dev.confab.benchmarks.rivals;

import dev.confab.benchmarks.Ports;
import dev.confab.benchmarks.comparison.MemberProcess;
import java.io.IOException;
import java.util.Map;

/** One Spring Cloud Config Server that reads a local file. With Git, it would fetch and check out first, and then do the same. */
final class ConfigServerBackend implements Backend {

    private final Libraries libraries = Libraries.of("servers");
    private final String address = Ports.freeAddress();
    private final Directory directory;

    ConfigServerBackend(Directory directory) {
        this.directory = directory;
    }

    @Override
    public String describe() {
        return "one server of " + libraries.versions("spring-cloud-config-server");
    }

    @Override
    public void start() throws IOException, InterruptedException {
        prepare(Values.FIRST, Values.SIZE_KEY).send();
        MemberProcess server = directory.java(
                libraries.withPrograms(),
                "dev.confab.benchmarks.spring.ConfigServer",
                "--spring.profiles.active=native",
                "--spring.cloud.config.server.native.search-locations=file:./files/",
                "--spring.cloud.config.server.native.add-label-locations=false",
                "--logging.level.root=warn",
                "--server.address=127.0.0.1",
                "--server.port=" + Ports.of(address));
        // The writes that warm up the other servers do not reach this one.
        Request read = new Http(address, Map.of()).get("/orders/default");
        Retry.untilServed(server, read);
        for (int i = 0; i < Values.KEYS; i++) {
            read.send();
        }
    }

    @Override
    public Request prepare(Values values, String key) {
        String properties = values.properties();
        return () -> directory.write("files/orders.properties", properties);
    }

    /** Its client does not watch. A direct call is the shortest way; a fleet needs a webhook and a message broker. */
    @Override
    public void announce(Http application) throws IOException, InterruptedException {
        application.request("POST", "/actuator/refresh", "{}").send();
    }

    @Override
    public String properties(Product product) {
        return String.join(
                "\n",
                "spring.config.import=optional:configserver:http://" + address,
                "management.endpoints.web.exposure.include=health,refresh",
                "management.health.config.enabled=false",
                SPRING_CLOUD_EXTRAS_OFF);
    }
}
