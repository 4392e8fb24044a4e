package dev.confab.internal.gossip;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.membership.Formation;
import dev.confab.internal.gossip.membership.FormationCodec;
import dev.confab.internal.gossip.membership.FormationMessage;
import dev.confab.internal.gossip.membership.FormationOutcome;
import dev.confab.internal.gossip.membership.FoundingRecord;
import dev.confab.internal.gossip.membership.OutgoingMessage;
import dev.confab.internal.gossip.transport.FailureText;
import dev.confab.internal.gossip.transport.Hello;
import java.util.List;
import java.util.function.Consumer;

/** The formation on the line, and what it comes to. Confined to the node loop. */
final class FormationEndpoint {

    private static final String MESSAGES = "gossip.formation";

    private final Formation formation;
    private final GossipMessenger gossipMessenger;
    private final Consumer<FormationOutcome> onOutcome;
    private FormationOutcome lastOutcome = new FormationOutcome.Undecided("");

    FormationEndpoint(Formation formation, GossipMessenger gossipMessenger, Consumer<FormationOutcome> onOutcome) {
        this.formation = formation;
        this.gossipMessenger = gossipMessenger;
        this.onOutcome = onOutcome;
    }

    void open() {
        gossipMessenger.hear(MESSAGES, FormationCodec::decode, this::onMessage);
    }

    void onTick() {
        formation.onTick(gossipMessenger.nanoTime()).forEach(this::send);
        tellOutcome();
    }

    /** It asks the others several times a second until it is decided. */
    long nanosUntilDue() {
        return formation.outcome() instanceof FormationOutcome.Undecided ? 0 : Steppable.NEVER;
    }

    void settle(FoundingRecord record) {
        formation.settle(record);
        tellOutcome();
    }

    void discovered(List<Address> addresses) {
        formation.discovered(addresses);
    }

    private void onMessage(Hello from, FormationMessage message) {
        formation
                .onMessage(from.advertised(), message, gossipMessenger.nanoTime())
                .forEach(this::send);
        tellOutcome();
    }

    private void tellOutcome() {
        if (!formation.outcome().equals(lastOutcome)) {
            lastOutcome = formation.outcome(); // first, for whoever hears of it settles it, and comes back here
            onOutcome.accept(lastOutcome);
        }
    }

    private void send(OutgoingMessage<FormationMessage> out) {
        gossipMessenger
                .sendTellingRefusal(out.to(), MESSAGES, FormationCodec.encode(out.message()))
                .whenComplete((sent, failure) -> {
                    String reason = failure == null ? null : FailureText.describe(failure);
                    gossipMessenger.run(() -> formation.onSent(out.to(), reason));
                });
    }
}
