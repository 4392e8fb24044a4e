package dev.confab.internal.client;

import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.MissingCode;
import java.io.IOException;
import java.net.URI;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Explains why TLS with a client's URL failed. A class of its own, so that {@code http://} loads nothing of TLS. */
final class TlsFailures {

    private static final int CAUSES_MAX = 16;

    private TlsFailures() {}

    /** A certificate that is not accepted is a refusal; a handshake that breaks off is not. Empty if TLS is not the cause. */
    static Optional<RequestFailure> explain(URI url, IOException failure) {
        if (!(failure instanceof SSLException)) {
            return Optional.empty();
        }
        String failed = "TLS with " + url + " failed (" + Escapes.line(String.valueOf(failure.getMessage())) + "); ";
        return Optional.of(MissingCode.explain(failure)
                .or(() -> certificateAdvice(url, failure))
                .map(advice -> RequestFailure.refused(failed + advice))
                .orElseGet(() ->
                        RequestFailure.unavailable(failed + "check that this port has TLS, and any proxy in between")));
    }

    private static Optional<String> certificateAdvice(URI url, IOException failure) {
        if (has(failure, CertificateExpiredException.class) || has(failure, CertificateNotYetValidException.class)) {
            return Optional.of(
                    "its certificate is not valid at this time, so renew it or correct this machine's clock");
        } else if (has(failure, CertPathBuilderException.class) || has(failure, CertPathValidatorException.class)) {
            return Optional.of(
                    "this client does not trust the authority of its certificate, so give it that authority's"
                            + " PEM file: confab.client.authority, ClientOptions.authority(...) or --url-authority");
        }
        return has(failure, CertificateException.class)
                ? Optional.of("its certificate must be a server's and name " + ApiUrl.host(url)
                        + ", so use a name that it has, or add this one to it")
                : Optional.empty();
    }

    private static boolean has(Throwable failure, Class<? extends Throwable> cause) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .anyMatch(cause::isInstance);
    }
}
