package dev.confab.benchmarks.wide;

import java.util.ArrayList;
import java.util.List;

/** Collects rows that need the same kind of fixture. Confined to the main thread. */
final class Catalog<T> {

    /** Returns the fixture of that size, and starts it for the first row that needs it. */
    @FunctionalInterface
    private interface Fixture<T> {
        T of(Size size) throws Exception;
    }

    private final List<Row> rows;
    private final Fixture<T> fixture;

    private Catalog(List<Row> rows, Fixture<T> fixture) {
        this.rows = rows;
        this.fixture = fixture;
    }

    /** All rows. They leave keys and commits behind, so those that read whole clusters come early. */
    static List<Row> all() {
        List<Row> rows = new ArrayList<>();
        Catalog<Site> onSite = new Catalog<>(rows, Size::site);
        BackupRows.addTo(onSite);
        ReaderRows.addTo(onSite);
        FileRows.addTo(onSite);
        JavaRows.addTo(onSite);
        LayerRows.addTo(onSite);
        HttpRows.addTo(onSite);
        ConsoleRows.addTo(onSite);
        CommandRows.addTo(onSite);
        CheckRows.addTo(onSite);
        PendingRows.addTo(onSite);
        AccessRows.addTo(new Catalog<>(rows, Size::securedSite));
        SpringRows.addTo(new Catalog<>(rows, Size::applications));
        return List.copyOf(rows);
    }

    /** Adds a row whose job is the same at both sizes. */
    void same(String name, Row.SetUp<T> setUp) {
        add(name, Row.Growth.NONE, setUp);
    }

    /** Adds a row whose job grows with the size. */
    void growing(String name, Row.SetUp<T> setUp) {
        add(name, Row.Growth.LINEAR, setUp);
    }

    void add(String name, Row.Growth growth, Row.SetUp<T> setUp) {
        rows.add(new Row(name, growth, size -> setUp.of(fixture.of(size))));
    }
}
