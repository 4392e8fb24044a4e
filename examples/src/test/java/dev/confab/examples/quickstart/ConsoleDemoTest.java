package dev.confab.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.examples.ChildJvm;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example as a newcomer runs it: a JVM without flags. */
@Tag("system")
final class ConsoleDemoTest {

    @Test
    void shouldPrintALinkThatShowsBothApplications() throws Exception {
        try (ChildJvm child = ChildJvm.start(ConsoleDemo.class, List.of(), List.of(), line -> {}, () -> {})) {
            await().atMost(Duration.ofMinutes(2)).until(() -> !child.out().isEmpty());
            URI link = URI.create(child.out().get(0).replace("The console is at ", ""));
            HttpRequest status = HttpRequest.newBuilder(link.resolve("/v1/status"))
                    .header("Authorization", link.getFragment().replace("token=", "Bearer "))
                    .build();

            assertThat(HttpClient.newHttpClient()
                            .send(status, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("orders-1", "billing-1");
            child.type("");
            assertThat(child.awaitExit(Duration.ofMinutes(2)))
                    .as("%s", child.err())
                    .isZero();
        }
    }
}
