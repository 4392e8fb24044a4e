package dev.confab.internal.gossip.transport;

import dev.confab.internal.text.Escapes;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The names of the certificates that may vote, as this node was told. Immutable.
 *
 * @param names empty if the node was told none: then it believes every member
 */
public record VoterNames(SortedSet<String> names) {

    /** Every member may vote and is believed. */
    public static final VoterNames UNSET = new VoterNames(new TreeSet<>());

    public VoterNames {
        names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
    }

    public boolean isSet() {
        return !names.isEmpty();
    }

    /** Whether that certificate is named. None is if the option is not set. */
    public boolean includes(String certificate) {
        return names.contains(certificate);
    }

    /** Whether this node takes that peer's word for what the voters agreed. */
    public boolean believes(Hello peer) {
        return !isSet() || includes(peer.certificate());
    }

    /** Says that a peer which is not believed has no voter's certificate. */
    public String objection(Hello peer) {
        return "node " + peer.node() + " at " + peer.advertised() + " must have a voter's certificate, one of " + names
                + ", has " + (peer.certificate().isEmpty() ? "no named one" : Escapes.line(peer.certificate()));
    }
}
