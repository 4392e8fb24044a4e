package dev.confab.internal.state;

import static dev.confab.internal.state.Client.NOON;
import static dev.confab.internal.state.Client.SHOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.ImportMode;
import dev.confab.model.VersionedValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What voters do with lists under rules 6, and that they do none of it before. */
final class WholeListTest {

    private static final WholeList HOSTS = new WholeList(SHOP, "hosts");
    private static final Instant LATER = NOON.plusSeconds(7_200);

    private Client client = Client.foundedWithRules(Rules.LISTS);

    @ParameterizedTest
    @CsvSource({"5, 5", "6, 3"})
    void shouldRemoveTheOtherKeysOfAWholeListInAnySpelling(int rules, int left) {
        client = Client.foundedWithRules(rules);
        List.of("hosts[0]", "Hosts[1].port", "hosts", "hosts.timeout", "hostsFile")
                .forEach(key -> client.put(key, "old"));

        put(null, "a");

        assertThat(client.shop().size()).isEqualTo(left);
        assertThat(client.shop().keys()).contains("hosts[0]", "hosts.timeout", "hostsFile");
    }

    @Test
    void shouldBringBackTheWholeListFromBeneathTwoTemporaryOnes() {
        put(null, "a", "b", "c");
        put(Duration.ofMinutes(5), "x");
        put(Duration.ofMinutes(9), "p", "q", "r", "s");
        put(Duration.ofMinutes(7), "y", "z");

        client.sendAt(LATER, new Command.Tick());

        assertThat(client.shop().toMap().values()).containsExactly("a", "b", "c");
        assertThat(ScheduleIndex.size(client.machine.state())).isZero();
    }

    @Test
    void shouldBringBackEachListOfACommitAtItsOwnTime() {
        List.of("Hosts[0]", "Hosts[1]", "ports[0]", "ports[1]").forEach(key -> client.put(key, "old"));
        List<Operation> operations = new ArrayList<>();
        HOSTS.replace(operations, ListKeys.flattened("hosts", List.of("new")), Duration.ofMinutes(5));
        new WholeList(SHOP, "ports")
                .replace(operations, ListKeys.flattened("ports", List.of("new")), Duration.ofDays(1));
        client.send(new Command.Update(List.of(), operations, false));

        client.sendAt(LATER, new Command.Tick());

        assertThat(client.shop().keys()).containsExactly("Hosts[0]", "Hosts[1]", "ports[0]");
    }

    @ParameterizedTest
    @CsvSource({"5, 2", "6, 0"})
    void shouldCancelTheExpiriesOfAListTogether(int rules, int left) {
        client = Client.foundedWithRules(rules);
        put(Duration.ofMinutes(5), "a", "b", "c");

        client.send(Client.update(new Operation.Remove(SystemNamespaces.expiry(SHOP), "hosts[1]")));

        assertThat(ScheduleIndex.size(client.machine.state())).isEqualTo(left);
    }

    @ParameterizedTest
    @CsvSource({"5, hosts[1], true", "6, hosts[1], false", "6, hosts.timeout, true", "6, errors[500], true"})
    void shouldAbortARolloutIfItsListChanges(int rules, String changed, boolean staysOpen) {
        client = Client.foundedWithRules(rules);
        put(null, "a", "b");
        client.send(
                Client.rollout(new Operation.Put(SHOP, "hosts[2]", "c"), new Operation.Put(SHOP, "errors[404]", "e")));

        client.put(changed, "x");

        assertThat(Rollouts.isAnyOpen(client.machine.state())).isEqualTo(staysOpen);
    }

    @ParameterizedTest
    @CsvSource({"5, 2", "6, 1"})
    void shouldDropAScheduledItemWhoseListHasShrunk(int rules, int items) {
        client = Client.foundedWithRules(rules);
        put(null, "a", "b");
        schedule("hosts[2]");
        client.remove("hosts[1]");
        List<BrokenList> foreseen =
                BrokenLists.ofAll(client.machine.state(), SHOP).all();

        client.sendAt(LATER, new Command.Tick());

        assertThat(client.shop().size()).isEqualTo(items);
        assertThat(foreseen).singleElement().matches(one -> one.defect().contains("dropped") == (items == 1));
    }

    @Test
    void shouldRemoveTheItemsThatAListHasGainedBeforeAScheduledOneReplacesIt() {
        List<Operation> operations = new ArrayList<>();
        HOSTS.replace(operations, ListKeys.flattened("hosts", List.of("new")), null);
        client.send(new Command.Schedule(List.of(), operations, LATER));
        put(null, "a", "b", "c");

        client.sendAt(LATER, new Command.Tick());

        assertThat(client.shop().toMap()).isEqualTo(Map.of("hosts[0]", "new"));
    }

