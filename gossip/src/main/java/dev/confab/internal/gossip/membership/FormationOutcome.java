package dev.confab.internal.gossip.membership;

/** What a {@link FormationProtocol} has come to. Immutable. */
public sealed interface FormationOutcome {

    /** What that founding means for this node. */
    static FormationOutcome of(FoundingRecord record, Founder self) {
        return record.hasFounder(self.name(), self.nonce()) ? new Form(record) : new Join(record);
    }

    /** Found the cluster with these voters, this node among them. The other founders come to the same record. */
    record Form(FoundingRecord record) implements FormationOutcome {}

    /** A cluster exists and this node, or this disk of it, is not among its founders: join as a plain node. */
    record Join(FoundingRecord record) implements FormationOutcome {}

    /** The founding that this node began is not going to be finished: leave its ledger, forget the record and draw a new nonce. */
    record Abandon(String reason) implements FormationOutcome {}

    /**
     * Nothing is decided.
     *
     * @param reason what is awaited from whom, and what to do about it where waiting alone does not help
     */
    record Undecided(String reason) implements FormationOutcome {}
}
