package dev.confab.nativetest.shop;

import jakarta.annotation.PostConstruct;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Beans that read a value only at the start, each in another way. */
@Configuration(proxyBeanMethods = false)
class StartValues {

    @Component
    static class Threads {

        final int count;

        Threads(@Value("${threads:2}") int count) {
            this.count = count;
        }
    }

    @Component
    static class Copier {

        final String address;

        Copier(DbProperties db, Environment environment) {
            address = environment.getProperty("region") + ":" + db.getPort();
        }
    }

    @ConfigurationProperties("cache")
    static class Cache {

        int size;
        int bytes;

        public void setSize(int size) {
            this.size = size;
        }

        @PostConstruct
        void computeBytes() {
            bytes = size * 1_024;
        }
    }

    @ConfigurationProperties("queue")
    static class Queue {

        int depth;

        public int getDepth() {
            return depth;
        }

        public void setDepth(int depth) {
            this.depth = depth;
        }
    }

    /** The build sees only that this bean is a {@code Runnable}. */
    static final class Worker implements Runnable, InitializingBean {

        private final Queue queue;
        int depth;

        Worker(Queue queue) {
            this.queue = queue;
        }

        @Override
        public void afterPropertiesSet() {
            depth = queue.getDepth();
        }

        @Override
        public void run() {}
    }

    @Bean
    Runnable worker(Queue queue) {
        return new Worker(queue);
    }

    @Bean
    @ConditionalOnProperty("audit.enabled")
    String audit() {
        return "audit";
    }

    @Scheduled(fixedDelayString = "${sweep.every:PT1H}")
    void sweep() {}
}
