package dev.confab.testing;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.factories.DefaultJWSSignerFactory;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import dev.confab.access.TokenIssuer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** An identity provider for tests: it writes its key to a JWKS file and signs tokens. Immutable. */
public final class TestIssuer {

    public static final String AUDIENCE = "confab";

    private final String issuer;
    private final JWK key = newKey("key-1");
    private final Path keys;

    /** Writes a new file into the directory. */
    public TestIssuer(Path directory) {
        this(directory, "https://login.acme.example");
    }

    /** As {@link #TestIssuer(Path)}, with this claim {@code iss}. */
    public TestIssuer(Path directory, String issuer) {
        this.issuer = issuer;
        try {
            Path file = Files.createTempFile(Files.createDirectories(directory), "jwks", ".json");
            this.keys = Files.writeString(file, new JWKSet(key).toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns what voters pass to {@code tokens(...)}. */
    public TokenIssuer options() {
        return TokenIssuer.of(issuer, AUDIENCE, keys);
    }

    /** Returns a token that is valid for an hour. */
    public String token(String subject, String... groups) {
        return token(subject, List.of(groups), Duration.ofHours(1));
    }

    /** Returns a token; one with a lifetime of minus a minute or less has expired, whatever the clock skew. */
    public String token(String subject, List<String> groups, Duration lifetime) {
        long expiry = Instant.now().plus(lifetime).getEpochSecond();
        return sign(
                key,
                Map.of(
                        "email",
                        subject + "@acme.example",
                        "iss",
                        issuer,
                        "aud",
                        AUDIENCE,
                        "sub",
                        subject,
                        "groups",
                        groups,
                        "exp",
                        expiry));
    }

    /** Returns a new private key for ES256. */
    public static JWK newKey(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a token with any claims, signed with RS256, PS256 or ES256. */
    public static String sign(JWK key, Map<String, Object> claims) {
        JWSAlgorithm algorithm = key instanceof RSAKey ? JWSAlgorithm.RS256 : JWSAlgorithm.ES256;
        return sign(key, new JWSHeader.Builder(algorithm).keyID(key.getKeyID()).build(), new Payload(claims));
    }

    /** Returns a token with any header and payload. */
    public static String sign(JWK key, JWSHeader header, Payload payload) {
        try {
            JWSObject token = new JWSObject(header, payload);
            token.sign(new DefaultJWSSignerFactory().createJWSSigner(key, header.getAlgorithm()));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }
}
