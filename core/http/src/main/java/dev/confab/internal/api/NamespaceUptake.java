package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.internal.api.message.HiddenView;
import dev.confab.internal.api.message.NamespaceStatusView;
import dev.confab.internal.api.message.NamespaceStatusView.KeyFinding;
import dev.confab.internal.api.message.NodeMessages;
import dev.confab.internal.api.message.NodeMessages.HiddenKeysView;
import dev.confab.internal.api.message.UptakeView;
import dev.confab.internal.api.message.UptakeView.Note;
import dev.confab.internal.api.message.UptakeView.Tone;
import dev.confab.internal.api.message.UptakeView.Verdict;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.state.BrokenList;
import dev.confab.internal.state.BrokenListSearch;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.rollout.RestartMark;
import dev.confab.internal.state.rollout.RestartMark.Kind;
import dev.confab.internal.text.NameList;
import dev.confab.internal.usage.Answers;
import dev.confab.internal.usage.Application;
import dev.confab.internal.usage.HidingSurvey;
import dev.confab.internal.usage.KnownClient;
import dev.confab.internal.usage.RejectedRevision;
import dev.confab.internal.usage.Rejections;
import dev.confab.internal.usage.RestartSurvey;
import dev.confab.model.VersionedValue;
import dev.confab.rollout.PendingRestarts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Decides which applications of a namespace reject or hide a value, or wait for a restart. {@link NamespaceReaders} says which of them the
 * caller may see. Confined to the request's thread.
 */
final class NamespaceUptake {

    /** Findings grow with keys times applications. */
    private static final int FINDINGS_MAX = 1_000;

    private static final int BROKEN_LISTS_MAX = 20;

    /** A rejection, with the namespaces that it may be about. */
    private record Rejected(String application, RejectedRevision revision, List<String> namespaces) {}

    private final Call call;
    private final boolean readsAll;
    private final LayeredValues values;
    private final Answers<Rejections> rejections;
    private final NamespaceReaders readers;
    private final Set<KeyFinding> findings = new LinkedHashSet<>();
    private final Set<String> unchecked = new TreeSet<>();
    private final Set<String> rejectingOthers = new TreeSet<>();
    private final Map<List<Object>, List<String>> storingByKey = new HashMap<>();

    private NamespaceUptake(Call call) {
        this.call = call;
        this.readsAll = call.mayRead(Grant.EVERYTHING);
        List<String> layers = LayerReads.layers(call).namespaces().stream()
                .filter(call::mayRead)
                .toList();
        this.values = LayerReads.merged(call, new Layers(List.of(), layers), 2);
        this.rejections = call.node().surveys().rejections().join();
        this.readers = new NamespaceReaders(call, layers, rejections);
    }

    static Record of(Call call) {
        NamespaceUptake uptake = new NamespaceUptake(call);
        List<Note> notes = uptake.ask();
        return new UptakeView(
                notes, uptake.findings.stream().map(KeyFinding::row).toList());
    }

    /** The same for scripts, and with the instances. */
    static Record status(Call call) {
        NamespaceUptake uptake = new NamespaceUptake(call);
        List<Note> notes = uptake.ask();
        StatusOperation.awaitPeerHeads(call);
        List<String> layers = uptake.values.namespaces();
        long revision = layers.stream()
                .mapToLong(layer -> Reads.revision(call.state(), layer))
                .max()
                .orElse(0);
        return new NamespaceStatusView(
                layers.get(0), revision, layers, uptake.readers.instances(), List.copyOf(uptake.findings), notes);
    }

