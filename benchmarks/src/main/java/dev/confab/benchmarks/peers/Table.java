package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.Spread;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects one figure for each run, row and contender, and prints them as Markdown. Confined to the main thread. */
final class Table {

    private record Cell(Row row, Contender contender) {}

    private record Attempt(Group group, Contender contender) {}

    private final List<Contender> contenders;
    private final int runs;
    private final Map<Cell, List<Double>> figures = new HashMap<>();
    private final Map<Cell, List<Double>> tails = new HashMap<>();
    private final Map<Attempt, String> failures = new HashMap<>();
    private final List<String> remarks = new ArrayList<>();
    private final List<String> footnotes = new ArrayList<>();

    Table(List<Contender> contenders, int runs) {
        this.contenders = contenders;
        this.runs = runs;
    }

    void add(Row row, Contender contender, double figure) {
        figures.computeIfAbsent(new Cell(row, contender), cell -> new ArrayList<>())
                .add(figure);
    }

    /** Adds the median and the 99th percentile of one run, in milliseconds. */
    void addLatencies(Row row, Contender contender, long[] nanos) {
        long[] sorted = Arrays.stream(nanos).sorted().toArray();
        add(row, contender, sorted[sorted.length / 2] / 1e6);
        tails.computeIfAbsent(new Cell(row, contender), cell -> new ArrayList<>())
                .add(sorted[(int) Math.ceil(sorted.length * 0.99) - 1] / 1e6);
    }

    /** The reason stands in each cell of that group which lacks a run. */
    void fail(Group group, Contender contender, String reason) {
        failures.put(new Attempt(group, contender), reason.replaceAll("[|\\s]+", " "));
    }

    /** Adds a line below the table. */
    void remark(String line) {
        remarks.add(line);
    }

    boolean hasFailed(Group group, Contender contender) {
        return failures.containsKey(new Attempt(group, contender));
    }

    boolean hasFailures() {
        return !failures.isEmpty();
    }

    String markdown(List<Group> groups) {
        StringBuilder text = new StringBuilder("| What | " + cells(contenders) + " |\n");
        text.append("|---".repeat(contenders.size() + 1)).append("|\n");
        for (Row row : Row.values()) {
            if (groups.contains(row.group())) {
                List<String> cells = contenders.stream()
                        .map(each -> figure(new Cell(row, each)) + mark(row, each))
                        .toList();
                text.append("| " + row.what() + " | " + cells(cells) + " |\n");
            }
        }
        remarks.forEach(line -> text.append("\n" + line + "\n"));
        for (int i = 0; i < footnotes.size(); i++) {
            text.append("\n[^" + (i + 1) + "]: " + footnotes.get(i));
        }
        return text.toString();
    }

    private String figure(Cell cell) {
        if (!isComplete(cell)) {
            String reason = failures.get(new Attempt(cell.row().group(), cell.contender()));
            return reason == null ? "-" : "failed: " + reason;
        }
        Spread spread = spread(figures, cell);
        double tail = spread(tails, cell).median();
        return spread.text(format(spread.median()))
                + (Double.isNaN(tail) ? "" : ", p99 " + Spread.text(tail, format(tail)));
    }

    private String mark(Row row, Contender contender) {
        String footnote = row.footnote(contender);
        if (footnote == null) {
            return "";
        }
        if (!footnotes.contains(footnote)) {
            footnotes.add(footnote);
        }
        return " [^" + (footnotes.indexOf(footnote) + 1) + "]";
    }

    private boolean isComplete(Cell cell) {
        return figures.getOrDefault(cell, List.of()).size() == (cell.row() == Row.HEAP ? 1 : runs);
    }

    private static Spread spread(Map<Cell, List<Double>> all, Cell cell) {
        return Spread.of(all.getOrDefault(cell, List.of()).stream().mapToDouble(Double::doubleValue));
    }

    private static String format(double figure) {
        return figure >= 100 ? "%,.0f" : figure >= 10 ? "%.1f" : "%.2f";
    }

    private static String cells(List<?> cells) {
        return cells.stream().map(String::valueOf).collect(Collectors.joining(" | "));
    }
}
