package dev.confab.internal.state;

import static dev.confab.internal.state.Client.NOON;
import static dev.confab.internal.state.Client.SHOP;
import static dev.confab.internal.state.Client.importOf;
import static dev.confab.internal.state.Client.rollout;
import static dev.confab.internal.state.Client.update;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.state.codec.StateCodec;
import dev.confab.internal.state.codec.StateMachineBytes;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.internal.state.seal.Seal;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.internal.state.seal.Seals;
import dev.confab.model.Condition;
import dev.confab.model.ImportMode;
import dev.confab.model.Limit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Voters store no new value under a sealed prefix unless it is sealed to the present key, and no answer of theirs has a value from there. */
final class SealedPrefixTest {

    private static final String ACME = "prod/acme";
    private static final String RECORD = SystemNamespaces.sealRecord(ACME);
    private static final String RULES = SystemNamespaces.schema(SHOP);
    private static final Instant LATER = NOON.plus(Duration.ofDays(1));
    private static final Duration HOUR = Duration.ofHours(1);

    private Client client = Client.foundedWithRules(Rules.SEALING);

    @Test
    void shouldRefusePlaintextAndOtherKeysInEveryKindOfWrite() {
        seal(ACME, 1);

        assertThat(writes(SHOP, "hunter2"))
                .allSatisfy(write -> assertThat(refusal(write))
                        .contains(SHOP + " url", "voters' logs, so change that secret", "which encrypts it")
                        .doesNotContain("hunter2"));
        assertThat(writes(SHOP, sealed(2, 7)))
                .allSatisfy(write -> assertThat(refusal(write)).contains(id(1), id(2)));
        assertThat(writes(SHOP, sealed(1, 7)))
                .allSatisfy(write -> assertThat(refusal(write)).isEmpty());
        assertThat(writes(ACME + "2", "hunter2"))
                .allSatisfy(write -> assertThat(refusal(write)).isEmpty());
    }

    @Test
    void shouldAcceptAPresentValueThatIsLeftAsItIs() {
        client.put("old", "plain");
        seal(ACME, 1);

        assertThat(refusal(importOf(ImportMode.REPLACE, Map.of("old", "plain", "new", sealed(1, 1)))))
                .isEmpty();
        assertThat(refusal(new Command.Update(List.of(), List.of(put("old", "plain")), true)))
                .isEmpty();
        assertThat(refusal(update(put("old", "plain")))).contains("plaintext");
        assertThat(refusal(schedule(put("old", "plain")))).contains("plaintext");
    }

    @Test
    void shouldAskForAnotherTryAfterARotationButNeverHidePlaintext() {
        seal(ACME, 1);
        List<Condition> looks = List.of(new Condition.Unchanged(RECORD, state().revision()));
        seal(ACME, 2);

        assertThat(client.send(new Command.Checked(update(put("a", sealed(1, 1))), looks, false))
                        .decision())
                .isInstanceOf(Decision.Unchecked.class);
        assertThat(refusal(new Command.Checked(Client.updateIf("a", 5, put("a", "x")), looks, false)))
                .contains("change that secret");
    }

    @Test
    void shouldCarryOutWhatIsPendingAfterARotation() {
        client.put("temporary", "plain");
        seal(ACME, 1);
        client.send(update(new Operation.Put(SHOP, "temporary", sealed(1, 1), HOUR)));
        client.send(schedule(put("scheduled", sealed(1, 2))));
        client.send(rollout(put("candidate", sealed(1, 3))));

        assertThat(seal(ACME, 2)).isEmpty();
        promote();
        client.sendAt(LATER, new Command.Tick());
        client.sendAt(LATER, new Command.Tick());

        assertThat(client.shop().toMap())
                .isEqualTo(Map.of("temporary", "plain", "scheduled", sealed(1, 2), "candidate", sealed(1, 3)));
    }

    @Test
    void shouldNotSealWhileSomethingIsPendingOrRolledOut() {
        String deep = "a/".repeat(20) + "a";
        client.send(schedule(new Operation.Put("one/app", "key", "plain")));
        client.send(update(new Operation.Put(deep + "/app", "key", "plain", HOUR)));
        client.send(rollout(put("key", "plain")));

        assertThat(seal("one")).contains("wait for them or cancel them");
        assertThat(seal(deep)).contains("wait for them or cancel them");
        assertThat(seal(ACME)).contains("promote or abort it");
        assertThat(seal("one/ap")).isEmpty();
    }

