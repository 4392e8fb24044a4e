package dev.confab.guarantees;

import dev.confab.spring.Live;
import dev.confab.spring.PropertiesChangedEvent;
import dev.confab.watch.Subscription;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.event.EventListener;

/** The Spring application. Its properties have the keys of their {@link Ways}. Thread-safe. */
@EnableAutoConfiguration
@EnableConfigurationProperties({Beans.Mutable.class, Beans.Immutable.class})
final class Beans {

    private final Mutable properties;
    private final Live<Immutable> live;
    private final List<Consumer<PropertiesChangedEvent>> listeners = new CopyOnWriteArrayList<>();

    @Value("${value}")
    private volatile Decoded value = new Decoded(0);

    /** Setters are called one at a time, so only one of them is read. */
    @ConfigurationProperties("properties-bean")
    public static final class Mutable {

        private volatile Decoded a = new Decoded(0);

        public Decoded getA() {
            return a;
        }

        public void setA(Decoded a) {
            this.a = a;
        }
    }

    @ConfigurationProperties("live")
    record Immutable(Decoded a, Decoded b) {}

    Beans(Mutable properties, Live<Immutable> live) {
        this.properties = properties;
        this.live = live;
    }

    Decoded value() {
        return value;
    }

    Mutable properties() {
        return properties;
    }

    Live<Immutable> live() {
        return live;
    }

    Subscription listen(Consumer<PropertiesChangedEvent> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @EventListener
    void onChange(PropertiesChangedEvent event) {
        listeners.forEach(listener -> listener.accept(event));
    }
}
