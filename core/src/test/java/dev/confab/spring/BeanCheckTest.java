package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.RolloutStatus;
import dev.confab.rollout.Step;
import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

@Tag("cluster")
final class BeanCheckTest {

    @EnableAutoConfiguration
    static class Beans {
        @Value("${mail.retries:3}")
        volatile int retries;

        final CompletableFuture<Void> released = new CompletableFuture<>();

        @Value("${mail.retries:3}")
        void blockOnZero(int count) {
            if (count == 0) {
                released.join();
            }
        }
    }

    @Test
    void shouldAbortARolloutThatABeanRejectsOrHangsOn(@TempDir Path home) {
        try (Confab leader = Confab.start(
                                ConfabOptions.builder().cluster("shop").build())
                        .awaitReady(TestCluster.PATIENCE);
                ConfigurableApplicationContext application = Application.of(Beans.class)
                        .run(
                                "--confab.namespace=mail",
                                "--confab.cluster=shop",
                                "--confab.node=mailer",
                                "--confab.listen=127.0.0.1:"
                                        + TestCluster.freePorts(1).get(0),
                                "--confab.seeds=" + leader.status().address(),
                                "--confab.data-directory=" + home)) {

            assertThat(rollOut(leader, "many").note()).isEqualTo("node mailer: check spring-beans failed");
            assertThat(rollOut(leader, "4").phase()).isEqualTo(RolloutPhase.PROMOTED);
            assertThat(application.getBean(Beans.class).retries).isEqualTo(4);
            assertThat(rollOut(leader, "0").note()).contains("check spring-beans");
            application.getBean(Beans.class).released.complete(null);
        }
    }

    private static RolloutStatus rollOut(Confab confab, String retries) {
        String id = confab.rollout()
                .put("mail", "mail.retries", retries)
                .steps(Step.nodes(1))
                .observe(Duration.ofMillis(1))
                .start()
                .join();
        return confab.rollout(id).awaitEnd(TestCluster.PATIENCE).join();
    }
}
