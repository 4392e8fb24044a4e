package dev.confab.nativetest.shop;

import com.zaxxer.hikari.HikariDataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows the user of a connection from Spring Boot's pool, and the pool's maximum size. */
@RestController
record PoolController(JdbcTemplate jdbc, HikariDataSource pool) {

    @GetMapping("/pool")
    String describe() {
        return jdbc.queryForObject("select current_user", String.class) + " " + pool.getMaximumPoolSize();
    }
}
