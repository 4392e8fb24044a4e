package dev.confab.benchmarks.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.benchmarks.member.Setup;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Txn;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * For the command {@code client}. The voter starts a server, fills it, and puts the time for each line of its input. Any other member keeps
 * its 200 values in a map, with a watch, and prints what Confab's {@code ClientApplication} does.
 */
public final class EtcdApplication {

    private static final String OWN = "prod/orders/";

    /** A server takes at most 128 by default. */
    private static final int PUTS_A_TRANSACTION = 100;

    private static final Map<String, String> VALUES = new ConcurrentHashMap<>();

    private EtcdApplication() {}

    public static void main(String[] arguments) throws Exception {
        Setup setup = Setup.parse(arguments);
        try (Client client = Client.builder()
                .endpoints(EtcdMember.clientUrl(setup, setup.voters().get(0)))
                .build()) {
            if (setup.voters().contains(setup.address())) {
                EtcdMember.startServer(setup);
                write(client.getKVClient());
            } else {
                follow(client);
                System.in.readAllBytes();
            }
        }
        System.exit(0);
    }

    private static void write(KV store) throws IOException {
        for (int i = 0; i < Integer.getInteger("namespaces"); i++) {
            fill(store, "prod/app" + i + "/", 1_000);
        }
        fill(store, OWN, 200);
        System.out.println("filled");
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        while (in.readLine() != null) {
            store.put(bytes(OWN + "service.setting.0"), bytes(Long.toString(System.nanoTime())))
                    .join();
            System.out.println("put");
        }
    }

    private static void fill(KV store, String prefix, int keys) {
        for (int first = 0; first < keys; first += PUTS_A_TRANSACTION) {
            Txn puts = store.txn();
            for (int key = first; key < first + PUTS_A_TRANSACTION; key++) {
                puts.Then(Op.put(bytes(prefix + "service.setting." + key), bytes("value-" + key), PutOption.DEFAULT));
            }
            puts.commit().join();
        }
    }

    private static void follow(Client client) {
        GetResponse present = client.getKVClient()
                .get(bytes(OWN), GetOption.builder().isPrefix(true).build())
                .join();
        present.getKvs().forEach(EtcdApplication::keep);
        WatchOption later = WatchOption.builder()
                .isPrefix(true)
                .withRevision(present.getHeader().getRevision() + 1)
                .build();
        client.getWatchClient().watch(bytes(OWN), later, news -> {
            long heardNanos = System.nanoTime();
            for (WatchEvent event : news.getEvents()) {
                System.out.println(heardNanos - Long.parseLong(keep(event.getKeyValue())));
            }
        });
        System.out.println(VALUES.size());
    }

    private static String keep(KeyValue pair) {
        String value = pair.getValue().toString(UTF_8);
        VALUES.put(pair.getKey().toString(UTF_8), value);
        return value;
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
