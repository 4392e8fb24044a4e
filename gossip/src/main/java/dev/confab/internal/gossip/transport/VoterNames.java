package dev.confab.internal.gossip.transport;

import dev.confab.internal.gossip.transport.tls.CertificateNames;
import dev.confab.internal.text.Escapes;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of the certificates that may vote, as this node was told. Immutable.
 *
 * @param names empty if the node was told none: then it believes every member
 * @param isFollower whether the name is that of followers which an operator trusts in place of the voters
 */
public record VoterNames(SortedSet<String> names, boolean isFollower) {

    /** How many names there may be. */
    public static final int NAMES_MAX = 64;

    /** Every member may vote and is believed. */
    public static final VoterNames UNSET = new VoterNames(new TreeSet<>());

    /** As grants, openssl and keytool write names. */
    private static final Pattern PREFIX =
            Pattern.compile("cert:|dns(name)?:|uri(name)?:|(subject ?= ?)?/?(cn|c|o|ou) ?=", Pattern.CASE_INSENSITIVE);

    /** A common name may have a comma too, as in "Acme, Inc.". */
    private static final Pattern LIST = Pattern.compile("[,;]\\S|^\\S+[.:]\\S+[,;]?\\s+\\S+[.:]\\S|[,;]$");

    public VoterNames {
        names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
    }

    public VoterNames(SortedSet<String> names) {
        this(names, false);
    }

    /** Believes only the followers with that certificate. */
    public static VoterNames ofFollower(String certificate) {
        return new VoterNames(new TreeSet<>(List.of(certificate)), true);
    }

    /** Takes the names that a user gave, or throws an {@link IllegalArgumentException} that says what to write instead. */
    public static VoterNames of(List<String> given) {
        if (given.isEmpty() || given.size() > NAMES_MAX) {
            throw new IllegalArgumentException(
                    "voters must be 1 to " + NAMES_MAX + " names of certificates, were " + given.size());
        }
        return new VoterNames(
                new TreeSet<>(given.stream().map(VoterNames::checked).toList()));
    }

    private static String checked(String name) {
        Matcher prefix = PREFIX.matcher(name);
        if (prefix.lookingAt()) {
            throw wrong(name, "leave out \"" + prefix.group() + "\" and all but the name");
        } else if (LIST.matcher(name).find()) {
            throw wrong(name, "give each name as an argument of its own");
        } else if (!CertificateNames.isUsable(name)) {
            throw wrong(
                    name,
                    "write 1 to " + CertificateNames.BYTES_MAX
                            + " bytes, without blanks around them or control characters; there are no wildcards");
        }
        return CertificateNames.normalized(name);
    }

    private static IllegalArgumentException wrong(String name, String advice) {
        return new IllegalArgumentException("each of voters must be the URI, DNS name or common name of a certificate,"
                + " as in config.acme.example, was " + Escapes.json(name) + "; " + advice);
    }

    public boolean isSet() {
        return !names.isEmpty();
    }

    /** Whether this node asks its peers for signatures. A follower sends no snapshot to a node that does. */
    boolean wantsSignatures() {
        return isSet() && !isFollower;
    }

    /** Whether that certificate is named. None is if the option is not set. */
    public boolean includes(String certificate) {
        return names.contains(certificate);
    }

    /** Whether a node with that certificate may found, vote and recover. Each may if the option is not set. */
    public boolean allows(String certificate) {
        return !isSet() || includes(certificate);
    }

    /** Whether this node takes that peer's word for what the voters agreed. */
    public boolean believes(Hello peer) {
        return allows(peer.certificate());
    }

    /** Says that a peer which is not believed has no voter's certificate. */
    public String objection(Hello peer) {
        return "node " + peer.node() + " at " + peer.advertised() + " " + mustHave(peer.certificate());
    }

    /** Why this node, with that certificate, may not found, vote or recover; empty if it may. */
    public Optional<String> objectionToOwn(String certificate) {
        return allows(certificate)
                ? Optional.empty()
                : Optional.of(
                        "this node " + mustHave(certificate) + "; give it one, or correct voters(...) (--tls-voters)");
    }

    private String mustHave(String certificate) {
        return "must have a voter's certificate, one of " + names + ", has "
                + (certificate.isEmpty() ? "no named one" : certificate);
    }
}
