package dev.confab.benchmarks.wide;

import static dev.confab.benchmarks.wide.Site.BIG;

import dev.confab.Rollback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Commands that read or write files. */
final class FileRows {

    private static final String PLAN = "plan.json";

    private FileRows() {}

    static void addTo(Catalog<Site> rows) {
        exports(rows);
        plans(rows);
        imports(rows);
    }

    private static void exports(Catalog<Site> rows) {
        rows.growing("url export", s -> () -> s.byUrl("export " + BIG, s.path("big.yml")));
        rows.growing("url export --all", s -> () -> s.byUrl("export --all", s.path("all" + s.next())));
        for (String format : List.of("yaml", "json", "properties", "env")) {
            rows.growing("url agent --once, " + format, s -> agent(s, BIG, format));
        }
        rows.growing("url agent --once, under a schema", s -> agent(s, s.withSchema(), "yaml"));
    }

    private static void plans(Catalog<Site> rows) {
        rows.growing("url plan, nothing changed", s -> {
            s.byUrl("export --all", s.path("unchanged"));
            return () -> s.byUrl("plan", s.path("unchanged"), "--out", s.path(PLAN));
        });
        rows.growing("url plan and apply, a key in each file", s -> () -> {
            writeApplications(s, "many");
            return planAndApply(s, "many");
        });
        rows.growing("url plan and apply, a large file", s -> () -> {
            s.yaml("large/staging/large.yml", s.routes("m" + s.next()));
            return planAndApply(s, "large");
        });
        rows.growing("url plan after a rollback, a large file", s -> {
            s.fill("staging/undone", s.routes("a"));
            long before = s.revision();
            s.yaml("undone/staging/undone.yml", s.routes("b"));
            planAndApply(s, "undone");
            s.node().rollback().namespace("staging/undone").to(before).commit().join();
            return () -> plan(s, "undone");
        });
        rows.growing("url plan after a rollback of each file", s -> {
            writeApplications(s, "reverted");
            planAndApply(s, "reverted");
            long before = s.revision();
            writeApplications(s, "reverted");
            planAndApply(s, "reverted");
            for (int i = 0; i < 50 * s.scale(); i++) {
                s.node()
                        .rollback()
                        .namespace("staging/reverted/app" + i)
                        .to(before)
                        .commit()
                        .join();
            }
            return () -> plan(s, "reverted");
        });
        rows.growing("url plan after rollbacks of all its namespaces, large commits", s -> {
            for (int round = 0; round < 2; round++) {
                writeApplications(s, "incident", "v".repeat(300) + s.next());
                planAndApply(s, "incident");
            }
            Rollback all = s.node().rollback().to(s.revision() - 1);
            IntStream.range(0, 50 * s.scale()).forEach(i -> all.namespace("staging/incident/app" + i));
            all.commit().join();
            return () -> plan(s, "incident");
        });
    }

    private static void imports(Catalog<Site> rows) {
        rows.growing("url import, all changed", s -> importInTurns(s, "", () -> s.routes("m" + s.next())));
        rows.growing("url import --replace", s -> importInTurns(s, " --replace", () -> s.routes("m" + s.next())));
        rows.growing("url import in another order", s -> importInTurns(s, " --replace", s::shuffled));
        rows.growing("url import --wait", s -> importInTurns(s, " --wait", () -> s.routes("m" + s.next())));
        rows.growing("url import --keep-types", s -> {
            Path file = s.yaml("typed.yml", s.routes("a"));
            return () -> {
                s.fill("prod/typed", Map.of("a", "b"));
                return s.byUrl("import prod/typed --yes --keep-types", file);
            };
        });
        rows.growing(
                "url import of HOCON, sections",
                s -> importLines(s, "conf", 200, "route%d { uri = %s, a = 1, b = 2, c = 3, d = 4 }"));
        // For each dotted key, the HOCON library copies the section that it adds to.
        rows.add(
                "url import of HOCON, dotted keys",
                Row.Growth.QUADRATIC,
                s -> importLines(s, "conf", 200, "gateway.route%d.uri = %s"));
        rows.growing("url import of .env", s -> importLines(s, "env", 1_000, "ROUTE%d_URI=%s"));
        rows.growing("migrate, many applications", s -> migration(s, 10 * s.scale(), 101));
        rows.growing("migrate, a large application", s -> migration(s, 2, Integer.MAX_VALUE));
    }

    private static Callable<?> agent(Site s, String namespace, String format) {
        return () -> s.byUrl("agent " + namespace + " --once --to", s.path("agent" + s.next() + "." + format));
    }

    /** Writes 50 files times the scale, in each of which one key of 21 is new. */
    private static void writeApplications(Site s, String name) throws IOException {
        writeApplications(s, name, "v");
    }

    private static void writeApplications(Site s, String name, String others) throws IOException {
        String text = IntStream.range(0, 20)
                .mapToObj(i -> "k" + i + ": " + others + "\n")
                .collect(Collectors.joining("", "changed: v" + s.next() + "\n", ""));
        for (int i = 0; i < 50 * s.scale(); i++) {
            s.file(name + "/staging/" + name + "/app" + i + ".yml", text);
        }
    }

    private static String plan(Site s, String name) throws Exception {
        return s.byUrl("plan --in staging/" + name, s.path(name), "--out", s.path(PLAN));
    }

    private static String planAndApply(Site s, String name) throws Exception {
        return plan(s, name) + s.byUrl("apply", s.path(PLAN));
    }

    private static Callable<?> importInTurns(Site s, String options, Supplier<Map<String, String>> values)
            throws IOException {
        return importInTurns(s, options, List.of(s.yaml("a.yml", values.get()), s.yaml("b.yml", values.get())));
    }

    /** @param line the format of a line, with its number and a value */
    private static Callable<?> importLines(Site s, String ending, int lines, String line) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String value : List.of("a", "b")) {
            String text = IntStream.range(0, lines * s.scale())
                    .mapToObj(i -> String.format(Locale.ROOT, line, i, value))
                    .collect(Collectors.joining("\n"));
            files.add(s.file(value + "." + ending, text));
        }
        return importInTurns(s, "", files);
    }

    private static Callable<?> importInTurns(Site s, String options, List<Path> files) {
        String namespace = "prod/import" + s.next();
        AtomicInteger turn = new AtomicInteger();
        return () -> s.byUrl("import " + namespace + " --yes" + options, files.get(turn.getAndIncrement() % 2));
    }

    /** From saved answers of a Config Server, each with an own and a shared file. */
    private static Callable<?> migration(Site s, int applications, int keysMax) throws IOException {
        String source = s.routes("a").entrySet().stream()
                .limit(keysMax)
                .map(entry -> "'" + entry.getKey() + "':'" + entry.getValue() + "'")
                .collect(Collectors.joining(",", "{", "}"));
        List<Path> files = new ArrayList<>();
        for (int i = 0; i < applications; i++) {
            String answer = "{'name':'app" + i + "','profiles':['prod'],'propertySources':[{'name':'file:/repo/app" + i
                    + ".yml','source':" + source + "},{'name':'file:/repo/application.yml','source':"
                    + source.replace("gateway", "shared") + "}]}";
            files.add(s.file("answers/app" + i + ".json", answer.replace('\'', '"')));
        }
        return () -> CommandLine.run(
                "migrate --to prod --shared-layers --plain-secrets --out",
                Stream.concat(Stream.of(s.path("moved" + s.next())), files.stream())
                        .toArray());
    }
}
