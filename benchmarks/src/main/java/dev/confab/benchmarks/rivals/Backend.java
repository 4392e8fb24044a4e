package dev.confab.benchmarks.rivals;

import java.io.IOException;

/** What a product's values come from: how its servers start, how a value is written, and how an application connects. */
interface Backend {

    /** Turns off the parts of Spring Cloud that configuration does not need. */
    String SPRING_CLOUD_EXTRAS_OFF = """
            spring.cloud.discovery.enabled=false
            spring.cloud.service-registry.auto-registration.enabled=false
            spring.cloud.features.enabled=false
            spring.cloud.compatibility-verifier.enabled=false
            management.health.refresh.enabled=false""";

    /** A request whose body is built already, so that building it is not measured. */
    @FunctionalInterface
    interface Request {

        void send() throws IOException, InterruptedException;
    }

    /** The servers with their version. */
    String describe();

    /** Starts the servers, and waits until they take writes. */
    void start() throws IOException, InterruptedException;

    /** The write of that key. A product that keeps all values in one document writes them all. */
    Request prepare(Values values, String key);

    /** What the writer must do after a write, so that the application gets it. */
    default void announce(Http application) throws IOException, InterruptedException {}

    /** The lines that a new application needs in its {@code application.properties}. */
    String properties(Product product);
}
