package dev.confab.internal.quarkus;

import dev.confab.Confab;
import dev.confab.LayeredMap;
import dev.confab.internal.framework.NodeLauncher;
import dev.confab.internal.framework.RequestCheck;
import dev.confab.internal.options.LayerOptions;
import dev.confab.internal.options.OptionNames;
import dev.confab.internal.options.OptionTable;
import dev.confab.internal.rollout.RequestLog;
import dev.confab.internal.text.Log;
import io.quarkus.bootstrap.logging.InitialConfigurator;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.configuration.ConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.eclipse.microprofile.config.Config;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.jspecify.annotations.Nullable;

/** Starts the node with the run-time configuration, which Quarkus reads neither in a build nor in static initialization. */
public final class NodeStarter implements ConfigBuilder {

    /** Set by the build for an application that a test starts. */
    public static final String IN_TEST = "confab.in-test";

    static final String LOGGER = "dev.confab.quarkus";
    static final Log LOG = Log.named(LOGGER);

    private static volatile @Nullable Application running;
    private static volatile Optional<RequestCheck> requestCheck = Optional.empty();

    @Override
    public SmallRyeConfigBuilder configBuilder(SmallRyeConfigBuilder builder) {
        return StartTrigger.install(builder, sources -> withEarlyLog(() -> start(sources)));
    }

    static Optional<Application> running() {
        return Optional.ofNullable(running);
    }

    /** Turns on the check of requests; empty without a node, or if the option turns it off. */
    static Optional<RequestLog> requests() {
        return running().flatMap(application -> requestCheck.map(check -> check.start(application.confab())));
    }

    static void stop() {
        Optional<Application> last = running();
        running = null;
        last.ifPresent(Application::close);
    }

    private static void start(Sources sources) {
        ConfigOptions options = new ConfigOptions(sources.chain());
        if (!options.find("enabled", Boolean.class).orElse(true)) {
            return;
        } else if (options.text("namespace").isEmpty()) {
            OptionNames.WITHOUT_DOTS.refuseMistypedNamespace(checkedNames(sources, options));
            if (sources.text(IN_TEST).isEmpty() && !ApplicationLifecycleManager.isAppCDSGeneration()) {
                LayerOptions.refuseClusterWithoutNamespace(options);
            }
            LOG.warn("no node starts without confab.namespace; set it, or set confab.enabled=false");
            return;
        }
        OptionNames.WITHOUT_DOTS.requireKnown(checkedNames(sources, options));
        options.unknown()
                .forEach(name -> LOG.warn(
                        "{} is not an option of an application, and is ignored; see docs/reference/options.md", name));
        boolean isExact = options.find("exact-values", Boolean.class).orElse(true)
                && sources.text(Config.PROPERTY_EXPRESSIONS_ENABLED)
                        .map(Boolean::parseBoolean)
                        .orElse(true);
        requestCheck = RequestCheck.parse(options.text(OptionTable.ERROR_RISE).orElse(""));
        Application application = startNode(sources, options);
        running = application;
        application.attach(
                List.copyOf(BuildFindings.USES), isExact ? ExactValues::toExpression : UnaryOperator.identity());
    }

    /** A test or a build must not depend on the variables of its shell. */
    private static List<String> checkedNames(Sources sources, ConfigOptions options) {
        List<String> names = new ArrayList<>(options.meantAsOptions());
        if (!isInMemory(sources, options)) {
            names.addAll(options.mistypedVariables());
        }
        return names;
    }

    private static boolean isInMemory(Sources sources, ConfigOptions options) {
        return options.find("in-memory", Boolean.class)
                        .orElse(sources.text(IN_TEST).isPresent())
                || ApplicationLifecycleManager.isAppCDSGeneration();
    }

    private static Application startNode(Sources sources, ConfigOptions options) {
        LayerOptions layerOptions = LayerOptions.read(options, options.require("namespace"));
        NodeLauncher launcher = isInMemory(sources, options)
                ? null
                : new NodeLauncher(
                        options, sources.text("quarkus.application.name").orElse(""), LOG);
        Confab confab = launcher != null
                ? launcher.start()
                : NodeLauncher.startInMemory(options.text("initial-values").orElse(""), sources.profiles());
        try {
            LayeredMap layers = layerOptions.open(confab);
            if (launcher != null) {
                awaitReady(launcher, confab);
                layerOptions.check(confab);
            }
            return new Application(confab, layers, sources, Map.copyOf(BuildFindings.BUILD_DEFAULTS));
        } catch (RuntimeException e) {
            confab.close();
            throw e;
        }
    }

    /** Quarkus' own shutdown hook waits for the start, so a signal would not end this wait. */
    private static void awaitReady(NodeLauncher launcher, Confab confab) {
        Thread onSignal = new Thread(confab::close, "confab-stop");
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            launcher.awaitReady(confab);
        } finally {
            if (onSignal.getState() == Thread.State.NEW) {
                Runtime.getRuntime().removeShutdownHook(onSignal);
            }
        }
    }

    /** Quarkus holds all records back until it has its configuration, so the warnings of a start that waits also go to standard error. */
    private static void withEarlyLog(Runnable start) {
        Logger logger = Logger.getLogger("dev.confab");
        Handler console = new ConsoleHandler();
        console.setLevel(Level.WARNING);
        console.setFormatter(new PatternFormatter("%d{yyyy-MM-dd HH:mm:ss,SSS} %-5p [%c] %s%e%n"));
        console.setFilter(record -> !InitialConfigurator.DELAYED_HANDLER.isActivated());
        logger.addHandler(console);
        try {
            start.run();
        } finally {
            logger.removeHandler(console);
        }
    }
}
