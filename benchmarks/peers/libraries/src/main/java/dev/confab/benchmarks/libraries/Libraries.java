package dev.confab.benchmarks.libraries;

import com.netflix.archaius.ConfigProxyFactory;
import com.netflix.archaius.DefaultPropertyFactory;
import com.netflix.archaius.api.Property;
import com.netflix.archaius.config.DefaultSettableConfig;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigBeanFactory;
import com.typesafe.config.ConfigFactory;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;

/** Each method returns a library's reads of those values, by the names of {@code LibraryBenchmark.Read}. */
public final class Libraries {

    private Libraries() {}

    public interface PoolProxy {
        int getSize();
    }

    @ConfigMapping(prefix = "pool")
    public interface PoolMapping {
        int size();
    }

    public static final class PoolBean {
        private int size;

        public int getSize() {
            return size;
        }

        public void setSize(int size) {
            this.size = size;
        }
    }

    public static Map<String, ToIntFunction<String>> archaius(Map<String, String> values) {
        DefaultSettableConfig config = new DefaultSettableConfig();
        values.forEach(config::setProperty);
        config.setProperty("archaius.excessiveProxiesLogging.limit", Integer.MAX_VALUE); // or it would time its log
        DefaultPropertyFactory properties = DefaultPropertyFactory.from(config);
        ConfigProxyFactory proxies = new ConfigProxyFactory(config, config.getDecoder(), properties);
        Property<Integer> size = properties.get("pool.size", Integer.class);
        PoolProxy pool = proxies.newProxy(PoolProxy.class, "pool");
        ToIntFunction<String> text = key -> ((String) config.getRawProperty(key)).length();
        return Map.of(
                "TYPED", key -> size.get(),
                "TEXT", text,
                "RECORD", key -> pool.getSize(),
                "TYPED_ANEW", key -> properties.get("pool.size", Integer.class).get(),
                "TEXT_ANEW", text,
                "RECORD_ANEW", key -> proxies.newProxy(PoolProxy.class, "pool").getSize());
    }

    /** Sets system properties, which is the only way to give values to {@code ConfigFactory.load()} without a file. */
    public static Map<String, ToIntFunction<String>> typesafe(Map<String, String> values) {
        values.forEach(System::setProperty);
        ConfigFactory.invalidateCaches();
        Config config = ConfigFactory.load();
        Config numbers = ConfigFactory.parseMap(Map.of("pool.size", config.getInt("pool.size"))); // as from HOCON
        PoolBean pool = ConfigBeanFactory.create(numbers.getConfig("pool"), PoolBean.class);
        ToIntFunction<String> typed = key -> numbers.getInt("pool.size");
        return Map.of(
                "TYPED", typed,
                "TEXT", key -> config.getString(key).length(),
                "RECORD", key -> pool.getSize(),
                "TYPED_ANEW", typed,
                "TEXT_ANEW", key -> ConfigFactory.load().getString(key).length(),
                "RECORD_ANEW",
                        key -> ConfigBeanFactory.create(numbers.getConfig("pool"), PoolBean.class)
                                .getSize());
    }

    public static Map<String, ToIntFunction<String>> smallRye(Map<String, String> values) {
        SmallRyeConfig config = new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(values, "values", 100))
                .withMapping(PoolMapping.class)
                .build();
        ConfigProviderResolver.instance()
                .registerConfig(config, Thread.currentThread().getContextClassLoader());
        PoolMapping pool = config.getConfigMapping(PoolMapping.class);
        ToIntFunction<String> typed = key -> config.getValue("pool.size", Integer.class);
        return Map.of(
                "TYPED", typed,
                "TEXT", key -> config.getConfigValue(key).getValue().length(),
                "RECORD", key -> pool.size(),
                "TYPED_ANEW", typed,
                "TEXT_ANEW",
                        key -> ConfigProvider.getConfig()
                                .getConfigValue(key)
                                .getValue()
                                .length(),
                "RECORD_ANEW", key -> config.getConfigMapping(PoolMapping.class).size());
    }
}
