package dev.confab.internal.quarkus.deployment;

import dev.confab.Confab;
import dev.confab.quarkus.Live;
import dev.confab.settings.Flags;
import dev.confab.settings.Subject;
import io.smallrye.config.ConfigMapping;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.time.Duration;

/** The application of {@link DevModeTest}, which edits this source. */
@Path("/")
public class Greeter {

    @ConfigMapping(prefix = "greeting")
    public interface Greeting {
        int times();
    }

    @Inject
    Live<Greeting> greeting;

    @Inject
    Provider<Confab> confab;

    @Inject
    Flags flags;

    @GET
    public String greet() {
        return "hello ".repeat(greeting.get().times());
    }

    @GET
    @Path("flag")
    public String flag(@QueryParam("tester") String tester) {
        if (tester != null) {
            confab.get().map("dev").put("testers[0]", tester).join();
            confab.get()
                    .map("dev/shop")
                    .put("flags.theme", "blue if id = ${testers}; grey")
                    .join();
        }
        return flags.flag("theme", String.class, "none").get(Subject.of("ann"));
    }

    @GET
    @Path("set")
    public String set(@QueryParam("times") String times) {
        confab.get().map("dev/shop").put("greeting.times", times).join();
        confab.get().awaitListeners(Duration.ofMinutes(1));
        return greet();
    }
}
