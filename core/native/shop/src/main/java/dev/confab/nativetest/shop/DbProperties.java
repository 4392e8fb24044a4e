package dev.confab.nativetest.shop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** A properties bean with a list, a nested object, and a field that a setter computes. */
@ConfigurationProperties("db")
public class DbProperties {

    private final Retry retry = new Retry();
    private List<String> hosts = new ArrayList<>();
    private long timeoutMillis = 1_000;
    private int port = 1;

    /** Bound in place. */
    public static class Retry {

        private int attempts = 3;

        public int getAttempts() {
            return attempts;
        }

        public void setAttempts(int attempts) {
            this.attempts = attempts;
        }
    }

    public Retry getRetry() {
        return retry;
    }

    public List<String> getHosts() {
        return hosts;
    }

    public void setHosts(List<String> hosts) {
        this.hosts = hosts;
    }

    public void setTimeout(Duration timeout) {
        timeoutMillis = timeout.toMillis();
    }

    public int getPort() {
        return port;
    }

    public void setPort(int port) {
        this.port = port;
    }

    @Override
    public String toString() {
        return timeoutMillis + " ms " + hosts + " " + retry.attempts;
    }
}
