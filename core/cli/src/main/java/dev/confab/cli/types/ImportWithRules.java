package dev.confab.cli.types;

import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.client.ClusterClient.Outgoing;
import dev.confab.cli.rollout.RolloutNotices;
import dev.confab.internal.api.message.NodeMessages.HeadView;
import dev.confab.internal.api.message.PlanMessages.StepsBody;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.api.message.WriteMessages.NamespacePatch;
import dev.confab.internal.api.message.WriteMessages.PatchBody;
import dev.confab.internal.emergency.FileGuard;
import dev.confab.internal.emergency.OpenSteps;
import dev.confab.internal.emergency.StepGuard;
import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import dev.confab.internal.format.TypedValue;
import dev.confab.internal.state.GuardedFile;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.write.ClientSealing;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The write of {@code import --keep-types} and {@code --keep-comments}: values and rules as one commit. The API's import takes no rules, so this is a patch, which
 * must name the keys to remove and respect emergency steps and temporary values itself. It is valid only while the namespace and its schema stay as they were read. Used once.
 */
public final class ImportWithRules {

    /** What of a file is stored as rules. */
    public enum Kept {
        TYPES,
        COMMENTS
    }

    private final ClusterClient cluster;
    private final String namespace;
    private final Map<String, String> values;
    private final List<TypedValue> types;
    private final Set<Kept> kept;
    private final boolean isReplacing;
    private final HeadView head;
    private final Map<String, String> stored;
    private final GuardedFile guarded;
    private final Set<String> replacedKeys;
    private final LayerSchemas before;
    private final LayerSchemas typed;
    private final Optional<CommentRules> comments;
    private final LayerSchemas after;

