package dev.confab.cli;

import dev.confab.internal.api.Problem;
import dev.confab.internal.http.Response;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.text.Escapes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description =
                "Prints changes as they come, a line for each key, until you end it. Says on standard error if it loses the cluster.",
        footer = {"", "Example:", "  confab watch prod/acme/orders"})
final class WatchCommand extends ClusterCommand {

    /** A node that has just joined is degraded until its view is confirmed, which is no loss. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "This key only.")
    private @Nullable String key;

    @Option(names = "--count", paramLabel = "N", description = "End after so many changes.")
    private int count = Integer.MAX_VALUE;

    /** The stored values that it has seen, for when the node gives the complete state in place of commits. */
    private final Map<String, String> values = new HashMap<>();

    /** It warns itself, once it hears of changes. */
    @Override
    List<String> namespaces() {
        return List.of();
    }

    @Override
    Report run(ClusterClient cluster) {
        count = count > 0 ? count : Integer.MAX_VALUE;
        ApiRequest changes = ApiRequest.inNamespace("GET", "changes", namespace).withText("key", key);
        JsonObject answer = cluster.send(changes);
        values.putAll(answer.objects("events").get(0).textsByName("values"));
        if (cluster.isUnknown(namespace)) {
            program().warn(unknown(namespace));
        }
        ConnectionNotices notices = new ConnectionNotices(program()::complain);
        long settledNanos = System.nanoTime() + SETTLING.toNanos();
        while (!isOver()) {
            Duration wait = System.nanoTime() - settledNanos < 0 ? SETTLING : WAIT;
            Response response =
                    poll(cluster, changes.with("after", answer.text("position")).with("wait", wait));
            if (response == null) {
                notices.onConnection(ConnectionNotices.UNREACHED);
                continue;
            }
            if (System.nanoTime() - settledNanos >= 0
                    || "ready".equals(response.headers().get("Confab-Connection"))) {
                notices.onConnection(response.headers().getOrDefault("Confab-Connection", ""));
            }
            answer = JsonObject.parse(response.text());
            for (JsonObject event : answer.objects("events")) {
                print(event, Secrets.of(answer.is("sealed")));
            }
        }
        return Report.NOTHING;
    }

    /** Returns null, after a pause, if the node cannot be asked now. */
    private static @Nullable Response poll(ClusterClient cluster, ApiRequest request) {
        try {
            return cluster.exchange(request);
        } catch (Problem e) {
            if (e.type() != Problem.Type.UNAVAILABLE) {
                throw e;
            }
            LockSupport.parkNanos(RETRY_AFTER.toNanos());
            return null;
        }
    }

    /** It also ends if nobody reads its output any more. */
    private boolean isOver() {
        return count <= 0
                || program().console().out().checkError()
                || Thread.currentThread().isInterrupted();
    }

    private void print(JsonObject event, Secrets secrets) {
        for (ValueChange stored : event.has("values")
                ? differences(event.textsByName("values"))
                : event.objects("changes").stream().map(ValueChange::of).toList()) {
            values.compute(stored.key(), (same, old) -> stored.after().orElse(null));
            if (!isOver()) {
                ValueChange step = stored.opened(namespace, secrets, program());
                program()
                        .console()
                        .out()
                        .print((program().isJson()
                                        ? Json.write(json(event, step, secrets))
                                        : line(event, step, secrets))
                                + "\n");
                count--;
            }
        }
    }

    private List<ValueChange> differences(Map<String, String> now) {
        return Stream.concat(values.keySet().stream(), now.keySet().stream())
                .distinct()
                .sorted()
                .map(name -> new ValueChange(
                        name, Optional.ofNullable(values.get(name)), Optional.ofNullable(now.get(name))))
                .filter(step -> !step.before().equals(step.after()))
                .toList();
    }

    private static String line(JsonObject event, ValueChange step, Secrets secrets) {
        String reason = event.findText("reason")
                .filter(text -> !text.isEmpty())
                .map(text -> " (" + text + ")")
                .orElse("");
        return Escapes.cell(event.number("revision") + " " + HistoryCommand.timeInSeconds(event) + " "
                + event.findText("author").orElse("") + " " + secrets.sentence(step.key(), step.before(), step.after())
                + reason);
    }

    private static Map<String, Object> json(JsonObject event, ValueChange step, Secrets secrets) {
        Map<String, Object> json = event.select("revision", "time");
        json.putAll(Json.object(
                "author",
                event.findText("author").orElse(""),
                "reason",
                event.findText("reason").orElse("")));
        json.putAll(secrets.change(step.key(), step.before(), step.after()));
        return json;
    }
}
