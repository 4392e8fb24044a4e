package dev.confab.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The processor time a JVM has used so far, in all and by thread. Immutable.
 *
 * @param atNanos when it was read, by {@link System#nanoTime()}
 * @param totalNanos of the whole process, the JVM's own threads too
 * @param threadNanos of the Java threads that live, by what they do; those of several nodes are added up
 */
record CpuTime(long atNanos, long totalNanos, Map<String, Long> threadNanos) {

    private static final double LEAST_PERCENT_SHOWN = 0.01;

    static CpuTime now() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Map<String, Long> byPurpose = new TreeMap<>();
        for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
            if (thread != null) {
                byPurpose.merge(
                        purpose(thread), Math.max(0, threads.getThreadCpuTime(thread.getThreadId())), Long::sum);
            }
        }
        long total =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
        return new CpuTime(System.nanoTime(), total, byPurpose);
    }

    /** As one line, for the process that asked. */
    String text() {
        return threadNanos.entrySet().stream()
                .map(thread -> thread.getKey() + "=" + thread.getValue())
                .collect(Collectors.joining(" ", atNanos + " " + totalNanos + " ", ""));
    }

    static CpuTime parse(String text) {
        String[] words = text.split(" ");
        Map<String, Long> threads = Arrays.stream(words)
                .skip(2)
                .map(word -> word.split("="))
                .collect(Collectors.toMap(word -> word[0], word -> Long.valueOf(word[1])));
        return new CpuTime(Long.parseLong(words[0]), Long.parseLong(words[1]), threads);
    }

    private double percentOfACoreSince(CpuTime before) {
        return percent(totalNanos - before.totalNanos, before);
    }

    /** For instance {@code loop 0.31, engine 0.20, JVM 0.08}, in percent of a core. */
    String threadsSince(CpuTime before) {
        Map<String, Double> percents = new TreeMap<>();
        threadNanos.forEach((name, nanos) ->
                percents.put(name, percent(nanos - before.threadNanos.getOrDefault(name, 0L), before)));
        double java =
                percents.values().stream().mapToDouble(Double::doubleValue).sum();
        return Stream.concat(
                        percents.entrySet().stream(), Stream.of(Map.entry("JVM", percentOfACoreSince(before) - java)))
                .filter(thread -> thread.getValue() >= LEAST_PERCENT_SHOWN)
                .sorted(Comparator.comparing(thread -> -thread.getValue()))
                .map(thread -> thread.getKey() + " " + Spread.text(thread.getValue(), "%.2f"))
                .collect(Collectors.joining(", "));
    }

    private double percent(long nanos, CpuTime before) {
        return 100.0 * nanos / (atNanos - before.atNanos);
    }

    /** {@code confab-voter-0-loop} is {@code loop}. */
    private static String purpose(ThreadInfo thread) {
        return thread.getThreadName()
                .replaceFirst("^confab-", "")
                .replaceFirst("-?(voter|guest)-\\d+(@[0-9a-f]+)?-?", "")
                .replaceAll("[ =]", "_");
    }
}
