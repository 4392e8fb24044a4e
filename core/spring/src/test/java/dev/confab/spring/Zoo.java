package dev.confab.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.stereotype.Component;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

/** Beans in the styles that applications write them. The {@code toString} of each shows all that it has. */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration(LiveAutoConfiguration.class)
@EnableConfigurationProperties({
    Zoo.Plain.class,
    Zoo.Converting.class,
    Zoo.Containers.class,
    Zoo.Guarded.class,
    Zoo.Statics.class,
    Zoo.Sharing.class,
    Zoo.Routes.class,
    Zoo.Fixed.class,
    Zoo.Aliases.class
})
@Import({Zoo.Holder.class, Zoo.Injected.class, Zoo.Source.class, Zoo.Computed.class, Zoo.Constructed.class})
class Zoo {

    private static String show(Object... values) {
        return Arrays.deepToString(values);
    }

    static class Pool {
        private int maxSize = 8;
        private String name;
        private long idleMillis = 60_000;
        private final Map<String, String> labels = new TreeMap<>();

        public int getMaxSize() {
            return maxSize;
        }

        public void setMaxSize(int maxSize) {
            this.maxSize = maxSize;
        }

        public String getName() {
            return name;
        }

        public void setName(String name) {
            this.name = name.strip();
        }

        public long getIdle() {
            return idleMillis;
        }

        public void setIdle(long seconds) {
            idleMillis = seconds * 1000;
        }

        public Map<String, String> getLabels() {
            return labels;
        }

        Pool copy() {
            Pool copy = new Pool();
            copy.maxSize = maxSize;
            copy.name = name;
            copy.idleMillis = idleMillis;
            copy.labels.putAll(labels);
            return copy;
        }

        @Override
        public String toString() {
            return show(maxSize, name, idleMillis, labels);
        }
    }

    record Range(int from, @DefaultValue("9") int to, String name) {}

    static class Base {
        private int maxSize = 1;

        public int getMaxSize() {
            return maxSize;
        }

        public void setMaxSize(int maxSize) {
            this.maxSize = maxSize;
        }
    }

    @ConfigurationProperties("plain")
    static class Plain extends Base implements Validator {
        private final Pool pool = new Pool();
        private Pool spare;
        private Range range = new Range(0, 1, "");
        private Duration timeout = Duration.ofSeconds(1);
        private DataSize upload;
        private String proxy;

        @Name("class")
        private String category = "none";

        Pool getPool() {
            return pool;
        }

        Pool getSpare() {
            return spare;
        }

        void setSpare(Pool spare) {
            this.spare = spare;
        }

        Range getRange() {
            return range;
        }

        void setRange(Range range) {
            this.range = range;
        }

        Duration getTimeout() {
            return timeout;
        }

        void setTimeout(Duration timeout) {
            this.timeout = timeout;
        }

        DataSize getUpload() {
            return upload;
        }

        void setUpload(DataSize upload) {
            this.upload = upload;
        }

        Optional<String> getProxy() {
            return Optional.ofNullable(proxy);
        }

        void setProxy(String proxy) {
            this.proxy = proxy;
        }

        String getCategory() {
            return category;
        }

        void setCategory(String category) {
            this.category = category;
        }

        @Override
        public boolean supports(Class<?> type) {
            return type == Plain.class;
        }

        @Override
        public void validate(Object target, Errors errors) {
            if (((Plain) target).getMaxSize() < 0) {
                errors.rejectValue("maxSize", "min", "must be at least 0");
            }
        }

        @Override
        public String toString() {
            return show(getMaxSize(), pool, spare, range, timeout, upload, proxy, category);
        }
    }

    @ConfigurationProperties("converting")
    static class Converting {
        private final AtomicInteger permits = new AtomicInteger(4);
        private final List<String> added = new ArrayList<>();
        private long millis = 5000;
        private String path = "v1";
        private String token;
        private Duration connect;
        private Duration read;
        private Duration write;
        private Pattern compiled = Pattern.compile(".*");
        private int factor = 1;
        private int scaled;
        private Map<String, String> headers = Map.of();

        public long getTimeout() {
            return millis;
        }

        public void setTimeout(long seconds) {
            millis = seconds * 1000;
        }

        public String getPath() {
            return "/api/" + path;
        }

        public void setPath(String path) {
            this.path = path;
        }

        public String getToken() {
            return token;
        }

        public void setToken(String base64) {
            token = new String(Base64.getDecoder().decode(base64), UTF_8);
        }

        public Duration getConnect() {
            return connect;
        }

        public void setConnect(Duration connect) {
            this.connect = connect;
            if (write == null) {
                write = connect;
            }
        }

        public Duration getRead() {
            return read != null ? read : connect;
        }

        public void setRead(Duration read) {
            this.read = read;
        }

        public void setWrite(Duration write) {
            this.write = write;
        }

        public void setFilter(String regex) {
            compiled = Pattern.compile(regex, Pattern.LITERAL);
        }

        public int getPermits() {
            return permits.get();
        }

        public void setPermits(int permits) {
            this.permits.set(permits);
        }

        public void setFactor(int factor) {
            this.factor = factor;
        }

