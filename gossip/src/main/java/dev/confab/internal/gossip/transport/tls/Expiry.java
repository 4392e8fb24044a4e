package dev.confab.internal.gossip.transport.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When a node's certificate ends, and the authorities above it. Other authorities of a bundle do not count: an old one may stay beside its
 * successor, and a node that still depends on it reports that itself. Immutable.
 */
public final class Expiry {

    /** A certificate is a problem in the last tenth of its life, but no longer than this before its end. */
    static final Duration WARNING_MAX = Duration.ofDays(14);

    private static final Comparator<X509Certificate> BY_END = Comparator.comparing(Expiry::end);

    private final X509Certificate own;
    private final List<X509Certificate> issuers = new ArrayList<>();

    Expiry(List<X509Certificate> chain, List<X509Certificate> authorities) {
        this.own = chain.get(0);
        X509Certificate top = own;
        while (!Authorities.hasSigned(top, top)) {
            X509Certificate signed = top;
            Optional<X509Certificate> issuer = issuer(signed, authorities).or(() -> issuer(signed, chain));
            if (issuer.isEmpty()) {
                break;
            }
            top = issuer.get();
            issuers.add(top);
        }
        if (!authorities.contains(own) && issuers.stream().noneMatch(authorities::contains)) {
            authorities.stream().max(BY_END).ifPresent(issuers::add); // the peers have another authority than this node
        }
    }

    /** An authority that was renewed with its key is there twice; the later one counts. */
    private Optional<X509Certificate> issuer(X509Certificate signed, List<X509Certificate> candidates) {
        return candidates.stream()
                .filter(candidate -> !issuers.contains(candidate) && Authorities.hasSigned(candidate, signed))
                .max(BY_END);
    }

    public Instant ofCertificate() {
        return end(own);
    }

    /** The first end among the authorities; a self-signed certificate is its own. */
    public Instant ofAuthorities() {
        return end(issuers.stream().min(BY_END).orElse(own));
    }

    /** Whether the certificate or an authority is close to its end, or past it. */
    public boolean isNear(Instant now) {
        return Stream.concat(Stream.of(own), issuers.stream()).anyMatch(certificate -> isNear(certificate, now));
    }

    /** Says that the node's certificate ends soon. The text follows the word "certificate". */
    Optional<String> certificateWarning(Instant now) {
        return warning(own, now);
    }

    /** Says which authorities end soon. Each text follows the word "authority". */
    List<String> authorityWarnings(Instant now) {
        return issuers.stream().flatMap(issuer -> warning(issuer, now).stream()).toList();
    }

    private static Optional<String> warning(X509Certificate certificate, Instant now) {
        String verb = now.isAfter(end(certificate)) ? " expired at " : " expires at ";
        return isNear(certificate, now)
                ? Optional.of(CertificateText.name(certificate) + verb + end(certificate))
                : Optional.empty();
    }

    private static boolean isNear(X509Certificate certificate, Instant now) {
        Duration life = Duration.between(certificate.getNotBefore().toInstant(), end(certificate));
        Duration left = Duration.between(now, end(certificate));
        return left.compareTo(life.dividedBy(10)) <= 0 && left.compareTo(WARNING_MAX) <= 0;
    }

    private static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
