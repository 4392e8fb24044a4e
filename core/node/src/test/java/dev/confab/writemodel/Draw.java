package dev.confab.writemodel;

import dev.confab.Confab;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.model.Pending;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Chooses the arguments of one write, and notes them for the report. They fit the state before the burst, which a lagging node has not seen
 * yet, and which earlier calls may have changed. Used once.
 */
final class Draw {

    /** The keys that can have rules and conditions. */
    static final List<String> KEYS = List.of("a", "b");

    /** The key that another node writes during a burst. No refusal depends on it, since a refusal does not say when it was decided. */
    static final String BUSY_KEY = "c";

    private static final int RECENT_REVISIONS = 8;

    final Space space;
    final String namespace;

    private final Random random;
    private final Model model;
    private final Confab upToDate;
    private final List<Object> drawn = new ArrayList<>();

    Draw(Random random, Model model, Confab upToDate, Space space) {
        this.random = random;
        this.model = model;
        this.upToDate = upToDate;
        this.space = space;
        this.namespace = space.namespace();
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // only read
    final <T> T oneOf(T... choices) {
        return oneOf(Arrays.asList(choices));
    }

    <T> T oneOf(List<T> choices) {
        return noted(pick(choices));
    }

    String key() {
        return oneOf(KEYS);
    }

    String label() {
        return oneOf("x", "y");
    }

    /** A new text that breaks the rule one time in four. */
    String text() {
        return noted(newText(random.nextInt(4) == 0 ? "bad" : "good"));
    }

    /** Half of the time the text that the key has. */
    String textFor(String key) {
        Content.Value present = before().values.get(key);
        return present != null && random.nextBoolean() ? noted(present.text()) : text();
    }

    List<String> items() {
        return noted(Stream.generate(() -> newText("item"))
                .limit(1 + random.nextInt(4))
                .toList());
    }

    long version(String key) {
        return oneOf(before().version(key), before().version(key) + 1);
    }

    /** The newest revision, or one shortly before it. */
    long revision() {
        List<Long> all = model.revisions();
        int back = random.nextInt(3) == 0 ? 0 : random.nextInt(Math.min(RECENT_REVISIONS, all.size()));
        return noted(all.get(all.size() - 1 - back));
    }

    Instant time() {
        return model.timeOf(revision());
    }

    /** Empty if nothing is pending in the namespace. */
    Optional<Pending> pending() {
        List<Pending> all = upToDate.pending().stream()
                .filter(each -> each.namespaces().contains(namespace))
                .sorted(Comparator.comparingLong(Pending::revision))
                .toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(oneOf(all));
    }

    String rolloutId(long startRevision) {
        return noted(RolloutRecord.id(upToDate.token().epochCounter(), startRevision));
    }

    <T> List<T> shuffled(List<T> items) {
        List<T> shuffled = new ArrayList<>(items);
        Collections.shuffle(shuffled, random);
        return noted(shuffled);
    }

    /** The namespace before the burst. */
    Content before() {
        return model.newest(space);
    }

    private String newText(String prefix) {
        return prefix + random.nextInt(100_000_000);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private <T> T noted(T argument) {
        drawn.add(argument);
        return argument;
    }

    @Override
    public String toString() {
        return namespace + " " + drawn;
    }
}
