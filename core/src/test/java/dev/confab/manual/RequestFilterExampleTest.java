package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.confab.Confab;
import dev.confab.Requests;
import dev.confab.RolloutControl;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.settings.Setting;
import dev.confab.settings.Subject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The filter of {@code docs/guide/safe-changes.md}, on the JDK's server. */
@Tag("slow")
final class RequestFilterExampleTest {

    private static final class Reporting extends Filter {

        private final Confab confab;

        Reporting(Confab confab) {
            this.confab = confab;
        }

        @Override
        public void doFilter(HttpExchange exchange, Chain chain) throws IOException {
            String userAgent = exchange.getRequestHeaders().getFirst("User-Agent");
            String path = exchange.getRequestURI().getPath();
            String contentType = exchange.getRequestHeaders().getFirst("Content-Type");
            Requests.Request request = confab.requests().begin(userAgent, path, contentType);
            int status = 500; // if it throws
            try {
                chain.doFilter(exchange);
                status = exchange.getResponseCode();
            } finally {
                request.end(status);
            }
        }

        @Override
        public String description() {
            return "reports requests to rollouts";
        }
    }

    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void shouldAbortAValueThatFailsTheRequests() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (Confab confab = Confab.startInMemory()) {
            Setting<Integer> status = confab.map("web").setting("status", Integer.class, 204);
            server.createContext("/", exchange -> {
                        exchange.sendResponseHeaders(status.get(Subject.of("anna")), -1);
                        exchange.close();
                    })
                    .getFilters()
                    .add(new Reporting(confab));
            server.start();
            call(server, 30);

            String id = confab.rollout()
                    .put("web", "status", "503")
                    .to(Audience.requests())
                    .steps(Step.percent(100))
                    .start()
                    .join();
            RolloutControl rollout = confab.rollout(id);

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                call(server, 10);
                assertThat(rollout.status().phase()).isEqualTo(RolloutPhase.ABORTED);
            });
            assertThat(rollout.status().note()).contains("server errors rose");
        } finally {
            server.stop(0);
        }
    }

    private void call(HttpServer server, int times) throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        for (int i = 0; i < times; i++) {
            client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.discarding());
        }
    }
}