    /** Collects the findings, the worst first, and returns the notes. */
    private List<Note> ask() {
        var asked = call.node().surveys().restarts(readers::includes);
        List<HiddenView> hidden = new ArrayList<>();
        List<HiddenView> overSealed = new ArrayList<>();
        for (var answer : call.askAll(values.namespaces(), this::askWhatIsHidden)) {
            HiddenKeysView view = HiddenKeyViews.of(call, answer);
            hidden.addAll(view.hiddenKeys());
            view.overSealed().ifPresent(overSealed::addAll);
            unchecked.addAll(answer.unchecked());
        }
        PendingRestarts all = RestartSurvey.listed(asked.join());
        List<PendingRestarts.Key> restarts = HiddenView.withoutHidden(all.keys(), hidden)
                .filter(key -> readers.layersOf(key.node()).contains(key.namespace()))
                .toList();
        List<Rejected> rejected = rejected();
        ApplicationTexts texts = texts(rejected, restarts);
        rejected.forEach(one -> addRejection(one, texts));
        addRestarts(restarts, texts, Kind.CERTAIN);
        addRestarts(restarts, texts, Kind.WITHOUT_EFFECT);
        overSealed.forEach(view -> addKeys(view, Verdict.OVER_SEALED, "in place of the sealed value of "));
        hidden.forEach(view -> addKeys(view, Verdict.HIDDEN, "by "));
        addRestarts(restarts, texts, Kind.POSSIBLE);
        unchecked.addAll(all.silent());
        unchecked.addAll(rejections.missing());
        unchecked.addAll(call.confab().vanishedNodes());
        List<String> own = List.of(values.namespaces().get(0));
        unchecked.addAll(ClientOperations.omittingRestarts(rejections.clients(), own));
        return notes(ClientOperations.refused(call, rejections.clients(), own).stream()
                .filter(call::mayRead)
                .toList());
    }

    /** One question for each layer, since the keys of a question are limited. */
    private CompletableFuture<HidingSurvey.Result> askWhatIsHidden(String layer) {
        Set<String> keys = values.state().namespace(layer).keys();
        return call.node().surveys().hiddenKeys(keys.isEmpty() ? Map.of() : Map.of(layer, keys), readers::includes);
    }

    /** A rejection names no namespace. So if its node runs other applications too, its key and revision must fit a layer. */
    private List<Rejected> rejected() {
        List<Rejected> all = new ArrayList<>();
        rejections.forEach((application, answer) -> {
            String name = application.name();
            Set<String> layers = readers.layersOf(name);
            Set<String> reasons = new HashSet<>(); // a client repeats one for each revision that it holds back
            for (RejectedRevision one : layers.isEmpty() ? List.<RejectedRevision>of() : answer.first()) {
                List<String> storing = storing(one, layers);
                if (storing.isEmpty() && (!readers.includes(name) || readers.isShared(name))) {
                    if (readsAll) {
                        rejectingOthers.add(name);
                    }
                } else if (all.size() < FINDINGS_MAX && reasons.add(one.reason())) {
                    all.add(new Rejected(
                            name, one, application.client().isEmpty() && !storing.isEmpty() ? storing(one) : storing));
                }
            }
            if (!answer.isComplete() && readers.includes(name)) {
                unchecked.add(name);
            }
        });
        return all;
    }

    /** One commit may have written the key for another tenant too. */
    private List<String> storing(RejectedRevision rejected) {
        return readsAll
                ? List.of(Grant.EVERYTHING)
                : storingByKey.computeIfAbsent(
                        List.of(rejected.key(), rejected.revision()),
                        absent -> storing(rejected, call.state().namespaceNames()));
    }

    /** Those of the namespaces in which that revision has written or removed the key. */
    private List<String> storing(RejectedRevision rejected, Collection<String> namespaces) {
        return namespaces.stream()
                .filter(name -> lastChange(call.state().namespace(name), rejected.key()) == rejected.revision())
                .toList();
    }

    private static long lastChange(Namespace namespace, String key) {
        VersionedValue value = namespace.lookup(key);
        if (value != null) {
            return value.revision();
        }
        var removal = namespace.tombstones().get(key);
        return removal == null ? -1 : removal.revision();
    }

    private ApplicationTexts texts(List<Rejected> rejected, List<PendingRestarts.Key> restarts) {
        Set<String> applications = new HashSet<>();
        Set<String> namespaces = new HashSet<>();
        for (Rejected one : rejected) {
            applications.add(one.application());
            namespaces.addAll(one.namespaces());
        }
        for (PendingRestarts.Key key : restarts) {
            applications.add(key.node());
            namespaces.add(key.namespace());
        }
        return ApplicationTexts.of(call, applications, namespaces, rejections.clients()::all);
    }

    /** A key that no readable layer has is withheld with the text. */
    private void addRejection(Rejected one, ApplicationTexts texts) {
        boolean isStored = !one.namespaces().isEmpty();
        boolean isVisible =
                texts.areVisible(one.application(), isStored ? one.namespaces() : List.of(Grant.EVERYTHING));
        add(new KeyFinding(
                one.application(),
                isVisible || isStored ? one.revision().key() : "",
                Verdict.REJECTED,
                isVisible ? one.revision().reason() : ApplicationTexts.WITHHELD));
    }