    @Test
    void shouldNotNestPrefixes() {
        seal(ACME, 1);

        assertThat(seal("prod")).contains("above prod/acme");
        assertThat(seal(SHOP)).contains("below prod/acme");
        assertThat(refusal(update(record("a", key(1)), record("a/b", key(1))))).contains("a write of its own");
        assertThat(seal(ACME + "-2")).isEmpty();
    }

    @Test
    void shouldChangeARecordOnlyByOneWellFormedPut() {
        seal(ACME, 1);
        Seals before = state().seals();

        assertThat(List.of(
                        update(new Operation.Remove(RECORD, "public-key")),
                        update(new Operation.Put(RECORD, "other", key(2))),
                        update(record(ACME, "not Base64")),
                        update(record(ACME, key(2).replace("=", ""))),
                        update(record(ACME, "AAAA")),
                        update(record("", key(2))),
                        update(record("a//b", key(2))),
                        update(record("*", key(2))),
                        update(record(".confab", key(2))),
                        update(record("new", key(2)), new Operation.Put("new", "key", "plain")),
                        schedule(record(ACME, key(2))),
                        Command.Assign.of(RECORD, ImportMode.REPLACE, Map.of()),
                        Command.Assign.of(RECORD, ImportMode.MERGE, Map.of("public-key", key(2)))))
                .allSatisfy(command -> assertThat(refusal(command)).contains("never unsealed"));
        assertThat(state().seals()).isEqualTo(before);
    }

    @Test
    void shouldSealAPrefixAsLongAsANamespaceMayBe() {
        String longest = "p".repeat((int) Limit.NAMESPACE_NAME_BYTES.byDefault());

        assertThat(seal(longest)).isEmpty();
        assertThat(refusal(update(new Operation.Put(longest, "key", "plain")))).contains("change that secret");
        assertThat(client.send(Seals.seal(longest + "p", raw(1))).decision()).isInstanceOf(Decision.Refused.class);
    }

    @Test
    void shouldDecideAsBeforeUnderOlderRulesAndRemovePlantedSealsAtTheUpgrade() {
        client = Client.foundedWithRules(Rules.SEALING - 1);
        assertThat(List.of(
                        update(record(ACME, key(1)), record("bad", "?")),
                        schedule(record("later", key(1))),
                        update(put("key", "plain"))))
                .allSatisfy(command -> assertThat(refusal(command)).isEmpty());
        assertThat(state().withoutHistory().seals().all()).isEmpty();

        client.send(new Command.UpgradeRules(Rules.SEALING));

        assertThat(state().seals().all()).isEmpty();
        assertThat(ScheduleIndex.pending(state())).isEmpty();
    }

    @Test
    void shouldSkipAMalformedRecord() {
        client = Client.foundedWithRules(Rules.SEALING - 1);
        client.send(update(record(ACME, key(1)), record("bad", "?"), record("short", "AAAA")));
        State planted = state();

        State unchecked =
                new State(planted.head(), NOON, ClusterSettings.UNFOUNDED, planted.namespaces(), planted.bytes());

        assertThat(unchecked.seals().all()).extracting(Seal::prefix).containsExactly(ACME);
    }

    @Test
    void shouldKeepSealsThroughASnapshotAndARecovery() {
        seal(ACME, 1);
        State kept = StateCodec.decode(StateCodec.encode(state()));
        client = new Client(StateMachineBytes.decode(StateMachineBytes.encode(client.machine)), 8);
        assertThat(refusal(update(put("key", "plain")))).contains("plaintext");

        client = new Client(new StateMachine(), 9);
        client.send(new Command.Recover(kept, new Epoch(2, 1)));

        assertThat(state().seals().covers(SHOP)).isTrue();
    }

    @Test
    void shouldCheckOnlyThatRequiredKeysAreThere() {
        client.send(update(put("min", "9"), put("max", "1"), put("port", "old secret")));
        seal(ACME, 1);

        assertThat(refusal(update(rule("port", "type=integer required"), rule("rule:pool", "min <= max"))))
                .isEmpty();
        assertThat(refusal(update(put("PORT", sealed(1, 1)), put("port", sealed(1, 2)), put("min", sealed(1, 3)))))
                .isEmpty();
        assertThat(refusal(importOf(ImportMode.REPLACE, Map.of()))).contains("port must be there");
        assertThat(refusal(update(rule("user", "required")))).contains("user must be there");

        client.send(schedule(put("port", sealed(1, 4))));
        client.sendAt(LATER, new Command.Tick());
        assertThat(client.shop().value("port")).isEqualTo(sealed(1, 4));
    }

