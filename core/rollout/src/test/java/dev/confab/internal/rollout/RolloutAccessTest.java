package dev.confab.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.access.AccessMode;
import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the leader and the preview make of nodes without READ. The certificate "orders" has it, "billing" does not. */
@Tag("slow")
final class RolloutAccessTest {

    private static final String ADVICE =
            "grant READ on app to cert:billing (with --exact on each, unless they may read all below)";

    private static final Map<String, String> SHOP = Map.of("application", "shop");
    private static final Audience AUDIENCE = Audience.nodes().label("application", "shop");

    private SimulatedRollout fleet = create(AUDIENCE, Step.percent(100));

    @Test
    void shouldNameTheGrantIfNoNodeHasReadAndGoOnWithIt() {
        join("billing-0", "billing");
        String why = "none of the nodes with application=shop has READ; " + ADVICE;
        assertThat(fleet.forecast())
                .containsExactly("warning: " + why, "it would pause before the first step, and not be promoted");
        fleet.run(40);
        assertThat(fleet.summary()).startsWith("paused").endsWith("; " + why);

        fleet.grant("billing");
        fleet.control(RolloutAction.RESUME);
        fleet.run(70);

        assertThat(fleet.summary()).startsWith("promoted");
    }

    @Test
    void shouldTakeNoRequestOfANodeWithoutReadAsEvidence() {
        fleet = create(Audience.requests(), Step.percent(10));
        PeerId stranger = join("billing-0", "billing");
        fleet.findings = (node, well) -> node.equals(stranger) ? well : NodeReport.Finding.without(KeyUse.NONE);

        assertThat(fleet.forecast())
                .contains(
                        "warning: nodes that read the keys are left out for lack of READ: billing-0; " + ADVICE,
                        "it would pause at step 1, and not be promoted");
        fleet.run(200);

        assertThat(fleet.summary()).startsWith("paused").endsWith(ADVICE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPauseIfOnlyNodesWithoutReadReadAKey(boolean isForRequests) {
        fleet = create(isForRequests ? Audience.requests() : AUDIENCE, Step.percent(50));
        fleet.uses.put(join("orders-0", "orders"), SimulatedRollout.reads(0b01));
        join("billing-0", "billing");
        fleet.uses.put(join("orders-1", "orders"), SimulatedRollout.reads(0b01));
        String why = "only nodes without READ read app b; " + ADVICE;
        assertThat(fleet.forecast()).contains("warning: " + why, "it would pause at step 1, and not be promoted");
        fleet.run(200);
        assertThat(fleet.summary()).startsWith("paused").endsWith(why);

        fleet.grant("billing");
        fleet.control(RolloutAction.RESUME);
        fleet.run(200);

        assertThat(fleet.summary()).startsWith("promoted");
    }

    @Test
    void shouldNotTakeAKeyForUnreadWhileItsReaderWithoutReadRestarts() {
        PeerId checked = join("orders-0", "orders");
        fleet.uses.put(checked, KeyUse.NONE);
        fleet.withCheck.add(checked);
        PeerId reader = join("billing-0", "billing");
        fleet.run(5);

        fleet.stop(reader, MemberState.LEFT);
        fleet.run(200);

        assertThat(fleet.summary()).startsWith("paused").endsWith(ADVICE);
    }

    @Test
    void shouldOnlyWarnWhileGrantsAreObserved() {
        fleet.setMode(AccessMode.OBSERVING);
        join("orders-0", "orders");
        fleet.uses.put(join("billing-0", "billing"), KeyUse.NONE);

        assertThat(fleet.forecast())
                .contains(
                        "step 1: 2 of 2 instances of shop, observed for 1m",
                        "warning: once grants are enforced, nodes without READ are left out: billing-0; " + ADVICE);
        fleet.run(70);

        assertThat(fleet.summary()).startsWith("promoted").contains("2 nodes ran");
    }

    @Test
    void shouldNeitherCountNorChooseNorMentionOtherTenants() {
        PeerId own = join("orders-0", "orders");
        fleet.uses.put(join("billing-0", "billing"), KeyUse.NONE);

        assertThat(fleet.forecast())
                .containsExactly(
                        "to nodes with application=shop: 1 now, of which 1 can have it before the promotion",
                        "step 1: 1 of 1 instance of shop, observed for 1m",
                        "no check on orders-0, so failing requests would go unnoticed there",
                        "then it is promoted for everybody");
        fleet.run(2);

        assertThat(fleet.holders()).containsExactly(own);
    }

    @Test
    void shouldForgetWhatNodesSaidAndDidBeforeGrantsWereEnforced() {
        fleet.setMode(AccessMode.OBSERVING);
        fleet.uses.put(join("orders-0", "orders"), SimulatedRollout.reads(0b01));
        List<PeerId> strangers = List.of(join("billing-0", "billing"), join("billing-1", "billing"));
        fleet.run(5);
        strangers.forEach(node -> fleet.stop(node, MemberState.LEFT));
        fleet.run(5);

        fleet.setMode(AccessMode.ENFORCING);
        fleet.run(60);

        assertThat(fleet.summary()).startsWith("promoted");
    }

    @Test
    void shouldReplaceAHolderWhoseGrantIsRevoked() {
        fleet = create(AUDIENCE, Step.nodes(1));
        fleet.grant("billing");
        PeerId revoked = join("billing-0", "billing");
        fleet.run(30);
        PeerId other = join("orders-0", "orders");

        fleet.client.send(Grants.revoke("cert:billing", "app"));
        fleet.stop(revoked, MemberState.DEAD);
        fleet.run(50);

        assertThat(fleet.summary()).startsWith("running");
        assertThat(fleet.holders()).containsExactly(other);
    }

    @Test
    void shouldNotBelieveAnotherCertificateUnderAHoldersName() {
        PeerId holder = join("orders-0", "orders");
        fleet.run(30);

        join(holder.name(), "billing");
        fleet.findings = (node, well) -> new NodeReport.Finding(well.keys(), Long.MAX_VALUE, 1, "it is on fire", "");
        fleet.run(200);

        assertThat(fleet.summary()).startsWith("paused").contains("has READ");
    }

    @Test
    void shouldAbortUnderANewLeaderForAHolderThatDiedBefore() {
        PeerId holder = join("orders-0", "orders");
        fleet.run(5);

        fleet.stop(holder, MemberState.DEAD);
        fleet.term++;
        fleet.run(1);

        assertThat(fleet.summary()).startsWith("aborted").contains("orders-0: it died");
    }

    @Test
    void shouldAbortForARestartedHolderThatDiesBeforeItAnswers() {
        PeerId holder = join("orders-0", "orders");
        fleet.run(5);
        fleet.stop(holder, MemberState.LEFT);
        fleet.run(1);

        fleet.silent.add(join(holder.name(), "orders"));
        fleet.run(1);
        fleet.stop(holder, MemberState.DEAD);
        fleet.run(1);

        assertThat(fleet.summary()).startsWith("aborted").contains("orders-0: it died");
    }

    @Test
    void shouldNotPauseIfTheNamesOfOtherTenantsDoNotFitTheStep() {
        join("orders-0", "orders");
        IntStream.range(0, 1_200).forEach(i -> join("b".repeat(55) + i, "billing"));

        fleet.run(3);

        assertThat(fleet.summary()).startsWith("running, step 1");
        assertThat(fleet.rollout().progress().admission().excluded()).hasSameSizeAs(fleet.voters);
    }

    private static SimulatedRollout create(Audience audience, Step step) {
        SimulatedRollout fleet = new SimulatedRollout(3, 0, audience, step);
        fleet.voters.forEach(voter -> fleet.uses.put(voter, KeyUse.NONE));
        fleet.grant("orders");
        fleet.setMode(AccessMode.ENFORCING);
        return fleet;
    }

    private PeerId join(String name, String certificate) {
        PeerId node = fleet.join(name, SHOP);
        fleet.certificates.put(node, certificate);
        return node;
    }
}
