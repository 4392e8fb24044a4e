package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.RolloutControl;
import dev.confab.internal.text.Escapes;
import dev.confab.model.Outcome;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.RolloutStatus;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that steer an open rollout. */
abstract class RolloutControlCommand extends WriteCommand {

    private final Function<RolloutControl, CompletableFuture<Outcome>> action;

    @Parameters(paramLabel = "ID", description = "As rollout lists it.")
    private String id = "";

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Mixin
    private WaitOption wait = new WaitOption();

    RolloutControlCommand(Function<RolloutControl, CompletableFuture<Outcome>> action) {
        this.action = action;
    }

    @Override
    final Report run(Confab confab, Author author) {
        RolloutControl rollout = writeOptions.rollout(author, id);
        int step = wait.isGiven() ? requestedStep(rollout.status().step()) : 0;
        Outcome outcome = await(action.apply(rollout));
        RolloutStatus status = rollout.status();
        Report written = step > 0 && status.phase() != RolloutPhase.PROMOTED
                ? wait.reportStep(program(), Report.of(confab, status.namespaces(), outcome), rollout, step)
                : wait.report(confab, program(), Written.in(status.namespaces(), outcome));
        String text = written.text() + Escapes.line(rollout.status().toString()) + "\n";
        return new Report(written.exitCode(), text, written.complaint(), written.json());
    }

    /** The step for which this command asks, or 0 if it gives the candidates to nobody. */
    int requestedStep(int present) {
        return 0;
    }

    @Command(name = "pause", description = "Holds a rollout at its step.")
    static final class Pause extends RolloutControlCommand {
        Pause() {
            super(RolloutControl::pause);
        }
    }

    @Command(name = "resume", description = "Lets a paused rollout go on by itself.")
    static final class Resume extends RolloutControlCommand {
        Resume() {
            super(RolloutControl::resume);
        }

        @Override
        int requestedStep(int present) {
            return Math.max(1, present);
        }
    }

    @Command(name = "advance", description = "Takes the next step now; after the last one it promotes.")
    static final class Advance extends RolloutControlCommand {
        Advance() {
            super(RolloutControl::advance);
        }

        @Override
        int requestedStep(int present) {
            return present + 1;
        }
    }

    @Command(name = "promote", description = "Makes the candidates the stable values of everybody.")
    static final class Promote extends RolloutControlCommand {
        Promote() {
            super(RolloutControl::promote);
        }
    }

    @Command(name = "abort", description = "Takes the candidates back.")
    static final class Abort extends RolloutControlCommand {
        Abort() {
            super(RolloutControl::abort);
        }
    }
}