    private void addRestarts(List<PendingRestarts.Key> restarts, ApplicationTexts texts, Kind kind) {
        restarts.stream()
                .filter(key -> RestartMark.kindOf(key.bean()) == kind)
                .map(texts::shown)
                .forEach(key -> add(new KeyFinding(key.node(), key.key(), Verdict.of(key), key.bean())));
    }

    /** Leaves out the keys that a higher one of these layers overrides anyway. */
    private void addKeys(HiddenView view, Verdict verdict, String words) {
        List<String> names = view.nodes().stream()
                .filter(name -> readers.layersOf(name).contains(view.namespace()))
                .toList();
        view.keys().forEach((key, source) -> {
            String counting = values.counting(key);
            if (findings.size() < FINDINGS_MAX
                    && counting != null
                    && values.layerNameOf(counting).equals(view.namespace())) {
                String detail = words + HiddenView.hider(view.cause(), source);
                names.stream()
                        .filter(name -> !source.isEmpty() || !readers.isShared(name))
                        .forEach(name -> add(new KeyFinding(name, key, verdict, detail)));
            }
        });
    }

    private void add(KeyFinding finding) {
        if (findings.size() < FINDINGS_MAX) {
            findings.add(finding);
        }
    }

    /** Returns warnings instead of findings, so that {@code --check} passes: a map with numbers as keys can look like a broken list. Each ends with a command. */
    private List<Note> brokenLists() {
        List<BrokenList> all = values.namespaces().stream()
                .flatMap(layer -> BrokenListSearch.inNamespace(call.state(), layer, call::mayRead).stream())
                .toList();
        List<Note> notes = new ArrayList<>();
        all.stream().limit(BROKEN_LISTS_MAX).forEach(list -> notes.add(Tone.WARN.note("Warning: " + list)));
        if (all.size() > BROKEN_LISTS_MAX) {
            notes.add(Tone.INFO.note(
                    "Only the first " + BROKEN_LISTS_MAX + " of " + all.size() + " broken lists are named."));
        }
        return notes;
    }

    private List<Note> notes(List<String> refused) {
        List<Note> notes = new ArrayList<>();
        if (!rejectingOthers.isEmpty()) {
            notes.add(Tone.INFO.note("Missing keys or other values are rejected by " + NameList.of(rejectingOthers)
                    + ". The log there names them."));
        }
        List<String> silent = readers.silent();
        silent.forEach(unchecked::remove);
        unchecked.removeAll(readers.reportedNodes());
        List<String> named = unchecked.stream()
                .filter(name -> readers.includes(name) || (readsAll && !Application.isClient(name)))
                .toList();
        if (!named.isEmpty()) {
            notes.add(Tone.WARN.note(NameList.of(named) + " gave no answer, or only a part."));
        }
        if (!readers.isComplete()
                || unchecked.stream().anyMatch(name -> !Application.isClient(name) && !named.contains(name))) {
            notes.add(
                    Tone.INFO.note("Instances may be missing, since not every node has named its layers and clients."));
        }
        if (!refused.isEmpty()) {
            notes.add(Tone.WARN.note("Warning: " + NodeMessages.refusalWarning(refused) + "."));
        }
        List<KnownClient> clients = rejections.clients().all().stream()
                .filter(client -> readers.includes(client.name() + KnownClient.SUFFIX))
                .toList();
        ClientTokenViews.expiryWarnings(call, clients)
                .forEach(end -> notes.add(Tone.WARN.note("Warning: " + end + ".")));
        notes.addAll(brokenLists());
        if (findings.isEmpty()) {
            Tone tone = notes.isEmpty() && silent.isEmpty() ? Tone.GOOD : Tone.INFO;
            notes.add(
                    0,
                    tone.note(
                            "No application reports that it rejects or hides one of these values, or waits for a restart."));
        } else if (findings.size() == FINDINGS_MAX) {
            notes.add(0, Tone.INFO.note("Only the first " + FINDINGS_MAX + " findings are listed."));
        }
        if (!silent.isEmpty()) {
            notes.add(
                    0,
                    Tone.WARN.note("No answer from " + NameList.of(silent)
                            + ", which may be down, or cut off with old values."));
        }
        return notes;
    }
}
