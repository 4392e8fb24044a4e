package dev.confab.nativetest.shop;

import dev.confab.Confab;
import dev.confab.settings.Default;
import dev.confab.settings.Setting;
import java.time.Duration;
import org.springframework.stereotype.Component;

/** Binds a record with an interface inside through the API of plain Java. */
@Component
class BoundValues {

    private final Setting<Limits> limits;

    record Limits(@Default("8") int workers, Retry retry) {}

    interface Retry {
        @Default("1s")
        Duration pause();

        default int attempts() {
            return 3;
        }
    }

    BoundValues(Confab confab) {
        limits = confab.layered("prod", "shop", "secrets").bind("limits", Limits.class);
    }

    @Override
    public String toString() {
        Limits now = limits.get();
        return now.workers() + " " + now.retry().pause() + " " + now.retry().attempts();
    }
}
