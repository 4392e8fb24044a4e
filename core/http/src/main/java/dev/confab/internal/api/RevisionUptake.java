package dev.confab.internal.api;

import dev.confab.internal.api.message.HiddenView;
import dev.confab.internal.api.message.NodeMessages.AdoptionView;
import dev.confab.internal.api.message.NodeMessages.ClientAdoptionView;
import dev.confab.internal.api.message.UptakeView;
import dev.confab.internal.api.message.UptakeView.Note;
import dev.confab.internal.api.message.UptakeView.Row;
import dev.confab.internal.api.message.UptakeView.Tone;
import dev.confab.internal.api.message.UptakeView.Verdict;
import dev.confab.internal.state.rollout.RestartMark;
import dev.confab.internal.text.NameList;
import dev.confab.internal.usage.Application;
import dev.confab.rollout.PendingRestarts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides what became of a write in each application. */
final class RevisionUptake {

    private RevisionUptake() {}

    static Record of(Call call) {
        List<String> namespaces = call.query().all("namespace");
        AdoptionView adoption = AdoptionOperation.adoption(call);
        AdoptionView all = adoption.merged();
        RevisionReaders readers = new RevisionReaders(call, adoption, namespaces);
        List<String> applied = all.applied().stream()
                .filter(name -> readers.includes(name) && !readers.isSilentClient(name))
                .toList();
        List<String> unknown = new ArrayList<>();
        List<String> silent = new ArrayList<>(all.silent());
        all.vanished().orElse(List.of()).forEach(name -> (readers.hasRead(name) ? silent : unknown).add(name));
        List<Row> rows = faultRows(all, namespaces);
        rows.addAll(silentRows(all, silent, readers));
        rows.addAll(appliedRows(all, applied));
        call.reserveEntries(rows.size());
        List<Note> notes = notes(adoption, summary(adoption, applied, silent));
        if (!unknown.isEmpty()) {
            String who =
                    unknown.stream().allMatch(readers::maySee) ? NameList.of(unknown) : counted(unknown.size(), "node");
            notes.add(Tone.WARN.note(
                    "Warning: it is unknown whether " + who + ", which stopped answering, read these values."));
        }
        return new UptakeView(notes, rows);
    }

    /** The worst first. */
    private static List<Row> faultRows(AdoptionView all, List<String> namespaces) {
        List<HiddenView> hidden = all.hiddenKeys().orElse(List.of());
        List<Row> rows = new ArrayList<>();
        all.rejecting().forEach((name, reason) -> rows.add(Verdict.REJECTED.row(name, reason)));
        HiddenView.withoutHidden(all.restarts(), hidden)
                .filter(key -> namespaces.isEmpty() || namespaces.contains(key.namespace()))
                .sorted(Comparator.comparing(key -> RestartMark.kindOf(key.bean())))
                .forEach(key -> rows.add(row(key)));
        all.pending().forEach(name -> rows.add(Verdict.PENDING.row(name, "")));
        return rows;
    }

    private static List<Row> silentRows(AdoptionView all, List<String> silent, RevisionReaders readers) {
        List<Row> rows = new ArrayList<>();
        int unnamed = 0;
        for (String name : silent) {
            if (!Application.isClient(name) && !readers.maySee(name)) {
                unnamed++;
            } else {
                rows.add(Verdict.SILENT.row(name, "It may be running without the change."));
            }
        }
        all.applied().stream()
                .filter(readers::isSilentClient)
                .forEach(name -> rows.add(Verdict.SILENT.row(name, "It had applied the change before.")));
        if (unnamed > 0) {
            rows.add(Verdict.SILENT.row(
                    counted(unnamed, "other node"), "Of a namespace that is unknown, or that you may not read."));
        }
        return rows;
    }

    private static List<Row> appliedRows(AdoptionView all, List<String> applied) {
        Set<String> hiding = all.hiddenKeys().orElse(List.of()).stream()
                .flatMap(view -> view.nodes().stream())
                .collect(Collectors.toSet());
        return applied.stream()
                .map(name -> (hiding.contains(name) ? Verdict.APPLIED_BUT_HIDDEN : Verdict.APPLIED).row(name, ""))
                .toList();
    }

    private static Row row(PendingRestarts.Key key) {
        Verdict verdict = Verdict.of(key);
        String name = key.key() + " of " + key.namespace();
        String detail = verdict == Verdict.NEEDS_RESTART
                ? key.bean() + " takes " + name + " only at the start"
                : name + ": " + key.bean();
        return verdict.row(key.node(), key.key(), detail);
    }

    private static List<Note> notes(AdoptionView adoption, Note summary) {
        List<Note> notes = new ArrayList<>(List.of(summary));
        HiddenView.warnings(adoption.hiddenKeys().orElse(List.of()))
                .forEach(text -> notes.add(Tone.WARN.note(text + ".")));
        HiddenView.plaintextWarning(adoption.overSealed().orElse(List.of()))
                .ifPresent(text -> notes.add(Tone.WARN.note("Warning: " + text + ".")));
        adoption.uncheckedClients().forEach(text -> notes.add(Tone.WARN.note("Warning: " + text + ".")));
        return notes;
    }

    /** Takes the listed nodes and clients that have applied it, and the silent ones that count. */
    private static Note summary(AdoptionView adoption, List<String> applied, List<String> silent) {
        int appliedClients =
                (int) applied.stream().filter(Application::isClient).count();
        int appliedNodes = applied.size() - appliedClients;
        int clients = adoption.clients().map(ClientAdoptionView::count).orElse(0);
        int nodes = appliedNodes
                + adoption.rejecting().size()
                + adoption.pending().size()
                + (int) silent.stream()
                        .filter(name -> !Application.isClient(name))
                        .count();
        if (nodes + clients == 0) {
            return Tone.INFO.note("No running application is known to read these values.");
        }
        List<String> shares = new ArrayList<>();
        if (nodes > 0) {
            shares.add(appliedNodes + " of " + counted(nodes, "node"));
        }
        if (clients > 0) {
            shares.add(appliedClients + " of " + counted(clients, "client"));
        }
        String consequence = adoption.merged().rejecting().isEmpty()
                ? ""
                : " An application that rejects a value keeps its last good one, and may fail at its next start.";
        Tone tone = applied.size() == nodes + clients ? Tone.GOOD : Tone.WARN;
        return tone.note("Applied by " + String.join(" and ", shares) + "." + consequence);
    }

    private static String counted(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
