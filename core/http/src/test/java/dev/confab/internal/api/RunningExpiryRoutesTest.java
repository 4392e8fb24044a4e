package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.ConfigMap;
import dev.confab.access.Right;
import dev.confab.history.HistoryOptions;
import dev.confab.model.Pending;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports, undos and approved rollbacks over HTTP keep a running expiry. */
@Tag("slow")
final class RunningExpiryRoutesTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private static ServedCluster served;
    private static ApiClient writer;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        served = new ServedCluster(
                home, api -> api.console().proposals("asked").approvals("prod"), HistoryOptions.DEFAULT);
        served.voter.access().grant("cert:gateway", "asked", Right.WRITE).join();
        served.voter.access().grant("group:all", "asked", Right.WRITE).join();
        served.voter.access().grant("group:all", "prod", Right.READ).join();
        served.voter.access().grant("user:bob", "asked", Right.SCHEMA).join();
        served.voter.access().grant("user:wes", "prod", Right.WRITE).join();
        served.voter.access().enforce().join();
        writer = user("wes");
    }

    @AfterAll
    static void close() {
        served.close();
    }

    @Test
    void shouldReportOnlyTheTemporaryValuesThatAnImportEnds() {
        ConfigMap map = served.voter.map("prod/imported");
        map.put("stays", "100").join();
        map.put("stays", "0", HOUR).join();
        map.put("ends", "0", HOUR).join();
        served.node.sync().join();
        String body = " {'values':{'stays':'100','ends':'1'}}";

        var dryRun = writer.send("PUT namespaces/prod/imported?dryRun=true" + body)
                .is("200")
                .json();

        assertThat(dryRun.objects("endedTemporaryValues"))
                .extracting(one -> one.text("key"))
                .containsExactly("ends");
        assertThat(writer.send("PUT namespaces/prod/imported" + body).is("200").text())
                .contains("stays in prod/imported stays");
        assertThat(pending("prod/imported")).containsExactly("prod/imported:stays");
    }

    @Test
    void shouldKeepTheExpiryOfAnItemThatAnUndoneCommitDidNotChange() {
        ConfigMap map = served.voter.map("prod/undone");
        map.list("hosts").put(List.of("a", "b")).join();
        map.put("hosts[0]", "x", HOUR).join();
        long typo = map.put("hosts[1]", "typo").join().revision();
        served.node.sync().join();

        writer.send("POST reverts/prod/undone?revision=" + typo).is("200");

        assertThat(pending("prod/undone")).containsExactly("prod/undone:hosts[0]");
        assertThat(map.toMap()).isEqualTo(Map.of("hosts[0]", "x", "hosts[1]", "b"));
    }

    @Test
    void shouldKeepAnExpiryThroughAnApprovedRollback() {
        ConfigMap map = served.voter.map("prod/approved");
        long target = map.put("limit", "0", HOUR).join().revision();
        map.put("typo", "x").join();
        served.node.sync().join();
        String id = "0123456789abcdef";
        long revision = user("dev")
                .send("PUT keys/asked/prod/approved/proposal-" + id + "-secret?expiresAfter=1h"
                        + " {'format':3,'namespaces':{'prod/approved':{'values':{}}},'rollback':{'to':" + target + "}}")
                .json()
                .number("revision");

        user("bob")
                .send("POST approvals/prod/approved?id=" + id + "&revision=" + revision)
                .is("200");

        assertThat(pending("prod/approved")).containsExactly("prod/approved:limit");
        assertThat(map.toMap()).isEqualTo(Map.of("limit", "0"));
    }

    private static ApiClient user(String name) {
        return new ApiClient(served.port, served.issuer.token(name, "all"));
    }

    private static List<String> pending(String namespace) {
        served.voter.sync().join();
        return served.voter.pending().stream()
                .filter(one -> one.namespaces().contains(namespace))
                .map(Pending::id)
                .toList();
    }
}
