package dev.confab.upgrade;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.Status;
import dev.confab.faulttest.history.HistoryCodec;
import dev.confab.gossip.transport.Tls;
import dev.confab.settings.Setting;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A node that writes, listens and has a setting. It obeys the lines on its standard input, a number and a command, one answer
 * each, and ends with its input. After {@code close}, {@code start} begins another node, with its arguments apart by tabs. It calls
 * only the API of the previous release, so the same class runs with its jars.
 */
final class UpgradeProgram {

    /** More than one segment of a voter's log, and more than a node keeps of recent commits: newcomers need snapshots. */
    private static final int LARGE_VALUES = 10;

    private static final int LARGE = 1_000_000;

    private final Confab confab;
    private final ConfigMap application;
    private final ConfigMap writers;
    private final Setting<Duration> pace;
    private final Map<String, String> heard = new ConcurrentSkipListMap<>();
    private volatile Duration heardPace;
    private @Nullable SteadyWriter writer;

    private UpgradeProgram(Confab confab) {
        this.confab = confab;
        this.application = confab.map("prod/acme/orders");
        this.writers = confab.map("prod/acme/writers");
        this.pace = application.setting("pace", Duration.class, Duration.ZERO);
        this.heardPace = pace.get();
        pace.onChange((from, to) -> heardPace = to);
        writers.listen(Watch.namespace().withPresent(), this::hear);
    }

    private void hear(WatchEvent event) {
        event.changes()
                .forEach(change -> heard.put(change.key(), change.newValue().orElse("removed")));
    }

    /** Takes name, address, seeds apart by commas, and data directory; for TLS also the files of certificate, key and authority. */
    public static void main(String[] arguments) throws IOException {
        UpgradeProgram program = start("0", arguments);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", 3);
            try {
                if (words[1].equals("start")) {
                    program = start(words[0], words[2].split("\t", -1));
                } else {
                    answer(words[0], "ok\t" + program.carryOut(words[1], words.length > 2 ? words[2] : ""));
                }
            } catch (Exception e) {
                answer(words[0], "error\t" + e.toString().replace('\n', ' '));
            }
        }
        Runtime.getRuntime().halt(0);
    }

    /** Answers that question when the node is ready. */
    private static UpgradeProgram start(String question, String[] arguments) {
        ConfabOptions.Builder options = ConfabOptions.builder()
                .cluster("upgrade")
                .node(arguments[0])
                .listen(arguments[1])
                .seeds(arguments[2].split(","))
                .dataDirectory(Path.of(arguments[3]))
                .writeDeadline(Duration.ofSeconds(30));
        if (arguments.length > 4) {
            options.tls(Tls.pem(Path.of(arguments[4]), Path.of(arguments[5]), Path.of(arguments[6])));
        } else {
            options.insecure();
        }
        Confab confab = Confab.start(options.build());
        confab.awaitReady(Duration.ofMinutes(1));
        answer(question, "ok");
        return new UpgradeProgram(confab);
    }

    private static void answer(String question, String text) {
        System.out.print(HistoryCodec.ANSWER + "\t" + question + "\t" + text + "\n");
        System.out.flush();
    }

    private String carryOut(String command, String argument) throws Exception {
        return switch (command) {
            case "fill" -> {
                for (int i = 0; i < LARGE_VALUES; i++) {
                    put("large", Integer.toString(i).repeat(LARGE));
                }
                yield "";
            }
            case "write" -> {
                writer = SteadyWriter.start(writers, argument);
                yield "";
            }
            case "busy" -> {
                writer().setBusy(Boolean.parseBoolean(argument));
                yield "";
            }
            case "timed" -> {
                writer().setTimed(Boolean.parseBoolean(argument));
                yield "";
            }
            case "acknowledged" -> Long.toString(writer().acknowledged());
            case "stop" -> writer().stop();
            case "pace" -> put("pace", argument);
            case "heard-pace" -> heardPace + " " + pace.get();
            case "heard" -> heard.toString();
            case "held" -> held();
            case "head" -> confab.head().toString();
            case "status" -> status();
            case "promote" -> done(confab.promote(argument));
            case "lead" -> done(confab.transferLeadership(argument));
            case "close" -> {
                confab.close();
                yield "";
            }
            case "log" -> {
                System.setErr(new PrintStream(new FileOutputStream(argument), true, StandardCharsets.UTF_8));
                yield "";
            }
            default -> throw new IllegalArgumentException("no such command: " + command);
        };
    }

    private SteadyWriter writer() {
        if (writer == null) {
            throw new IllegalStateException("say write first");
        }
        return writer;
    }

    private String put(String key, String value) throws Exception {
        return done(application.put(key, value));
    }

    private static String done(Future<?> future) throws Exception {
        future.get(1, TimeUnit.MINUTES);
        return "";
    }

    /** The last value of each writer's key, and how often it was written. */
    private String held() {
        Map<String, String> held = new TreeMap<>();
        writers.toMap()
                .keySet()
                .forEach(key ->
                        writers.versioned(key).ifPresent(last -> held.put(key, last.value() + "/" + last.version())));
        return held.toString();
    }

    /** The leader that this node knows, and those who vote if it is a voter. */
    private String status() {
        Status status = confab.status();
        return status.leader().orElse("none") + " " + String.join(",", status.voters());
    }
}
