package dev.confab.internal.api;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.LayeredMap;
import dev.confab.access.Right;
import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.WideAreaNetwork;
import dev.confab.http.HttpApi;
import dev.confab.internal.api.message.NamespaceStatusView;
import dev.confab.internal.api.message.NodeMessages.AdoptionView;
import dev.confab.internal.api.message.UptakeView;
import dev.confab.internal.api.message.UptakeView.Note;
import dev.confab.internal.api.message.UptakeView.Row;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.node.Surveys;
import dev.confab.rollout.Adoption;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.testing.Members;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The region {@code us} is cut off. The node that serves the API starts only after that, so it never had an answer from there. */
@Tag("slow")
final class DeadReadersTest {

    private static final String WEB = "prod/globex/web";
    private static final String ADDED = "shared/db";

    private final WideAreaNetwork network = new WideAreaNetwork();
    private final List<Confab> nodes = new ArrayList<>();
    private final String voterAddress = FreePorts.address();
    private final String seed = network.relay("eu-voter", voterAddress);
    private final int port = FreePorts.port();
    private final ApiClient admin = new ApiClient(port, ServedCluster.ADMIN);
    private final ApiClient globex = new ApiClient(port, ServedCluster.TEAM);

    @AfterEach
    void stop() throws IOException {
        network.heal();
        nodes.parallelStream().forEach(Confab::close);
        network.close();
    }

    @Test
    void shouldCountADeadNodeOnlyWhereItRead(@TempDir Path home) throws IOException {
        // given
        Confab voter = start(ConfabOptions.builder()
                .node("eu-voter")
                .listen(voterAddress)
                .advertise(seed)
                .dataDirectory(home.resolve("voter")));
        start(follower("us-starting"));
        Confab past = start(follower("us-past"));
        past.map("prod/initech");
        past.at(past.sync().join()).map(WEB);
        start(follower("us-plain")).map("prod/acme");
        start(follower("us-added")).layered("prod", "initech").withLayers("prod/initech", ADDED, "prod", "global");
        start(follower("us-unknown").httpApi(ServedCluster.api(home, FreePorts.port())));
        LayeredMap living = start(follower("eu-web")).layered("prod", "globex", "web");
        Members.awaitKnown(nodes);
        Surveys surveys = NodeAccess.CONFAB.get().node(voter).surveys();
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(surveys.reportedLayers(List.of("us-plain", "us-added"))
                                .join()
                                .toString())
                        .contains("prod/acme", ADDED));

        // when they fail during a wait
        network.cut("us", "eu");
        long acme = voter.map("prod/acme").put("size", "1").join().revision();
        var waiting = voter.awaitApplied(acme, 0.5, PATIENCE);

        // then
        Adoption adoption = waiting.join();
        assertThat(adoption.silent()).containsExactly("us-past", "us-plain", "us-starting", "us-unknown");

        // when they have vanished
        await().atMost(PATIENCE).until(() -> voter.vanishedNodes().size() == 5);
        HttpApi api = ServedCluster.api(home, port)
                .token(
                        "globex",
                        Files.writeString(home.resolve("globex"), ServedCluster.TEAM),
                        Right.WRITE,
                        "prod/globex");
        Confab serving = start(follower("eu-api").httpApi(api));
        await().atMost(PATIENCE).until(() -> serving.vanishedNodes().size() == 5);
        long added = serving.map(ADDED).put("size", "1").join().revision();
        long web = serving.map(WEB).put("size", "1").join().revision();
        String rollout = serving.rollout()
                .put(ADDED, "size", "2")
                .to(Audience.requests().label("tier", "beta"))
                .steps(Step.percent(100))
                .start()
                .join();
        long abort = serving.rollout(rollout).abort().join().revision();
        long[] fullList =
                LongStream.generate(() -> web).limit(Write.REVISIONS_MAX).toArray();

        // then
        assertThat(vanished(acme)).containsExactly("us-past", "us-plain", "us-starting", "us-unknown");
        assertThat(vanished(added)).containsExactly("us-added", "us-past", "us-starting", "us-unknown");
        assertThat(vanished(web)).containsExactly("us-past", "us-starting", "us-unknown");
        assertThat(vanished(abort)).isEqualTo(vanished(added));
        assertThat(vanished(fullList)).hasSize(5);
        assertThat(arrival(admin, ADDED, added).rows())
                .extracting(Row::application)
                .containsExactly("us-added");
        assertThat(arrival(admin, WEB, web).notes().toString()).contains("whether us-past, us-starting, us-unknown");
        UptakeView saved = arrival(globex, WEB, web);
        assertThat(saved.notes()).extracting(Note::tone).containsExactly("good", "warn");
        assertThat(saved.toString()).contains("Applied by 1 of 1 node.").doesNotContain("us-");
        assertThat(arrival(globex, WEB, added).toString()).doesNotContain("us-");
        assertThat(status(ADDED)).contains("No answer from us-added,").doesNotContain("us-plain");
        assertThat(status(WEB)).contains("us-unknown").doesNotContain("us-plain", "us-added");
        assertThat(living.get("size")).contains("1");
    }

    private List<String> vanished(long... revisions) {
        return admin.send(LongStream.of(revisions)
                        .mapToObj(revision -> "revision=" + revision)
                        .collect(Collectors.joining("&", "GET adoption?", "")))
                .is("200")
                .json()
                .as(AdoptionView.class)
                .vanished()
                .orElseThrow();
    }

    private static UptakeView arrival(ApiClient caller, String namespace, long revision) {
        return caller.send("GET arrival?wait=10s&namespace=" + namespace + "&revision=" + revision)
                .is("200")
                .json()
                .as(UptakeView.class);
    }

    private String status(String namespace) {
        return admin.send("GET status/" + namespace + "?wait=0s")
                .is("200")
                .json()
                .as(NamespaceStatusView.class)
                .toString();
    }

    private ConfabOptions.Builder follower(String name) {
        String address = FreePorts.address();
        return ConfabOptions.builder().node(name).listen(address).advertise(network.relay(name, address));
    }

    private Confab start(ConfabOptions.Builder options) {
        Confab node = Confab.start(options.seeds(seed).build());
        nodes.add(node);
        return node.awaitReady(PATIENCE);
    }
}
