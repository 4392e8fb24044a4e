package dev.confab.spring;

import dev.confab.Confab;
import jakarta.annotation.PostConstruct;
import java.time.Duration;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** An application that is processed ahead of time; it prints what its beans have after a change. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableConfigurationProperties({AheadOfTimeApplication.Pool.class, AheadOfTimeApplication.Buffer.class})
public class AheadOfTimeApplication {

    /** Properties that change. */
    @ConfigurationProperties("pool")
    public static class Pool {

        private int size = 1;

        public int getSize() {
            return size;
        }

        public void setSize(int size) {
            this.size = size;
        }
    }

    /** Properties from which the start computes something. */
    @ConfigurationProperties("buffer")
    public static class Buffer {

        private int kilobytes;
        private int bytes;

        public void setKilobytes(int kilobytes) {
            this.kilobytes = kilobytes;
        }

        @PostConstruct
        void compute() {
            bytes = kilobytes * 1024;
        }

        public int bytes() {
            return bytes;
        }
    }

    /** A bean with a value, with properties as a whole, and with the node. */
    public static class Greeter {

        @Value("${greeting:none}")
        private String greeting;

        private final Confab confab;
        private final Live<Pool> pool;

        Greeter(Confab confab, Live<Pool> pool) {
            this.confab = confab;
            this.pool = pool;
        }

        String greet() {
            confab.transaction()
                    .put("test", "greeting", "hello")
                    .put("test", "pool.size", "7")
                    .put("test", "audit.enabled", "true")
                    .put("test", "buffer.kilobytes", "2")
                    .commit()
                    .join();
            confab.awaitListeners(Duration.ofSeconds(10));
            return greeting + " " + pool.get().getSize();
        }
    }

    @Bean
    @Lazy
    Greeter greeter(Confab confab, Live<Pool> pool) {
        return new Greeter(confab, pool);
    }

    @Bean
    @ConditionalOnProperty("audit.enabled")
    Object audit() {
        return new Object();
    }

    @Bean
    @ConditionalOnExpression("${cache.size:0} > 0")
    Object cache() {
        return new Object();
    }

    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext context = Application.run(AheadOfTimeApplication.class, arguments)) {
            System.out.println(List.of(context.getBeanDefinitionNames()));
            if (!context.containsBean("confab")) {
                System.out.println("started without a node");
                return;
            }
            System.out.println(context.getBean(Greeter.class).greet() + " "
                    + context.getBean(Pool.class).getSize());
            System.out.println("pending: "
                    + context.getBean(Confab.class).pendingRestarts().join().keys());
        }
    }
}