    @Test
    void shouldDropAScheduledItemThatWouldBeLeftAloneWhenATemporaryListEnds() {
        put(null, "a");
        schedule("hosts[1]");
        client.remove("hosts[0]");
        put(Duration.ofHours(5), "x", "y");
        List<BrokenList> foreseen =
                BrokenLists.ofAll(client.machine.state(), SHOP).all();

        client.sendAt(LATER, new Command.Tick());
        client.sendAt(LATER.plus(Duration.ofHours(5)), new Command.Tick());

        assertThat(client.shop().size()).isZero();
        assertThat(foreseen).singleElement().asString().contains("dropped");
    }

    @Test
    void shouldCarryOutItemsThatAreScheduledOneByOneInAnyOrder() {
        List<String> keys = List.of("hosts[0]", "hosts[2]", "hosts[1]");
        for (int i = 0; i < keys.size(); i++) {
            List<Operation> put = List.of(new Operation.Put(SHOP, keys.get(i), "x"));
            client.send(new Command.Schedule(List.of(), put, LATER.minusMillis(keys.size() - i)));
        }

        IntStream.range(0, 3).forEach(i -> client.sendAt(LATER, new Command.Tick()));

        assertThat(client.shop().size()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "6, false"})
    void shouldRefuseAGapIfTheSchemaWantsTheListWhole(int rules, boolean isCarriedOut) {
        client = Client.foundedWithRules(rules);
        client.send(Client.update(new Operation.Put(SystemNamespaces.schema(SHOP), "hosts[..]", "")));

        assertThat(client.put("hosts[7]", "x").isCarriedOut()).isEqualTo(isCarriedOut);
        assertThat(client.put("others[1]", "x").isCarriedOut()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"hosts[..], false, false", "hosts[..], true, true", "other, false, true"})
    void shouldRefuseARuleForAListThatHasAGapUnlessItIsForced(String target, boolean isForced, boolean isCarriedOut) {
        String rules = SystemNamespaces.schema(SHOP);
        client.put("hosts[7]", "x");
        client.send(new Command.Checked(Client.update(new Operation.Put(rules, "hosts[..]", "")), List.of(), true));

        Applied applied = client.send(
                new Command.Checked(Client.update(new Operation.Put(rules, target, "owner=ann")), List.of(), isForced));

        assertThat(applied.isCarriedOut()).isEqualTo(isCarriedOut);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a[0] a[1] a[2].b                      |",
                "a[0] a.1 A[2]                         |",
                "errors[404] errors[500] a.1 a.3       |",
                "map[a.1] map[a.3] a[0] a[01] a[x]     |",
                "a[0] a[2]                             | a has a gap at a[1]",
                "a[1] a[2]                             | a has a gap at a[0]",
                "a[0].b[0] a[0].b[2] a[1][0] a[1][2]   | a[0].b has a gap at a[0].b[1], a[1] has a gap at a[1][1]",
                "my-list myList[0]                     | myList has both my-list and myList[0]",
                "a[0].x a.0.y                          | a has both a.0.y and a[0]",
                "auth.2fa.a[0] auth.2fa.a[999999999]   | auth.2fa.a has a gap at auth.2fa.a[1]",
            })
    void shouldTellBrokenListsFromWholeOnesAndMaps(String keys, String expected) {
        Stream.of(keys.split(" ", -1)).forEach(key -> client.put(key, "x"));

        List<BrokenList> broken = BrokenListSearch.inStore(client.machine.state());

        assertThat(broken.stream().map(one -> one.name() + " " + one.defect()).collect(Collectors.joining(", ")))
                .isEqualTo(Objects.toString(expected, ""));
    }

    @Test
    void shouldNotBringItemsBackAfterAMergeHasReplacedATemporaryList() {
        put(null, "a", "b", "c");
        put(Duration.ofMinutes(5), "x");

        client.send(Client.importOf(ImportMode.MERGE, Map.of("hosts[0]", "p")));
        client.sendAt(LATER, new Command.Tick());

        assertThat(client.shop().toMap()).isEqualTo(Map.of("hosts[0]", "p"));
    }

    @Test
    void shouldStillBringItemsBackAfterARollbackOfOnlyTheFirst() {
        put(null, "a", "b", "c");
        put(Duration.ofMinutes(5), "x");

        client.send(new Command.Assign(
                List.of(),
                List.of(
                        new Assignment(SHOP, ImportMode.MERGE, new TreeMap<>(Map.of("hosts[0]", "a"))),
                        new Assignment(
                                SystemNamespaces.ROLLBACKS, ImportMode.MERGE, new TreeMap<>(Map.of(SHOP, "2"))))));
        client.sendAt(LATER, new Command.Tick());

        assertThat(client.shop().toMap().values()).containsExactly("a", "b", "c");
    }

    @Test
    void shouldTakeOddKeysWithoutFailing() {
        long seed = Long.getLong("confab.lists.seed", 1);
        Random random = new Random(seed);
        List<String> parts = List.of(" ", "a", ".", "[", "]", "[0]", "[1]", "[2]", "[..]", ".1", "-");
        client.send(Client.update(new Operation.Put(SystemNamespaces.schema(SHOP), "a*[..]", "")));
        for (int step = 1; step <= 1_000; step++) {
            String key = random.ints(1 + random.nextInt(3), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            if (key.isBlank()) {
                continue;
            }
            Duration time = random.nextBoolean() ? null : Duration.ofSeconds(5);
            Operation operation =
                    random.nextBoolean() ? new Operation.Put(SHOP, key, "x", time) : new Operation.Remove(SHOP, key);
            Instant now = NOON.plusSeconds(10L + step);
            Command command = switch (random.nextInt(5)) {
                case 0 -> new Command.Schedule(List.of(), List.of(operation), now.plusSeconds(random.nextInt(30)));
                case 1 -> Client.importOf(ImportMode.MERGE, Collections.singletonMap(key, operation.newValue()));
                case 2 -> Client.update(operation);
                default -> new Command.Tick();
            };

            assertThatCode(() -> {
                        client.sendAt(now, command);
                        new BrokenLists(client.machine.state(), SHOP, List.of(key)).all();
                    })
                    .as("seed %d, step %d", seed, step)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void shouldStillKnowAListThatHasLostItsFirstItems() {
        put(null, "a", "b", "c");

        client.remove("hosts[0]");
        client.remove("hosts[1]");

        assertThat(BrokenListSearch.inStore(client.machine.state())).hasSize(1);
    }

    @Test
    void shouldSearchOnlyChangedNamespacesForBrokenListsAgain() {
        Stream.of("whole[0]", "hosts[0]", "hosts[2]").forEach(key -> client.put(key, "x"));
        List<String> first = suspects();

        client.send(Client.update(new Operation.Put("other", "k", "x")));

        assertThat(suspects()).hasSize(1).isSameAs(first);
        client.put("hosts[1]", "x");
        assertThat(suspects()).isEmpty();
    }

    @Test
    void shouldNotSearchForBrokenListsAgainAfterAChangeOfAValue() {
        Stream.of("whole[0]", "hosts[0]", "hosts[2]").forEach(key -> client.put(key, "x"));
        List<String> first = suspects();

        client.put("whole[0]", "y");

        assertThat(suspects()).hasSize(1).isSameAs(first);
    }

    @Test
    void shouldFindTheSameBrokenListsAfterEditsAsInAFreshCopy() {
        List<String> keys = List.of(
                "a", "a[0]", "a[1]", "a.0", "a.1", "my-b", "myB[0]", "my-b[1]", "c[0].d[1]", "c[0].d[0]", "[1]", "e");
        Random random = new Random(1);
        Namespace edited = Namespace.of(Map.of("whole[0]", new VersionedValue("x", 1, 1)));
        for (int i = 0; i < 500; i++) {
            String key = keys.get(random.nextInt(keys.size()));
            VersionedValue value = random.nextBoolean() ? new VersionedValue("x", 1, 1) : null;
            edited = edited.with(Collections.singletonMap(key, value));
            if (random.nextBoolean()) {
                assertThat(suspectedRoots(edited))
                        .as("%s", edited.keys())
                        .isEqualTo(suspectedRoots(Namespace.layered(List.of(edited))));
            }
        }
    }

    @Test
    void shouldFindABrokenListAfterMoreNewKeysThanAreRemembered() {
        client.put("whole[0]", "x");
        assertThat(suspects()).isEmpty();

        client.put("hosts[1]", "x");
        IntStream.range(0, KeyLookupCache.UNSEARCHED_MAX).forEach(i -> client.put("k" + i, "x"));

        assertThat(suspects()).containsExactly("hosts[1]");
    }

    private static List<String> suspectedRoots(Namespace namespace) {
        return BrokenListSearch.suspects(SHOP, namespace).stream()
                .map(ListKeys::rootOf)
                .sorted()
                .toList();
    }

    private List<String> suspects() {
        return BrokenListSearch.suspects(SHOP, client.shop());
    }

    @Test
    void shouldFindAListThatAnotherNamespaceHasBrokenSinceTheLastSearch() {
        client.put("hosts[5]", "x");
        assertThat(BrokenListSearch.inStore(client.machine.state())).isEmpty();

        client.send(Client.update(new Operation.Put("global", "hosts[0]", "x")));

        assertThat(BrokenListSearch.inStore(client.machine.state())).hasSize(1);
    }

    @Test
    void shouldTryNoMoreThanTheFirstPendingChanges() {
        IntStream.range(0, BrokenLists.EVENTS_MAX).forEach(i -> schedule("hosts[0]"));
        client.send(new Command.Schedule(
                List.of(), List.of(new Operation.Put(SHOP, "hosts[5]", "x")), LATER.plusSeconds(1)));

        assertThat(new BrokenLists(client.machine.state(), SHOP, List.of("hosts")).all())
                .isEmpty();
    }

    private void put(Duration expiresAfter, String... items) {
        List<Operation> operations = new ArrayList<>();
        HOSTS.replace(operations, ListKeys.flattened("hosts", List.of(items)), expiresAfter);
        client.send(new Command.Update(List.of(), operations, false));
    }

    private void schedule(String key) {
        client.send(new Command.Schedule(List.of(), List.of(new Operation.Put(SHOP, key, "x")), LATER));
    }
}
