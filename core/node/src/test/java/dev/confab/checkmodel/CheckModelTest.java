package dev.confab.checkmodel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.fixtures.SeededTest;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.State;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Finding;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestSealKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;

/**
 * With one writer, no unforced write breaks a list, a flag, a sealed value or a schedule; each refused one would have; and a dry run gives
 * the verdict of its write. A refusal changes nothing, so the write is then forced on the same node, which also gives later writes
 * something that was broken before.
 */
@Tag("slow")
final class CheckModelTest {

    private static final int EPISODES = 12;
    private static final int WRITES = 30;
    private static final TestSealKey KEY = TestSealKey.generate();

    @SeededTest(2)
    void shouldRefuseExactlyTheWritesThatBreakSomething(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int refusals = 0;
        for (int i = 0; i < EPISODES; i++) {
            ConfabOptions.Builder options = ConfabOptions.builder().unseal(RandomWrites.SEALED, KEY.key());
            try (Confab confab = Confab.start(options.build()).awaitReady(TestCluster.PATIENCE)) {
                Episode episode = new Episode(confab);
                try {
                    episode.run(new RandomWrites(confab, random.split()));
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError(
                            "seed " + seed + ": " + e.getMessage() + "\n" + String.join("\n", episode.log), e);
                }
                refusals += episode.refusals;
            }
        }
        assertThat(refusals).as("refusals with seed " + seed).isPositive();
    }

    /** The writes to one new node. */
    private static final class Episode {

        private final Confab confab;
        private final Author author;
        private final Oracle oracle = new Oracle(Keyring.EMPTY.with(RandomWrites.SEALED, KEY.key()));
        private final List<String> log = new ArrayList<>();
        private int refusals;

        Episode(Confab confab) {
            this.confab = confab;
            this.author = confab.as("ann");
        }

        void run(RandomWrites writes) {
            confab.sealing(RandomWrites.SEALED).to(KEY.publicKey()).join();
            oracle.onState(state(), 0);
            for (String name : RandomWrites.LAYERS) {
                confab.map(name).put(RandomWrites.marker(name), "0").join();
                oracle.onState(state(), 0);
            }
            for (int i = 0; i < WRITES; i++) {
                Write write = writes.next();
                check(write);
                oracle.onState(state(), write.target());
            }
        }

        private void check(Write write) {
            State before = state();
            log.add("at " + before.revision() + " " + write.text() + " " + write.edits());
            var dryRun = write.dryRun();
            Optional<String> predicted =
                    Optional.ofNullable(dryRun).map(run -> verdict(caught(() -> run.apply(author))));
            Optional<RuntimeException> failure = failureOf(write, author);
            failure.ifPresent(why -> log.add("    " + verdict(failure) + ": " + why.getMessage()));

            predicted.ifPresent(verdict -> assertThat(verdict).as("the dry run").isEqualTo(verdict(failure)));
            if (failure.isPresent()) {
                assertThat(state().revision())
                        .as("the revision after a failure")
                        .isEqualTo(before.revision());
            }
            if (failure.orElse(null) instanceof BreakingWriteException) {
                checkRefused(write, before);
            } else if (failure.isEmpty() && write.kind() != Write.Kind.NEVER_REFUSED) {
                assertThat(oracle.of(write, before, state()).certain())
                        .as("what an accepted write has broken")
                        .isEmpty();
            }
        }

        private void checkRefused(Write write, State before) {
            refusals++;
            assertThat(write.kind()).isNotEqualTo(Write.Kind.NEVER_REFUSED);
            assertThat(failureOf(write, author.force())).as("a forced write").isEmpty();
            assertThat(oracle.of(write, before, state()).any())
                    .as("what a refused write breaks")
                    .isNotEmpty();
        }

        private State state() {
            return NodeAccess.CONFAB.get().node(confab).replica().state();
        }
    }

    private static Optional<RuntimeException> failureOf(Write write, Author by) {
        return caught(() -> {
            var unused = write.call().apply(by).join();
            return Optional.empty();
        });
    }

    private static Optional<RuntimeException> caught(Supplier<Optional<RuntimeException>> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            return Optional.of(
                    e instanceof CompletionException && e.getCause() instanceof RuntimeException why ? why : e);
        }
    }

    private static String verdict(Optional<RuntimeException> failure) {
        return failure.map(why -> why instanceof BreakingWriteException refusal
                        ? "refused "
                                + refusal.findings().stream().map(Finding::code).toList()
                        : why.getClass().getSimpleName())
                .orElse("accepted");
    }
}
