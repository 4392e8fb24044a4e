package dev.confab.benchmarks.member;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;

/** What this JVM allocates and keeps. Confined to the main thread. */
public final class Memory {

    private final Map<Long, Long> allocatedByThread = new HashMap<>();

    /** In bytes, by the threads that are alive now. */
    long allocatedSinceLastCall() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long sum = 0;
        for (long thread : threads.getAllThreadIds()) {
            long bytes = threads.getThreadAllocatedBytes(thread); // -1 if it has just ended
            sum += Math.max(0, bytes - allocatedByThread.getOrDefault(thread, 0L));
            allocatedByThread.put(thread, bytes);
        }
        return sum;
    }

    /** The bytes of the objects that survive a full collection: the total that ends HotSpot's class histogram. */
    public static long liveHeap() throws JMException {
        Object histogram = ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        String text = histogram.toString().strip();
        return Long.parseLong(text.substring(text.lastIndexOf(' ') + 1));
    }
}
