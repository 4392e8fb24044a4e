package dev.confab.benchmarks.spring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.linecorp.centraldogma.client.Watcher;
import com.linecorp.centraldogma.client.armeria.ArmeriaCentralDogmaBuilder;
import com.linecorp.centraldogma.common.Query;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** The application with Central Dogma, whose client binds no beans. This is the least that a team would write around its watcher. */
public final class DogmaApplication {

    private static final String SOURCE = "dogma";
    private static final int FIRST_VALUE_SECONDS_MAX = 20;

    private DogmaApplication() {}

    public static void main(String[] arguments) {
        SpringApplication application = new SpringApplication(OrdersApplication.class);
        application.addInitializers(context -> {
            try {
                follow(watcher(context.getEnvironment().getRequiredProperty("dogma.port", Integer.class)), context);
            } catch (UnknownHostException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        OrdersApplication.run(application, arguments);
    }

    /** By default, the client waits for a health check of its server, and the watcher rests for a second after each change. */
    private static Watcher<JsonNode> watcher(int port) throws UnknownHostException {
        return new ArmeriaCentralDogmaBuilder()
                .host("127.0.0.1", port)
                .healthCheckIntervalMillis(0)
                .build()
                .forRepo("shop", "prod")
                .watcher(Query.ofJson("/orders.json"))
                .delayOnSuccessMillis(0)
                .start();
    }

    private static void follow(Watcher<JsonNode> watcher, ConfigurableApplicationContext context)
            throws InterruptedException {
        JsonNode first =
                watcher.awaitInitialValue(FIRST_VALUE_SECONDS_MAX, TimeUnit.SECONDS, MissingNode.getInstance());
        context.getEnvironment().getPropertySources().addFirst(source(Objects.requireNonNull(first)));
        context.addApplicationListener(event -> {
            if (event instanceof ApplicationReadyEvent) {
                watcher.watch(json -> rebind(json, context));
            }
        });
    }

    /** Binds a copy first, so that a bad value leaves the bean as it is, as with the other products. */
    private static void rebind(JsonNode json, ConfigurableApplicationContext context) {
        context.getEnvironment().getPropertySources().replace(SOURCE, source(json));
        Orders copy = Binder.get(context.getEnvironment()).bindOrCreate("orders", Orders.class);
        BeanUtils.copyProperties(copy, context.getBean(Orders.class));
    }

    private static MapPropertySource source(JsonNode json) {
        Map<String, Object> values = new LinkedHashMap<>();
        json.fieldNames().forEachRemaining(key -> values.put(key, json.get(key).asText()));
        return new MapPropertySource(SOURCE, values);
    }
}
