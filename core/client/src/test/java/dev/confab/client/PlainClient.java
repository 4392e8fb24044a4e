package dev.confab.client;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.LayeredMap;
import dev.confab.sealing.SealKey;
import dev.confab.settings.Flag;
import dev.confab.settings.Setting;
import dev.confab.settings.ValueType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Takes its directory and a URL, and prints its values until its input ends. */
final class PlainClient {

    private PlainClient() {}

    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[0]);
        ConfabOptions options = ConfabOptions.builder()
                .client(ClientOptions.of(arguments[1], "prod/orders")
                        .tokenFile(home.resolve("token"))
                        .rollouts())
                .unseal("prod/orders", SealKey.pem(home.resolve("seal.key")))
                .dataDirectory(home.resolve("data"))
                .build();
        try (Confab confab = Confab.start(options).awaitReady(Duration.ofSeconds(60))) {
            LayeredMap values = confab.layered("prod", "orders");
            Setting<Integer> size = values.setting("size", Integer.class, 0);
            Setting<String> password = values.setting("password", String.class, "");
            Flag<Boolean> beta = values.flag("beta", Boolean.class, false);
            Setting<List<String>> hosts = values.setting("db.hosts", ValueType.listOf(String.class), List.of());
            printUntilEnd(() -> "size=" + size.get() + " beta=" + beta.get() + " password=" + password.get() + " hosts="
                    + hosts.get());
        }
    }

    static void printUntilEnd(Supplier<String> values) throws IOException {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        var unused =
                timer.scheduleWithFixedDelay(() -> System.out.println(values.get()), 0, 100, TimeUnit.MILLISECONDS);
        System.in.readAllBytes();
        timer.shutdown();
    }
}
