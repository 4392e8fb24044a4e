package dev.confab.benchmarks;

import dev.confab.benchmarks.peers.Peers;
import dev.confab.benchmarks.rivals.Rivals;
import dev.confab.benchmarks.wide.Wide;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the named harnesses, or {@code all} but the large fleets, and prints one table in Markdown with the machine and its load above it. {@code
 * --quick} shows that they work, with figures that mean little.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar [--quick] all | names as in {@link #harnesses}</pre>
 *
 * The fleet is simulated, in virtual time, and has a report of its own: see {@link FleetReport} and
 * {@link WholeReport}. So have the comparisons with other products: see {@link Peers}, {@link Rivals} and {@link LibraryReads}. So has {@link Wide}.
 */
public final class Main {

    private static final String COMMAND = "java -jar benchmarks/target/benchmarks.jar ";

    private Main() {}

    public static void main(String[] arguments) throws Exception {
        String[] rest = Arrays.stream(arguments).skip(1).toArray(String[]::new);
        switch (arguments.length == 0 ? "" : arguments[0]) {
            case "heap-voter" -> EntryHeap.voter(rest);
            case "heap-follower" -> EntryHeap.follower(rest);
            case "fleet" -> FleetReport.write(List.of(rest));
            case "whole" -> WholeReport.write(List.of(rest));
            case "libraries" -> LibraryReads.print(System.out);
            default -> measure(new ArrayList<>(List.of(arguments)));
        }
    }

    static Map<String, Harness> harnesses() {
        Map<String, Harness> all = new LinkedHashMap<>();
        all.put("read", new Reads());
        all.put("setting", new SettingReads());
        all.put("listeners", new InTurns(ListenerDelays.class));
        all.put("writes", new InTurns(WriteCosts.class));
        all.put("pending", new PendingCosts());
        all.put("subject", new SubjectReads());
        all.put("requests", new RequestCounts());
        all.put("flags", new FlagReads());
        all.put("ofrep", new OfrepLoad());
        all.put("commands", new CommandTimes());
        all.put("heap", new EntryHeap());
        all.put("history", new HistoryReads());
        all.put("readers", new ReaderCosts());
        all.put("client", new ClientCosts(100_000));
        all.put("return", new ReturningClients(Integer.getInteger("clients", 120)));
        all.put("client-rollout", new ClientRollout(Integer.getInteger("clients", 200)));
        all.put("churn", new Churn());
        all.put("disk", new DiskStart());
        all.put("sealed", new SealedStart(List.of(1_000, 10_000)));
        all.put("nodes", new RealFleet());
        all.put("signatures", new SignedFleet(Integer.getInteger("nodes", 100)));
        LargeFleet.Extent extent =
                Boolean.getBoolean("firstPutOnly") ? LargeFleet.Extent.FIRST_PUT : LargeFleet.Extent.ALL;
        all.put("large", new LargeFleet(Integer.getInteger("followers", 500), false, extent));
        all.put("large-tls", new LargeFleet(Integer.getInteger("followers", 200), true, extent));
        all.put("waits", new HttpWaits(Integer.getInteger("clients", 1_000)));
        all.put("regions", new Regions(6, Duration.ofMillis(80)));
        all.put("floor", new Floor());
        all.put("sustained", new Sustained(Integer.getInteger("minutes", 10)));
        return all;
    }

    private static void measure(List<String> names) throws Exception {
        if (names.remove("peers")) {
            System.exit(Peers.run(names, System.out));
        }
        if (names.remove("rivals")) {
            System.exit(Rivals.run(names, System.out));
        }
        if (names.remove("wide")) {
            System.exit(Wide.launch(names));
        }
        Scale scale = names.remove("--quick") ? Scale.QUICK : Scale.FULL;
        Map<String, Harness> all = harnesses();
        List<String> chosen = names.equals(List.of("all"))
                ? all.keySet().stream()
                        .filter(name -> !name.startsWith("large"))
                        .toList()
                : names;
        if (chosen.isEmpty() || !all.keySet().containsAll(chosen)) {
            throw new IllegalArgumentException("expected all, or some of " + all.keySet() + ", were " + names);
        }
        System.out.println(Machine.describe() + "\n\n" + Row.HEADER);
        for (String name : chosen) {
            for (Row row : all.get(name).run(scale)) {
                System.out.println(row.markdown(COMMAND + name));
            }
        }
        System.out.println("\nload afterwards " + Machine.load());
    }
}
