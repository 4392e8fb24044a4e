package dev.confab.internal.spring.pool;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/** The properties from which Spring Boot's pool gets its {@link Login}. Immutable. */
@ConfigurationProperties("spring.datasource")
public record LoginProperties(
        @Nullable String url,
        @Nullable String username,
        @Nullable String password,
        @DefaultValue Hikari hikari) {

    /** Spring Boot binds these to the pool last, so they win. */
    public record Hikari(
            @Nullable String jdbcUrl,
            @Nullable String username,
            @Nullable String password) {

        @Override
        public String toString() {
            return "Hikari";
        }
    }

    public Login login() {
        return Login.of(
                effective(hikari.jdbcUrl(), url),
                effective(hikari.username(), username),
                effective(hikari.password(), password));
    }

    private static @Nullable String effective(@Nullable String ofHikari, @Nullable String general) {
        return ofHikari == null && StringUtils.hasText(general) ? general : ofHikari;
    }

    @Override
    public String toString() {
        return "LoginProperties";
    }
}
