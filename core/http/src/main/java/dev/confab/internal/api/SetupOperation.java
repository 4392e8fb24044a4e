package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.internal.api.message.AccessMessages.TokenFileList;
import dev.confab.internal.api.message.NodeMessages.SetupView;
import dev.confab.internal.diagnosis.SetupSurvey;
import dev.confab.internal.diagnosis.SetupSurvey.Weakness;
import dev.confab.internal.state.seal.Prefixes;
import dev.confab.internal.usage.Answers;
import dev.confab.internal.usage.Application;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Asks all nodes and clients for the weaknesses of their setup. Those would help an intruder, so it needs {@code READ} on everything. */
final class SetupOperation {

    private SetupOperation() {}

    static Record setup(Call call) {
        call.requireReadable(Grant.EVERYTHING);
        SetupSurvey.Result setup = call.node().surveys().setup().join();
        List<String> answered = setup.answers().names(any -> true);
        call.reserveEntries(answered.size());
        return new SetupView(
                setup.hasTls(),
                answered.stream().filter(name -> !Application.isClient(name)).toList(),
                List.of(),
                setup.answers().missing(Answers.Gap.SILENT),
                setup.having(Weakness.OWN_AUTHORITY),
                setup.having(Weakness.SEVERAL_AUTHORITIES),
                setup.having(Weakness.NO_VOTER_NAMES),
                setup.having(Weakness.NO_BACKUPS),
                setup.having(Weakness.BACKUPS_FAIL),
                setup.having(Weakness.RUNS_EXPRESSIONS),
                setup.having(Weakness.OLD_SHARED_CERTIFICATE),
                setup.having(Weakness.PROCESS_DURABILITY));
    }

    /** A voter that is down and a vanished node count as silent: their tokens work when they return. */
    static Record tokenFiles(Call call) {
        call.requireReadable(Grant.EVERYTHING);
        List<String> prefixes =
                call.query().all("in").stream().map(Prefixes::require).toList();
        var replies = call.node().surveys().tokenFiles(prefixes).join();
        List<String> files = new ArrayList<>();
        replies.byName().forEach((node, own) -> own.forEach(file -> files.add(file + " on node " + node)));
        call.reserveEntries(files.size());
        Set<String> silent = new TreeSet<>(replies.silentNames());
        silent.addAll(call.node().cluster().vanished());
        call.node().cluster().voters().forEach(voter -> silent.add(voter.name()));
        silent.removeAll(replies.byName().keySet());
        return new TokenFileList(files, List.copyOf(silent));
    }
}