        public void setWeight(int weight) {
            scaled = weight * factor;
        }

        public void setHosts(List<String> hosts) {
            added.addAll(hosts);
        }

        public Map<String, String> getHeaders() {
            return headers;
        }

        public void setHeaders(Map<String, String> given) {
            headers = new TreeMap<>();
            given.forEach((name, value) -> headers.put(name.toUpperCase(Locale.ROOT), "<" + value + ">"));
        }

        @Override
        public String toString() {
            return show(millis, getPath(), token, connect, getRead(), write, compiled, permits, scaled, added, headers);
        }
    }

    @ConfigurationProperties("containers")
    static class Containers implements InitializingBean {
        private final List<String> hosts = new ArrayList<>(List.of("default"));
        private final Set<String> zones = new TreeSet<>();
        private final Map<String, String> tags = new LinkedHashMap<>(Map.of("a", "default"));
        private final Map<String, Pool> pools = new LinkedHashMap<>();
        private final Map<TimeUnit, Integer> quotas = new EnumMap<>(TimeUnit.class);
        private List<Pool> servers = new ArrayList<>();
        private Map<String, Range> ranges = new TreeMap<>();
        private Map<String, List<String>> groups;
        private Map<String, Object> tree = Map.of();
        private String[] names = {};

        public List<String> getHosts() {
            return hosts;
        }

        public Set<String> getZones() {
            return zones;
        }

        public Map<String, String> getTags() {
            return tags;
        }

        public Map<String, Pool> getPools() {
            return pools;
        }

        public Map<TimeUnit, Integer> getQuotas() {
            return quotas;
        }

        public List<Pool> getServers() {
            return servers;
        }

        public void setServers(List<Pool> servers) {
            this.servers = servers;
        }

        public Map<String, Range> getRanges() {
            return ranges;
        }

        public void setRanges(Map<String, Range> ranges) {
            this.ranges = ranges;
        }

        public Map<String, List<String>> getGroups() {
            return groups;
        }

        public void setGroups(Map<String, List<String>> groups) {
            this.groups = groups;
        }

        public Map<String, Object> getTree() {
            return tree;
        }

        public void setTree(Map<String, Object> tree) {
            this.tree = tree;
        }

        public String[] getNames() {
            return names;
        }

        public void setNames(String[] names) {
            this.names = names;
        }

        @Override
        public void afterPropertiesSet() {
            hosts.add("own");
            zones.add("own");
            tags.put("own", "own");
            servers.add(new Pool());
            ranges.put("own", new Range(0, 0, "own"));
        }

        @Override
        public String toString() {
            return show(hosts, zones, tags, pools, quotas, servers, ranges, groups, tree, names);
        }
    }

    /** Nothing that it has gets out. */
    @ConfigurationProperties("guarded")
    static class Guarded {
        private List<String> hosts = List.of("default");
        private Map<String, String> byName = Map.of("a", "default");
        private Pool pool = new Pool();
        private Pool spare;

        public List<String> getHosts() {
            return new ArrayList<>(hosts);
        }

        public void setHosts(List<String> hosts) {
            this.hosts = List.copyOf(hosts);
        }

        public Map<String, String> getTags() {
            return Collections.unmodifiableMap(byName);
        }

        public void setTags(Map<String, String> tags) {
            byName = new TreeMap<>(tags);
        }

        public Pool getPool() {
            return pool.copy();
        }

        public void setPool(Pool pool) {
            this.pool = pool.copy();
        }

        public void setSpare(Pool spare) {
            this.spare = spare;
        }

        @Override
        public String toString() {
            return show(hosts, byName, pool, spare);
        }
    }

    @ConfigurationProperties("statics")
    static class Statics implements Validator {
        private static int maxSize;
        private static long millis;
        private static List<String> hosts;
        private static Map<String, String> tags;
        private static Pool spare;
        private static Statics instance;

        static {
            reset();
        }

        Statics() {
            instance = this;
        }

        /** Gives the class what it has in a new JVM. Returns what brings the present values back. */
        static Runnable reset() {
            int oldMaxSize = maxSize;
            long oldMillis = millis;
            List<String> oldHosts = hosts;
            Map<String, String> oldTags = tags;
            Pool oldSpare = spare;
            Statics oldInstance = instance;
            set(3, 5000, new ArrayList<>(List.of("default")), new TreeMap<>(Map.of("a", "default")), null);
            return () -> {
                set(oldMaxSize, oldMillis, oldHosts, oldTags, oldSpare);
                instance = oldInstance;
            };
        }

        private static void set(int size, long timeout, List<String> list, Map<String, String> map, Pool pool) {
            maxSize = size;
            millis = timeout;
            hosts = list;
            tags = map;
            spare = pool;
        }

        public int getMaxSize() {
            return maxSize;
        }

        public void setMaxSize(int size) {
            maxSize = size;
        }

        public void setTimeout(long seconds) {
            millis = seconds * 1000;
        }

        public List<String> getHosts() {
            return hosts;
        }

        public void setHosts(List<String> given) {
            hosts = given;
        }

        public Map<String, String> getTags() {
            return tags;
        }

