package dev.confab.architecture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Which packages are API, which are internal, and what each may name within the borders of the modules. */
public final class Layers {

    /** What programs use. They may name each other and internals. */
    public static final Set<String> API = Set.of(
            "dev.confab",
            "dev.confab.access",
            "dev.confab.format",
            "dev.confab.gossip",
            "dev.confab.gossip.membership",
            "dev.confab.gossip.transport",
            "dev.confab.gossip.wire",
            "dev.confab.history",
            "dev.confab.http",
            "dev.confab.metrics",
            "dev.confab.model",
            "dev.confab.openfeature",
            "dev.confab.replica",
            "dev.confab.rollout",
            "dev.confab.runtime",
            "dev.confab.schema",
            "dev.confab.sealing",
            "dev.confab.settings",
            "dev.confab.source",
            "dev.confab.spring",
            "dev.confab.watch");

    /**
     * The packages under {@code dev.confab.internal}, from bottom to top: each may name those of the lines above its own, and the API
     * except {@code dev.confab} itself. Only packages after {@code node}, except {@code statuspage}, may name that.
     * A package that is not listed counts as part of its parent.
     */
    private static final List<Set<String>> INTERNAL = List.of(
            Set.of("access", "disk", "proxy", "text"),
            Set.of("supervision"),
            Set.of("concurrent", "findings", "gossip.wire", "journal", "schema"),
            Set.of("gossip.broadcast", "gossip.membership", "gossip.transport", "state", "validation"),
            Set.of("flags", "http", "json", "layers", "seal"),
            Set.of("format", "gossip", "raft", "replica", "token"),
            Set.of("directory", "history", "watch"),
            Set.of("backup", "settings", "source"),
            Set.of("checks", "local"),
            Set.of("emergency", "write"),
            Set.of("context", "leader"),
            Set.of("voters"),
            Set.of("usage"),
            Set.of("health", "permissions", "rollout"),
            Set.of("diagnosis"),
            Set.of("kubernetes"),
            Set.of("node"),
            Set.of("client", "frontend", "recovery"),
            Set.of("api.message"),
            Set.of("api.caller"),
            Set.of("api.queue"),
            Set.of("api", "options", "statuspage"),
            Set.of("framework", "servers", "spring.source"),
            Set.of("quarkus", "spring.actuator", "spring.pool", "spring.rebind"),
            Set.of("spring.update"),
            Set.of("spring.start"));

    /** Programs that use Confab, and the internals that they may name: benchmarks measure some, the command line is a client of the API's operations, and seals for them. */
    private static final Map<String, Set<String>> PROGRAMS = Map.ofEntries(
            Map.entry(
                    "dev.confab.cli",
                    Set.of(
                            "api",
                            "api.message",
                            "backup",
                            "checks",
                            "client",
                            "directory",
                            "emergency",
                            "findings",
                            "format",
                            "gossip.transport",
                            "http",
                            "json",
                            "layers",
                            "options",
                            "proxy",
                            "schema",
                            "text",
                            "write")),
            Map.entry(
                    "dev.confab.cli.flag",
                    Set.of("api", "api.message", "checks", "findings", "flags", "json", "layers", "text", "write")),
            Map.entry(
                    "dev.confab.cli.git",
                    Set.of(
                            "api",
                            "api.message",
                            "checks",
                            "directory",
                            "disk",
                            "emergency",
                            "findings",
                            "json",
                            "state",
                            "text")),
            Map.entry(
                    "dev.confab.cli.migrate",
                    Set.of(
                            "api",
                            "api.message",
                            "client",
                            "directory",
                            "findings",
                            "format",
                            "json",
                            "layers",
                            "state",
                            "text")),
            Map.entry(
                    "dev.confab.cli.notify",
                    Set.of("api", "api.message", "client", "http", "json", "proxy", "replica", "state", "text")),
            Map.entry("dev.confab.cli.read", Set.of("api", "api.message", "http", "json", "layers", "state", "text")),
            Map.entry("dev.confab.cli.setup", Set.of("disk", "gossip.transport", "json", "options", "text")),
            Map.entry(
                    "dev.confab.cli.types",
                    Set.of(
                            "api",
                            "api.message",
                            "checks",
                            "emergency",
                            "findings",
                            "format",
                            "schema",
                            "state",
                            "text",
                            "write")),
            Map.entry(
                    "dev.confab.cli.agent",
                    Set.of(
                            "client",
                            "disk",
                            "format",
                            "json",
                            "layers",
                            "local",
                            "node",
                            "options",
                            "replica",
                            "schema",
                            "settings",
                            "state",
                            "text",
                            "watch")),
            Map.entry(
                    "dev.confab.cli.ofrep",
                    Set.of(
                            "concurrent",
                            "flags",
                            "http",
                            "json",
                            "node",
                            "options",
                            "replica",
                            "settings",
                            "state",
                            "text")),
            Map.entry("dev.confab.quarkus", Set.of()),
            Map.entry("dev.confab.examples", Set.of()),
            Map.entry(
                    "dev.confab.benchmarks",
                    Set.of(
                            "framework",
                            "gossip",
                            "gossip.broadcast",
                            "gossip.membership",
                            "gossip.transport",
                            "gossip.transport.tls",
                            "history",
                            "rollout",
                            "state")));

