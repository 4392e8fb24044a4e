package dev.confab.benchmarks.wide;

import static dev.confab.benchmarks.wide.Site.APP;
import static dev.confab.benchmarks.wide.Site.BIG;

import dev.confab.Confab;
import dev.confab.LayeredMap;
import dev.confab.model.Outcome;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;

/** Followers, clients and listeners: how they start, and how a put reaches them. */
final class ReaderRows {

    private ReaderRows() {}

    static void addTo(Catalog<Site> rows) {

        rows.growing("follower joins", s -> () -> readAndClose(s.follower(), APP));
        rows.same("follower gets a put, large namespace", s -> arrival(s, untilRowEnds(s, s.follower()), BIG));
        rows.same("client starts", s -> () -> readAndClose(s.client(s.api().url(), APP), APP));
        rows.growing(
                "client starts, large namespace",
                s -> () -> readAndClose(s.client(s.api().url(), BIG), BIG));
        rows.same(
                "client gets a put",
                s -> arrival(s, untilRowEnds(s, s.client(s.api().url(), APP)), APP));
        rows.same(
                "client gets a put, large namespace",
                s -> arrival(s, untilRowEnds(s, s.client(s.api().url(), BIG)), BIG));
        rows.same("client with several URLs starts", s -> {
            String urls = s.api().url() + "," + s.secondUrl();
            return () -> readAndClose(s.client(urls, APP), APP);
        });
        rows.same(
                "client with several URLs gets a put",
                s -> arrival(s, untilRowEnds(s, s.client(s.secondUrl() + "," + s.secondUrl(), APP)), APP));
        rows.same("java put to a listener, beside settings with placeholders", s -> {
            s.fill("prod/set/app", s.routes("a"));
            LayeredMap layers = s.node().layered("prod", "set", "app");
            s.routes("a").keySet().stream()
                    .filter(key -> key.endsWith("uri"))
                    .forEach(key -> layers.setting(key, String.class, "").onChange((before, after) -> {}));
            return arrival(s, s.node(), "prod/set/app");
        });
    }

    private static String readAndClose(Confab reader, String namespace) {
        try (reader) {
            return reader.map(namespace)
                    .get(namespace.equals(BIG) ? "domain" : "service.part0.url-0")
                    .orElseThrow();
        }
    }

    private static Confab untilRowEnds(Site s, Confab reader) {
        s.afterRow(reader::close);
        return reader;
    }

    private static Callable<?> arrival(Site s, Confab reader, String namespace) {
        Semaphore arrived = new Semaphore(0);
        reader.layered(namespace.split("/", -1))
                .setting("arrival", String.class, "")
                .onChange((before, after) -> arrived.release());
        return () -> {
            Outcome put = s.node().map(namespace).put("arrival", s.next()).join();
            LayerRows.await(arrived);
            return put;
        };
    }
}
