package dev.confab.benchmarks;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/** Watches the collections of this JVM. With the serial collector, each stops all threads for its whole duration. Thread-safe. */
final class CollectorPauses {

    private final AtomicLong longestMillis = new AtomicLong();

    CollectorPauses() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            ((NotificationEmitter) collector)
                    .addNotificationListener((notification, unused) -> note(notification), null, null);
        }
    }

    private void note(Notification notification) {
        if (notification.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
            var collection = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData());
            longestMillis.accumulateAndGet(collection.getGcInfo().getDuration(), Math::max);
        }
    }

    /** Returns the longest one since the last call. */
    long takeLongestMillis() {
        return longestMillis.getAndSet(0);
    }
}
