package dev.confab.benchmarks.wide;

import static dev.confab.benchmarks.wide.Site.APP;
import static dev.confab.benchmarks.wide.Site.BIG;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The routes that scripts and clients use. */
final class HttpRows {

    static final String PUT = "http put";
    static final String PUT_AND_WAIT = "http put and wait";

    private HttpRows() {}

    static void addTo(Catalog<Site> rows) {

        rows.same("http get", get("keys/" + BIG + "/domain"));
        rows.same(PUT, s -> () -> s.api().put("keys/" + APP + "/k", s.next()));
        rows.same(
                PUT_AND_WAIT,
                s -> () -> s.api().get("adoption?revision=" + s.api().put("keys/" + APP + "/k", s.next())));
        rows.same("http put, large namespace", s -> () -> s.api().put("keys/" + BIG + "/k", s.next()));
        rows.same(
                "http dry run, large namespace",
                s -> () -> s.api().send("PUT", "keys/" + BIG + "/k?dryRun=true", s.next()));
        rows.same("http namespace", get("namespaces/" + APP));
        for (String path : List.of("namespaces/" + BIG, "layers/" + BIG + "?format=yaml", "excerpts/" + BIG)) {
            rows.growing("http put, then " + path, s -> () -> {
                s.api().put("keys/" + BIG + "/k", s.next());
                return s.api().get(path);
            });
        }
        rows.same("http put, then status", s -> () -> {
            s.api().put("keys/" + BIG + "/k", s.next());
            return s.api().get("status");
        });
        rows.same("http put and removal of a new key, then status", s -> () -> {
            s.api().put("keys/" + BIG + "/new", s.next());
            s.node().map(BIG).remove("new").join();
            return s.api().get("status");
        });
        rows.growing("http origins, large namespace", get("origins/" + BIG));
        rows.growing("http all namespaces", get("namespaces"));
        rows.same("http status", get("status"));
        rows.same("http head", get("head?sync=true"));
        rows.same("http history of all", s -> {
            s.commitSingleKeys(20);
            return get("history?last=20").of(s);
        });
        rows.same("http history, large namespace", s -> {
            Site.all(21, i -> s.node().map(BIG).put("k", s.next()));
            return get("history/" + BIG + "?last=20").of(s);
        });
        rows.same("http history of a key", get("history/" + APP + "?key=service.part0.url-0"));
        rows.same("http history of a key from a put, large namespace", s -> {
            s.node().map(BIG).put("single", s.next()).join();
            return () -> Site.expect("single", s.api().get("history/" + BIG + "?key=single"));
        });
        // The import is one record with one checksum, so all of it is read.
        rows.growing("http history of a key from a large import", s -> {
            s.fill("prod/imported", s.routes("a"));
            return () -> Site.expect("example", s.api().get("history/prod/imported?key=domain"));
        });
        rows.growing("http search", s -> () -> s.api().send("POST", "searches", "{'text':'host17.example/42'}"));
        rows.growing("http refusal of a transaction with too many changes", s -> {
            String body = IntStream.range(0, 5_000 * s.scale())
                    .mapToObj(i -> "{'namespace':'" + APP + "','key':'k" + i + "','value':'v'}")
                    .collect(Collectors.joining(",", "{'changes':[", "]}"));
            return () -> Site.expectFailure("found 422", () -> s.api().send("POST", "transactions", body));
        });
    }

    static Row.SetUp<Site> get(String path) {
        return s -> () -> s.api().get(path);
    }
}