        public Pool getSpare() {
            return spare;
        }

        public void setSpare(Pool given) {
            spare = given;
        }

        @Override
        public boolean supports(Class<?> type) {
            return type == Statics.class;
        }

        @Override
        public void validate(Object target, Errors errors) {
            if (maxSize < 0) {
                errors.rejectValue("maxSize", "min", "must be at least 0");
            }
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public String toString() {
            return show(maxSize, millis, hosts, tags, spare, instance == this);
        }
    }

    /** All instances begin with the same objects. */
    @ConfigurationProperties("sharing")
    static class Sharing {
        private static Pool defaultPool;
        private static Map<String, String> defaultTags;

        private Pool pool = defaultPool;
        private Map<String, String> tags = defaultTags;
        private int weight;

        static {
            reset();
        }

        /** Gives the class what it has in a new JVM. Returns what brings the present values back. */
        static Runnable reset() {
            Pool oldPool = defaultPool;
            Map<String, String> oldTags = defaultTags;
            defaultPool = new Pool();
            defaultTags = new TreeMap<>(Map.of("a", "default"));
            return () -> {
                defaultPool = oldPool;
                defaultTags = oldTags;
            };
        }

        public Pool getPool() {
            return pool;
        }

        public void setPool(Pool pool) {
            this.pool = pool;
        }

        public Map<String, String> getTags() {
            return tags;
        }

        public void setTags(Map<String, String> tags) {
            this.tags = tags;
        }

        public void setWeight(int weight) {
            this.weight = weight;
        }

        @Override
        public String toString() {
            return show(pool, tags, weight);
        }
    }

    /** Several setters write the same field. Of each pair, the one that Boot calls last counts. */
    @ConfigurationProperties("aliases")
    static class Aliases implements InitializingBean {
        private static int ceiling = 3;

        private final Pool pool = new Pool();
        private final List<Pool> servers = new ArrayList<>();
        private final Map<String, String> tags = new TreeMap<>();
        private long timeoutMillis = 5;
        private Pattern compiled = Pattern.compile(".*");

        /** Gives the class what it has in a new JVM. Returns what brings the present value back. */
        static Runnable reset() {
            int old = ceiling;
            ceiling = 3;
            return () -> ceiling = old;
        }

        public void setTimeout(long seconds) {
            timeoutMillis = seconds * 1000;
        }

        public void setTimeoutMillis(long timeoutMillis) {
            this.timeoutMillis = timeoutMillis;
        }

        public void setFilter(String text) {
            compiled = Pattern.compile(text, Pattern.LITERAL);
        }

        public void setPrefix(String text) {
            compiled = Pattern.compile(text + "*", Pattern.LITERAL);
        }

        public Pool getPool() {
            return pool;
        }

        public int getConnections() {
            return pool.getMaxSize();
        }

        public void setConnections(int connections) {
            pool.setMaxSize(connections);
        }

        public void setPoolIdle(long seconds) {
            pool.setIdle(seconds);
        }

        public void setPrimary(String name) {
            Pool server = new Pool();
            server.setName(name);
            servers.add(server);
        }

        public void setReplicas(List<Pool> replicas) {
            servers.addAll(replicas);
        }

        public Map<String, String> getTags() {
            return tags;
        }

        public void setZone(String zone) {
            tags.put("a", zone);
        }

        public void setLimit(int given) {
            ceiling = given;
        }

        public void setMax(int given) {
            ceiling = given;
        }

        @Override
        public void afterPropertiesSet() {
            tags.put("own", "own");
        }

        @Override
        public String toString() {
            return show(timeoutMillis, compiled, pool, servers, tags, ceiling);
        }
    }

    @ConfigurationProperties("routes")
    @SuppressWarnings("serial")
    static class Routes extends LinkedHashMap<String, String> {}

    @ConfigurationProperties("record")
    record Recorded(String name, Duration timeout, List<String> hosts, Map<String, String> tags, Range range) {}

    record Holder(Live<Recorded> recorded) {

        @Override
        public String toString() {
            return recorded.get().toString();
        }
    }

    @ConfigurationProperties("fixed")
    record Fixed(int size, List<String> hosts) {}

    static class Constructed {
        private final Duration timeout;

        Constructed(@Value("${constructed.timeout:1s}") Duration timeout) {
            this.timeout = timeout;
        }

        @Override
        public String toString() {
            return show(timeout);
        }
    }

    @Component("source")
    @ConfigurationProperties("computed")
    static class Source {
        private int size;

        public int getSize() {
            return size;
        }

        public void setSize(int size) {
            this.size = size;
        }
    }

    static class Computed {
        @Value("#{@source.size * 2}")
        private int twice;

        @Value("#{environment['computed.name']}")
        private String name;

        @Override
        public String toString() {
            return show(twice, name);
        }
    }

    static class Injected {
        @Value("${injected.timeout:1s}")
        private Duration timeout;

        private String name;

        @Value("${injected.name:none}")
        void setName(String name) {
            this.name = "<" + name + ">";
        }

        @Override
        public String toString() {
            return show(timeout, name);
        }
    }
}
