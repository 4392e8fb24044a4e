package dev.confab.cli;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Optional;
import java.util.Properties;

/** Tries the trust store that the system properties name. Java ignores a missing one, and its errors for a bad one do not name it. */
final class TrustStoreCheck {

    private static final String PROPERTY = "javax.net.ssl.trustStore";

    /** Java's name for a store that is no file. */
    private static final String NO_FILE = "NONE";

    private TrustStoreCheck() {}

    /** Only a warning, since the command may need no trust store. */
    static Optional<String> warning(Properties system) {
        String file = system.getProperty(PROPERTY, NO_FILE);
        return file.equals(NO_FILE)
                ? Optional.empty()
                : problem(file, system)
                        .map(why -> "the trust store " + file + " cannot be used: " + why + ". -D" + PROPERTY
                                + " needs a PKCS#12 or JKS store, with its password in -D" + PROPERTY
                                + "Password; for a PEM file, use --url-authority");
    }

    private static Optional<String> problem(String file, Properties system) {
        String password = system.getProperty(PROPERTY + "Password", "");
        try (InputStream in = new FileInputStream(file)) {
            KeyStore store = KeyStore.getInstance(system.getProperty(PROPERTY + "Type", KeyStore.getDefaultType()));
            store.load(in, password.isEmpty() ? null : password.toCharArray());
            return store.size() == 0 ? Optional.of("it shows no certificate") : Optional.empty();
        } catch (IOException | GeneralSecurityException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