    @Test
    void shouldAbortARolloutOnlyForANewRuleAboutACandidate() {
        seal(ACME, 1);
        client.send(update(rule("port", "type=integer")));
        client.send(rollout(put("port", sealed(1, 1))));

        client.send(update(put("other", sealed(1, 2)), rule("other", "type=integer")));
        assertThat(Rollouts.open(state())).hasSize(1);

        client.send(update(rule("port", "type=integer max=10")));
        assertThat(Rollouts.ended(state()).get(0).progress().note()).contains("changed a rule for a sealed candidate");
    }

    @Test
    void shouldNeverStoreOrQuoteARefusedValueWhateverComes() {
        List<String> places = List.of("prod", ACME, SHOP, ACME + "2");
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            client = Client.foundedWithRules(Rules.SEALING);
            List<String> forbidden = new ArrayList<>();
            for (int step = 0; step < 40; step++) {
                String namespace = places.get(random.nextInt(places.size()));
                int key = random.nextInt(3);
                String value = key == 0 ? "secret-" + step + "." : sealed(key, step);
                Seal seal = state().seals().of(namespace);
                switch (random.nextInt(6)) {
                    case 0 -> seal(namespace, 1 + random.nextInt(2));
                    case 1 -> client.sendAt(state().time().plus(Duration.ofDays(2)), new Command.Tick());
                    case 2 -> promote();
                    default -> {
                        String answer = refusal(writes(namespace, value).get(random.nextInt(5)));
                        boolean isForbidden =
                                seal != null && (key == 0 || !seal.keyId().equals(id(key)));
                        assertThat(answer.contains("must be encrypted"))
                                .as("seed " + seed)
                                .isEqualTo(isForbidden);
                        assertThat(answer).as("seed " + seed).doesNotContain(value);
                        if (isForbidden) {
                            forbidden.add(value);
                        }
                    }
                }
            }
            List<String> stored = new ArrayList<>();
            state().forEachNamespace(
                            (name, values) -> stored.addAll(values.toMap().values()));
            assertThat(forbidden).as("seed " + seed).noneMatch(String.join(" ", stored)::contains);
            assertThat(state().seals().all())
                    .as("seed " + seed)
                    .allMatch(seal -> seal.equals(state().seals().of(seal.prefix())));
        }
    }

    private static List<Command> writes(String namespace, String value) {
        return List.of(
                update(new Operation.Put(namespace, "url", value)),
                update(new Operation.Put(namespace, "url.temporary", value, HOUR)),
                Command.Assign.of(namespace, ImportMode.MERGE, Map.of("url.imported", value)),
                schedule(new Operation.Put(namespace, "url", value), new Operation.Remove(namespace, "url")),
                rollout(new Operation.Put(namespace, "url.candidate", value)));
    }

    private void promote() {
        Rollouts.open(state())
                .forEach(open -> client.send(Command.ControlRollout.byHand(open.id(), RolloutAction.PROMOTE)));
    }

    private String seal(String prefix) {
        return seal(prefix, 1);
    }

    private String seal(String prefix, int key) {
        return refusal(Seals.seal(prefix, raw(key)));
    }

    /** Empty if the command is carried out. */
    private String refusal(Command command) {
        Applied applied = client.send(command);
        return applied.isCarriedOut() ? "" : applied.decision().toString();
    }

    private State state() {
        return client.machine.state();
    }

    private static Command schedule(Operation... operations) {
        return new Command.Schedule(List.of(), Stream.of(operations).toList(), LATER);
    }

    private static Operation put(String key, String value) {
        return new Operation.Put(SHOP, key, value);
    }

    private static Operation rule(String target, String text) {
        return new Operation.Put(RULES, target, text);
    }

    private static Operation record(String prefix, String value) {
        return new Operation.Put(SystemNamespaces.sealRecord(prefix), "public-key", value);
    }

    private static byte[] raw(int key) {
        byte[] raw = new byte[32];
        Arrays.fill(raw, (byte) key);
        return raw;
    }

    private static String key(int key) {
        return Base64.getEncoder().encodeToString(raw(key));
    }

    private static String id(int key) {
        return SealedText.keyId(raw(key));
    }

    /** Voters look only at the header. */
    private static String sealed(int key, int content) {
        return SealedText.of(id(key), new byte[] {(byte) content});
    }
}