    /** Reads the namespace and its schemas, and chooses the rules. Types go first: losing one changes what a program reads. */
    public ImportWithRules(
            ClusterClient cluster,
            String namespace,
            ImportedFile file,
            Set<Kept> kept,
            boolean isReplacing,
            Force force) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.kept = kept;
        this.isReplacing = isReplacing;
        this.head = cluster.head(); // first, so that the condition covers all that is read
        this.stored = cluster.valuesInOrder(namespace);
        this.guarded = guard(file.values(), force);
        this.values = guarded.values();
        this.types = file.types().stream()
                .filter(value -> !guarded.left().contains(value.key()))
                .toList();
        this.replacedKeys = isReplacing ? stored.keySet() : KeyGroups.replaced(values.keySet(), stored.keySet());
        this.before = LayerSchemas.read(cluster, namespace);
        this.typed = kept.contains(Kept.TYPES) ? TypeRules.choose(before, types, keysAfter()) : before;
        this.comments = kept.contains(Kept.COMMENTS)
                ? Optional.of(new CommentRules(typed, file, this::changesStoredValue))
                : Optional.empty();
        this.after = comments.map(CommentRules::schemas).orElse(typed);
    }

    /** The open steps of that namespace. */
    public static OpenSteps openSteps(ClusterClient cluster, String namespace) {
        return cluster.openSteps(new StepsBody(List.of(namespace), Optional.empty()))
                .namespaces()
                .getOrDefault(namespace, OpenSteps.NONE);
    }

    /** What the expiries of that namespace restore, by key. */
    public static Map<String, Optional<String>> beneath(ClusterClient cluster, String namespace) {
        return cluster.temporaryValues()
                .filter(value -> value.namespaces().contains(namespace))
                .collect(Collectors.toMap(value -> value.key().orElseThrow(), PendingView::restores));
    }

    private GuardedFile guard(Map<String, String> file, Force force) {
        OpenSteps open = openSteps(cluster, namespace);
        Map<String, Optional<String>> beneath = beneath(cluster, namespace);
        if (open.isEmpty() && beneath.isEmpty()) {
            return GuardedFile.asItIs(file);
        }
        StepGuard.Write write = new StepGuard.Write(
                namespace, stored, file, isReplacing, cluster.sealing(namespace).encryption());
        return new FileGuard(write, beneath).guard(open, force.covers(Code.EMERGENCY_STEP));
    }

    private boolean changesStoredValue(String key) {
        String old = guarded.left().contains(key) ? null : stored.get(key);
        return old != null && (values.containsKey(key) ? !old.equals(values.get(key)) : replacedKeys.contains(key));
    }

    private Set<String> keysAfter() {
        Set<String> keys = new HashSet<>(stored.keySet());
        keys.removeIf(key -> replacedKeys.contains(key) && !guarded.left().contains(key));
        keys.addAll(values.keySet());
        return keys;
    }

    /** Names the keys that are left alone, and those whose types no rule keeps. */
    public List<String> warnings() {
        Optional<String> ofTypes =
                kept.contains(Kept.TYPES) ? TypeWarning.ofKeptTypes(types, after) : TypeWarning.of(types, after);
        return Stream.concat(guarded.warnings().stream().map(Finding::message), ofTypes.stream())
                .toList();
    }

    /** Empty unless comments are kept. */
    public Optional<CommentRules> comments() {
        return comments;
    }

    /** Returns the texts to send, and a refusal that the node would not make. Plaintext that it cannot see is checked against the new rules. */
    public Outgoing outgoing() {
        Outgoing outgoing = checkedValues();
        return guarded.refusals().isEmpty()
                ? outgoing
                : new Outgoing(
                        outgoing.values(), Optional.of(Problem.of(new BreakingWriteException(guarded.refusals()))));
    }

    private Outgoing checkedValues() {
        Outgoing outgoing = cluster.sealIfNeeded(namespace, values, isReplacing);
        if (!after.isSealed() || cluster.member().isPresent()) {
            return new Outgoing(outgoing.values(), outgoing.refusal().or(() -> abortByDescription(outgoing.values())));
        }
        ClientSealing sealing = new ClientSealing(
                namespace,
                stored,
                after.ownTexts(),
                cluster.program().keyFiles().keys().values());
        return new Outgoing(
                outgoing.values(),
                sealing.refusal(values, isReplacing)
                        .map(Problem::of)
                        .or(() -> outgoing.refusal().filter(refusal -> refusal.type() == Problem.Type.BREAKING_WRITE)));
    }

    /** Any change of a rule with a regular expression or a JSON Schema aborts a rollout of its key, which nobody expects of a comment. */
    private Optional<Problem> abortByDescription(Map<String, String> texts) {
        if (after.ownTexts().equals(typed.ownTexts())) {
            return Optional.empty();
        }
        List<String> ids = new ArrayList<>(abortedBy(request(texts, after)));
        if (!ids.isEmpty()) {
            ids.removeAll(abortedBy(request(texts, typed)));
        }
        return ids.stream()
                .findFirst()
                .map(id -> new Problem(
                        Problem.Type.REFUSED,
                        "a changed description would abort rollout " + id
                                + "; try again when that has ended, or leave out --keep-comments"));
    }

    private List<String> abortedBy(ApiRequest write) {
        return RolloutNotices.ofDryRun(cluster.dryRun(write)).abortedIds();
    }

    public ApiRequest request(Map<String, String> texts) {
        return request(texts, after);
    }

    private ApiRequest request(Map<String, String> texts, LayerSchemas schemas) {
        Map<String, @Nullable String> changes = guarded.replacing(replacedKeys);
        changes.replaceAll((key, value) -> value == null ? null : texts.get(key));
        Optional<List<String>> order = Optional.of(List.copyOf(values.keySet())).filter(keys -> !keys.isEmpty());
        Optional<List<String>> ends = Optional.of(guarded.ends()).filter(marks -> !marks.isEmpty());
        NamespacePatch patch = new NamespacePatch(Optional.of(changes), Optional.of(ruleChanges(schemas)), order, ends);
        return ApiRequest.of("PATCH", "namespaces")
                .withBody(new PatchBody(Map.of(namespace, patch)))
                .ifUnchangedSince(head.position());
    }

    /** Only those that differ: without any, the write needs no {@code SCHEMA} permission. */
    private Map<String, @Nullable String> ruleChanges(LayerSchemas schemas) {
        Map<String, @Nullable String> changes = new TreeMap<>(schemas.ownTexts());
        before.ownTexts().forEach((target, text) -> {
            if (!changes.remove(target, text)) {
                changes.putIfAbsent(target, null);
            }
        });
        return changes;
    }
}
