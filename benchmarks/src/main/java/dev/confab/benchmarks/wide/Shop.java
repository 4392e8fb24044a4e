package dev.confab.benchmarks.wide;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** A properties bean with each kind of collection. Thread-safe. */
@ConfigurationProperties("shop")
public final class Shop {

    /** An item of a map or list. */
    public static final class Route {
        private volatile String uri = "";
        private volatile int weight;

        public String getUri() {
            return uri;
        }

        public void setUri(String uri) {
            this.uri = uri;
        }

        public int getWeight() {
            return weight;
        }

        public void setWeight(int weight) {
            this.weight = weight;
        }
    }

    private volatile Map<String, Integer> limits = new LinkedHashMap<>();
    private volatile Map<String, Route> routes = new LinkedHashMap<>();
    private volatile List<Route> hosts = new ArrayList<>();

    public Map<String, Integer> getLimits() {
        return limits;
    }

    public void setLimits(Map<String, Integer> limits) {
        this.limits = limits;
    }

    public Map<String, Route> getRoutes() {
        return routes;
    }

    public void setRoutes(Map<String, Route> routes) {
        this.routes = routes;
    }

    public List<Route> getHosts() {
        return hosts;
    }

    public void setHosts(List<Route> hosts) {
        this.hosts = hosts;
    }
}
