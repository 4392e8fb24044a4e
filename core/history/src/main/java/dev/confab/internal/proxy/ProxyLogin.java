package dev.confab.internal.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.URL;
import java.util.Base64;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/** The user and password for a proxy. Connections share one, because the JDK reuses a socket only for the same authenticator. Thread-safe. */
public final class ProxyLogin extends Authenticator {

    public static final String HOW_TO_SET = "give the proxy's login as in http://USER:PASSWORD@HOST:PORT";

    private final String user;
    private final String password;
    private volatile @Nullable URL lastAnswered;

    ProxyLogin(String user, String password) {
        this.user = user;
        this.password = password;
    }

    /** With TLS, a header of the request would pass through the tunnel to the server. */
    void applyTo(HttpURLConnection connection) {
        if (connection instanceof HttpsURLConnection) {
            connection.setAuthenticator(this);
        } else {
            String encoded = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
            connection.setRequestProperty("Proxy-Authorization", "Basic " + encoded);
        }
    }

    /** Answers each connection once. The JDK would try a wrong password twenty times, which can lock the account. */
    @Override
    @SuppressWarnings("ReferenceEquality") // each connection has its own URL object
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
        if (getRequestorType() != RequestorType.PROXY || getRequestingURL() == lastAnswered) {
            return null;
        }
        lastAnswered = getRequestingURL();
        return new PasswordAuthentication(user, password.toCharArray());
    }

    /** What to do if the proxy refuses a tunnel. The JDK does not ask for a login that it may not send. */
    String adviceAfterRefusal() {
        return lastAnswered == null
                ? "Java sends it a Basic login only if started with -Djdk.http.auth.tunneling.disabledSchemes=\"\""
                : "correct its user and password";
    }
}