    /** Libraries that only one package of the product may name; programs may name all. */
    private static final Map<Pattern, String> LIBRARIES = Map.of(
            Pattern.compile("org\\.slf4j(\\..*)?"),
            "text",
            Pattern.compile("org\\.apache\\.commons\\.io(\\..*)?"),
            "text",
            Pattern.compile("dev\\.harrel(\\..*)?"),
            "validation",
            Pattern.compile("com\\.nimbusds(\\..*)?"),
            "token",
            Pattern.compile("software\\.amazon(\\..*)?"),
            "backup",
            Pattern.compile("org\\.bouncycastle(\\..*)?"),
            "seal",
            Pattern.compile("io\\.atomix(\\..*)?"),
            "raft",
            Pattern.compile("com\\.esotericsoftware\\.(?!kryo\\.kryo5(\\.|$)).*"),
            "raft",
            Pattern.compile("com\\.google\\.common(\\..*)?"),
            "raft");

    /** Stepped from outside: no thread, lock, clock, socket or random source of their own. */
    private static final Set<String> PURE = Set.of(
            "dev.confab.gossip.membership",
            "dev.confab.gossip.wire",
            "dev.confab.model",
            "dev.confab.schema",
            "dev.confab.internal.flags",
            "dev.confab.internal.gossip.broadcast",
            "dev.confab.internal.gossip.membership",
            "dev.confab.internal.gossip.wire",
            "dev.confab.internal.schema",
            "dev.confab.internal.state",
            "dev.confab.internal.state.access",
            "dev.confab.internal.state.codec",
            "dev.confab.internal.state.quota",
            "dev.confab.internal.state.rollout",
            "dev.confab.internal.state.seal",
            "dev.confab.internal.validation");

    /** Get their clock through a constructor. */
    private static final Set<String> WITHOUT_CLOCK = Set.of(
            "dev.confab",
            "dev.confab.history",
            "dev.confab.settings",
            "dev.confab.source",
            "dev.confab.watch",
            "dev.confab.internal.history",
            "dev.confab.internal.settings",
            "dev.confab.internal.source",
            "dev.confab.internal.watch");

    private static final Pattern CLOCK = Pattern.compile("\\bSystem\\s*\\.\\s*(nanoTime|currentTimeMillis)\\b"
            + "|\\b(Instant|\\w+Date|\\w+DateTime|\\w+Time)\\s*\\.\\s*now\\b"
            + "|\\bClock\\s*\\.\\s*(system|tick)\\w*|\\bnew\\s+Date\\s*\\(\\s*\\)");

