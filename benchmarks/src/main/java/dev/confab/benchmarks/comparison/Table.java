package dev.confab.benchmarks.comparison;

import dev.confab.benchmarks.Spread;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects one figure for each run, row and contender, and prints them as Markdown. Confined to the main thread.
 *
 * @param <C> the contenders, which are the columns
 */
public final class Table<C> {

    /** What one row shows. */
    public interface Row<C> {

        /** The rows of a group are measured together, and fail together. */
        Enum<?> group();

        String what();

        /** Why that contender has no figure here, or what a reader must know about it. */
        @Nullable
        String footnote(C contender);

        /** Whether it has one figure, however many runs there are. */
        default boolean isMeasuredOnce() {
            return false;
        }
    }

    private record Cell<C>(Row<C> row, C contender) {}

    private record Attempt<C>(Enum<?> group, C contender) {}

    private final List<C> contenders;
    private final int runs;
    private final Map<Cell<C>, List<Double>> figures = new HashMap<>();
    private final Map<Cell<C>, List<Double>> tails = new HashMap<>();
    private final Map<Cell<C>, String> texts = new HashMap<>();
    private final Map<Attempt<C>, String> failures = new HashMap<>();
    private final List<String> remarks = new ArrayList<>();
    private final List<String> footnotes = new ArrayList<>();

    public Table(List<C> contenders, int runs) {
        this.contenders = contenders;
        this.runs = runs;
    }

    public void add(Row<C> row, C contender, double figure) {
        figures.computeIfAbsent(new Cell<>(row, contender), cell -> new ArrayList<>())
                .add(figure);
    }

    /** Adds the median and the 99th percentile of one run, in milliseconds. */
    public void addLatencies(Row<C> row, C contender, long[] nanos) {
        long[] sorted = Arrays.stream(nanos).sorted().toArray();
        add(row, contender, sorted[sorted.length / 2] / 1e6);
        tails.computeIfAbsent(new Cell<>(row, contender), cell -> new ArrayList<>())
                .add(sorted[(int) Math.ceil(sorted.length * 0.99) - 1] / 1e6);
    }

    /** Fills a cell with a result that has no range. */
    public void put(Row<C> row, C contender, String text) {
        texts.put(new Cell<>(row, contender), text);
    }

    /** Fills a row with the other contenders' totals, less the median of the baseline. It stays empty if the baseline lacks a run. */
    public void addDifferences(Row<C> row, Row<C> totals, C baseline) {
        Cell<C> base = new Cell<>(totals, baseline);
        double median = spread(figures, base).median();
        for (C contender : contenders) {
            if (isComplete(base) && !contender.equals(baseline)) {
                figures.getOrDefault(new Cell<>(totals, contender), List.of())
                        .forEach(total -> add(row, contender, total - median));
            }
        }
    }

    /** Gives the contender its turn, unless it has failed in that group, and records a failure. Shows progress on standard error. */
    public void attempt(Enum<?> group, C contender, Turn<C> turn) throws InterruptedException {
        if (hasFailed(group, contender)) {
            return;
        }
        System.err.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + group + ": " + contender);
        try {
            turn.take(contender);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
            System.err.println("failed: " + reason);
            fail(group, contender, reason);
        }
    }

    /** The reason stands in each cell of that group which lacks a run. */
    public void fail(Enum<?> group, C contender, String reason) {
        failures.put(new Attempt<>(group, contender), reason.replaceAll("[|\\s]+", " "));
    }

    /** Adds a line below the table. */
    public void remark(String line) {
        remarks.add(line);
    }

    public boolean hasFailed(Enum<?> group, C contender) {
        return failures.containsKey(new Attempt<>(group, contender));
    }

    public boolean hasFailures() {
        return !failures.isEmpty();
    }

    public String markdown(List<? extends Row<C>> rows) {
        StringBuilder text = new StringBuilder("| What | " + cells(contenders) + " |\n");
        text.append("|---".repeat(contenders.size() + 1)).append("|\n");
        for (Row<C> row : rows) {
            List<String> cells = contenders.stream()
                    .map(each -> figure(new Cell<>(row, each)) + mark(row, each))
                    .toList();
            text.append("| " + row.what() + " | " + cells(cells) + " |\n");
        }
        remarks.forEach(line -> text.append("\n" + line + "\n"));
        for (int i = 0; i < footnotes.size(); i++) {
            text.append("\n[^" + (i + 1) + "]: " + footnotes.get(i));
        }
        return text.toString();
    }

    private String figure(Cell<C> cell) {
        if (texts.containsKey(cell)) {
            return texts.get(cell);
        }
        if (!isComplete(cell)) {
            String reason = failures.get(new Attempt<>(cell.row().group(), cell.contender()));
            return reason == null ? "-" : "failed: " + reason;
        }
        Spread spread = spread(figures, cell);
        double tail = spread(tails, cell).median();
        return spread.text(format(spread.median()))
                + (Double.isNaN(tail) ? "" : ", p99 " + Spread.text(tail, format(tail)));
    }

    private String mark(Row<C> row, C contender) {
        String footnote = row.footnote(contender);
        if (footnote == null) {
            return "";
        }
        if (!footnotes.contains(footnote)) {
            footnotes.add(footnote);
        }
        return " [^" + (footnotes.indexOf(footnote) + 1) + "]";
    }

    private boolean isComplete(Cell<C> cell) {
        return figures.getOrDefault(cell, List.of()).size() == (cell.row().isMeasuredOnce() ? 1 : runs);
    }

    private Spread spread(Map<Cell<C>, List<Double>> all, Cell<C> cell) {
        return Spread.of(all.getOrDefault(cell, List.of()).stream().mapToDouble(Double::doubleValue));
    }

    private static String format(double figure) {
        return figure >= 100 ? "%,.0f" : figure >= 10 ? "%.1f" : "%.2f";
    }

    private static String cells(List<?> cells) {
        return cells.stream().map(String::valueOf).collect(Collectors.joining(" | "));
    }
}
