package dev.confab.internal.spring.pool;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Where a pool connects, and as whom. A missing part is empty: for a null, HikariCP would send what it had at its start. Immutable. */
public record Login(String url, String user, String password) {

    static Login of(@Nullable String url, @Nullable String user, @Nullable String password) {
        return new Login(Objects.toString(url, ""), Objects.toString(user, ""), Objects.toString(password, ""));
    }

    /** Each part may be a secret. */
    @Override
    public String toString() {
        return "Login";
    }
}