    private static final Map<String, Pattern> IMPURE = Map.of(
            "socket", Pattern.compile("\\bjava\\.net\\.\\w*Socket|\\bjava\\.nio\\.channels\\b|\\bio\\.netty\\b"),
            "thread", Pattern.compile("\\bThread\\b|\\b\\w*Executors?(Service)?\\b|\\bForkJoinPool\\b|\\bTimer\\b"),
            "lock", Pattern.compile("\\bsynchronized\\b|\\bjava\\.util\\.concurrent\\.locks\\b"),
            "clock", CLOCK,
            "random source",
                    Pattern.compile("\\bnew\\s+(java\\.util\\.)?(Random|SplittableRandom)\\s*\\(\\s*\\)"
                            + "|\\bThreadLocalRandom\\b|\\bSecureRandom\\b|\\bMath\\s*\\.\\s*random\\b"
                            + "|\\bUUID\\s*\\.\\s*randomUUID\\b"));

    private static final String INTERNAL_PREFIX = "dev.confab.internal.";

    private Layers() {}

    /** Returns what is wrong with that source, one sentence each; empty if nothing is. */
    static List<String> violations(Source source) {
        String from = source.packageName();
        if (!isKnown(from)) {
            return List.of("%s: the package %s is new; enter it in Layers".formatted(source.path(), from));
        }
        List<String> violations = new ArrayList<>();
        for (String named : source.packages()) {
            if (!mayName(from, named)) {
                violations.add("%s: %s must not name %s".formatted(source.path(), from, named));
            }
        }
        if (PURE.contains(from)) {
            IMPURE.forEach((what, pattern) -> pattern.matcher(source.code())
                    .results()
                    .findFirst()
                    .ifPresent(found -> violations.add("%s: %s must have no %s of its own, has %s"
                            .formatted(source.path(), from, what, found.group()))));
        }
        if (WITHOUT_CLOCK.contains(from)) {
            CLOCK.matcher(source.code())
                    .results()
                    .findFirst()
                    .ifPresent(found -> violations.add("%s: %s must get its clock through a constructor, has %s"
                            .formatted(source.path(), from, found.group())));
        }
        return violations;
    }

    private static boolean isKnown(String name) {
        return API.contains(name) || program(name).isPresent() || layer(name) >= 0;
    }

    private static boolean mayName(String from, String named) {
        for (Map.Entry<Pattern, String> library : LIBRARIES.entrySet()) {
            if (library.getKey().matcher(named).matches()) {
                return area(from).equals(library.getValue()) || program(from).isPresent();
            }
        }
        if (!named.startsWith(INTERNAL_PREFIX)) {
            return !named.equals("dev.confab")
                    || !from.startsWith(INTERNAL_PREFIX)
                    || (layer(from) > layer(INTERNAL_PREFIX + "node")
                            && !area(from).equals("statuspage"));
        }
        Optional<String> program = program(from);
        if (program.isPresent()) {
            return PROGRAMS.get(program.get()).contains(area(named));
        }
        return API.contains(from) || area(from).equals(area(named)) || layer(named) < layer(from);
    }

    private static Optional<String> program(String name) {
        return PROGRAMS.keySet().stream()
                .filter(program -> name.equals(program) || name.startsWith(program + "."))
                .max(Comparator.comparingInt(String::length));
    }

    /** Returns the place of an internal package in {@link #INTERNAL}, or -1. */
    private static int layer(String name) {
        String area = area(name);
        for (int i = 0; i < INTERNAL.size(); i++) {
            if (INTERNAL.get(i).contains(area)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the listed package that an internal one is or lies in, without the prefix; empty for others. */
    private static String area(String name) {
        String area = name.startsWith(INTERNAL_PREFIX) ? name.substring(INTERNAL_PREFIX.length()) : "";
        while (!area.isEmpty() && !isListed(area)) {
            area = area.substring(0, Math.max(0, area.lastIndexOf('.')));
        }
        return area;
    }

    private static boolean isListed(String area) {
        return INTERNAL.stream().anyMatch(layer -> layer.contains(area));
    }
}
