package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.spring.update.UpdateRunner;
import dev.confab.spring.LiveApplication.Configured;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.stereotype.Component;

@ExtendWith(LiveApplication.Extension.class)
@Timeout(60)
final class ContextBeansTest {

    private static final Semaphore FREE = new Semaphore(0);

    @Configuration(proxyBeanMethods = false)
    @Import({OnDemand.class, Each.class, Blocking.class, Quick.class, Slow.class})
    static class Beans {}

    @Component
    @Lazy
    static class OnDemand {
        static int made;

        @Value("${beans.size:0}")
        int size;

        OnDemand() {
            made++;
        }
    }

    @Component
    @Scope(BeanDefinition.SCOPE_PROTOTYPE)
    static class Each {
        @Value("${beans.size:0}")
        int size;
    }

    @Component
    @ConfigurationProperties("beans")
    static class Blocking {
        private int size;

        public int getSize() {
            return size;
        }

        public void setSize(int size) throws InterruptedException {
            assertThat(FREE.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
            this.size = size;
        }
    }

    @Component
    @Lazy
    static class Slow implements InitializingBean {
        private static final CountDownLatch IS_BOUND = new CountDownLatch(1);
        private static final CountDownLatch GO_ON = new CountDownLatch(1);

        @Value("${beans.size:0}")
        int size;

        @Override
        public void afterPropertiesSet() throws InterruptedException {
            IS_BOUND.countDown();
            assertThat(GO_ON.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Component
    static class Quick {
        @Value("${beans.size:0}")
        int size;
    }

    @Autowired
    private Configured configured;

    @Autowired
    private ObjectProvider<OnDemand> onDemand;

    @Autowired
    private ObjectProvider<Each> each;

    @Autowired
    private Blocking blocking;

    @Autowired
    private Quick quick;

    @Autowired
    private ApplicationContext context;

    @BeforeEach
    void begin() {
        FREE.release(1_000);
        configured.become(Map.of());
    }

    @Test
    void shouldNotWaitForABeanThatBlocks() {
        FREE.drainPermits();
        configured.write(Map.of("beans.size", "1"));
        await().untilAsserted(() -> assertThat(quick.size).isEqualTo(1));

        configured.write(Map.of("beans.size", "2"));
        await().untilAsserted(() -> assertThat(quick.size).isEqualTo(2));
        assertThat(blocking.getSize()).isZero();

        FREE.release(1_000);
        await().untilAsserted(() -> assertThat(blocking.getSize()).isEqualTo(2));
    }

    @Test
    void shouldLetAwaitListenersWaitForABeanThatBlocks() {
        FREE.drainPermits();
        configured.write(Map.of("beans.size", "7"));
        await().until(FREE::hasQueuedThreads);
        long laterMillis = 5 * UpdateRunner.PATIENCE_MILLIS;
        CompletableFuture.delayedExecutor(laterMillis, TimeUnit.MILLISECONDS).execute(() -> FREE.release(1_000));

        configured.confab().awaitListeners(Duration.ofSeconds(30));

        assertThat(blocking.getSize()).isEqualTo(7);
    }

    @Test
    void shouldMakeNoBeanToUpdateIt() {
        Each first = each.getObject();
        configured.write(Map.of("beans.size", "3"));
        await().untilAsserted(() -> assertThat(quick.size).isEqualTo(3));

        assertThat(OnDemand.made).isZero();
        assertThat(onDemand.getObject().size).isEqualTo(3);
        assertThat(each.getObject().size).isEqualTo(3);
        assertThat(first.size).isZero();

        configured.write(Map.of("beans.size", "4"));
        await().untilAsserted(() -> assertThat(onDemand.getObject().size).isEqualTo(4));
    }

    @Test
    void shouldUpdateABeanThatIsBeingMade() throws Exception {
        CompletableFuture<Slow> slow = CompletableFuture.supplyAsync(() -> context.getBean(Slow.class));
        Slow.IS_BOUND.await();
        configured.write(Map.of("beans.size", "6"));
        await().untilAsserted(() -> assertThat(quick.size).isEqualTo(6));

        Slow.GO_ON.countDown();

        await().untilAsserted(() -> assertThat(slow.join().size).isEqualTo(6));
    }

    @Test
    void shouldUpdateTheBeansOfContextsBelow() {
        try (AnnotationConfigApplicationContext below = new AnnotationConfigApplicationContext()) {
            below.setParent(context);
            below.register(Quick.class);
            below.refresh();

            configured.write(Map.of("beans.size", "5"));

            await().untilAsserted(
                            () -> assertThat(below.getBean(Quick.class).size).isEqualTo(5));
        }
    }

    @Test
    void shouldEndWithTheLastOfManyChanges() {
        for (int i = 0; i <= 200; i++) {
            configured.confab().map("test/live").put("beans.size", "1" + i);
        }

        await().untilAsserted(() -> assertThat(quick.size).isEqualTo(1200));
    }
}
