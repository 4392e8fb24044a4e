package dev.confab.benchmarks.wide;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.confab.access.Right;
import dev.confab.benchmarks.SelfSigned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;

/**
 * A {@link Site} with TLS, an issuer of tokens, enforced grants and required approvals. Each application has a client token and a group
 * with a grant. Confined to the main thread.
 */
final class SecuredSite {

    /** The namespace below which proposals are stored. */
    static final String PROPOSALS = "asked";

    private static final String ISSUER = "https://login.wide.example";
    private static final String AUDIENCE = "confab";

    private final ECKey key = new ECKeyGenerator(Curve.P_256).keyID("wide").generate();
    private final Site site;
    private final Path rootToken;

    SecuredSite(Size size) throws Exception {
        Path home = size.directory("secured");
        SelfSigned certificates = new SelfSigned(size.directory("certificates"));
        certificates.add("one", "-keyalg EC");
        Path keys = Files.writeString(home.resolve("keys.json"), new JWKSet(key.toPublicJWK()).toString());
        site = new Site(
                size,
                home,
                options -> options.tls(certificates.tls("one").voters("one")).tokens(ISSUER, AUDIENCE, keys),
                api -> api.proposals(PROPOSALS).approvals("prod"));
        rootToken = site.file("root-token", user("root").token());
        grant();
        for (int app = 0; app < 50 * size.scale(); app++) {
            user("root").send("POST", "client-tokens/" + Site.app(app), "");
        }
    }

    private void grant() {
        var access = site.node().access();
        Site.all(50 * site.scale(), app -> access.grant("group:app" + app, Site.app(app), Right.READ));
        access.grant("user:root", "*", Right.ADMIN).join();
        for (String user : List.of("user:proposer", "user:approver")) {
            access.grant(user, "prod", Right.READ).join();
        }
        access.grant("user:proposer", PROPOSALS, Right.WRITE).join();
        access.grant("user:approver", PROPOSALS, Right.SCHEMA).join();
        access.force().enforce().join(); // a self-signed certificate is its own authority, which is refused otherwise
    }

    Site site() {
        return site;
    }

    /** The API as {@code root}, {@code proposer} or {@code approver}. */
    Api user(String name) throws JOSEException {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
                new JWTClaimsSet.Builder()
                        .issuer(ISSUER)
                        .audience(AUDIENCE)
                        .subject(name)
                        .expirationTime(Date.from(Instant.now().plus(Duration.ofHours(1))))
                        .build());
        token.sign(new ECDSASigner(key));
        return new Api(site.api().url(), token.serialize());
    }

    /** Runs a command through the URL, as an administrator. */
    String asRoot(String line) throws IOException, ReflectiveOperationException {
        return site.byUrlWith(rootToken, line);
    }
}
