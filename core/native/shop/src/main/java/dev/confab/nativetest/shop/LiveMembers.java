package dev.confab.nativetest.shop;

import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** {@code @Value} on a private field, on a setter, and on a field of a superclass. */
@Component
class LiveMembers extends SecretMember {

    @Value("${pool.size:4}")
    private volatile int size;

    private volatile String greeting = "";

    /** Calls a library whose class files the image lacks, but passes no property to it. So it must not cause a pending restart. */
    LiveMembers(MeterRegistry meters) {
        meters.counter("shop.starts").increment();
    }

    @Value("${greeting:hello}")
    public void setGreeting(String greeting) {
        this.greeting = greeting;
    }

    @Override
    public String toString() {
        return size + " " + greeting;
    }
}
