package dev.confab.examples.access;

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
import dev.confab.gossip.transport.Tls;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;

/** Stands in for what a company has already: a certificate authority and an identity provider. Its files are in a temporary directory. */
final class Company implements AutoCloseable {

    static final String ISSUER = "https://login.acme.example";
    static final String AUDIENCE = "confab";

    private static final String PASSWORD = "example";

    private final Path home = Files.createTempDirectory("confab-access");
    private final Path keyStore = home.resolve("keys.p12");
    private final ECKey tokenKey = new ECKeyGenerator(Curve.P_256).keyID("1").generate();

    Company() throws IOException, InterruptedException, JOSEException {
        generateKey("authority", "-ext", "bc:c");
    }

    /** Issues a certificate with that DNS name. */
    Tls certificate(String name) throws IOException, InterruptedException, GeneralSecurityException {
        generateKey(name, "-signer", "authority", "-ext", "san=dns:" + name);
        KeyStore keys = KeyStore.getInstance(keyStore.toFile(), PASSWORD.toCharArray());
        return Tls.pem(
                writePem(name + ".pem", "CERTIFICATE", keys.getCertificate(name).getEncoded()),
                writePem(
                        name + ".key",
                        "PRIVATE KEY",
                        keys.getKey(name, PASSWORD.toCharArray()).getEncoded()),
                writePem(
                        "ca.pem",
                        "CERTIFICATE",
                        keys.getCertificate("authority").getEncoded()));
    }

    /** The provider's public keys. A real one serves them at an HTTPS address. */
    Path tokenKeys() throws IOException {
        return Files.writeString(home.resolve("jwks.json"), new JWKSet(tokenKey.toPublicJWK()).toString());
    }

    /** Returns a token that is valid for five minutes. */
    String logIn(String user, String... groups) throws JOSEException {
        JWTClaimsSet claims = new JWTClaimsSet.Builder()
                .issuer(ISSUER)
                .audience(AUDIENCE)
                .subject(user)
                .claim("groups", List.of(groups))
                .expirationTime(Date.from(Instant.now().plusSeconds(300)))
                .build();
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256)
                        .keyID(tokenKey.getKeyID())
                        .build(),
                claims);
        token.sign(new ECDSASigner(tokenKey));
        return token.serialize();
    }

    private void generateKey(String name, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-alias", name, "-dname", "CN=" + name));
        command.addAll(List.of("-keystore", keyStore.toString(), "-storepass", PASSWORD));
        command.addAll(List.of(options));
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes(), Charset.defaultCharset());
        if (keytool.waitFor() != 0) {
            throw new IOException("keytool failed: " + output);
        }
    }

    private Path writePem(String file, String label, byte[] content) throws IOException {
        String text = Base64.getMimeEncoder().encodeToString(content);
        return Files.writeString(
                home.resolve(file), "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n");
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.list(home)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(home);
    }
}
