package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.confab.faulttest.kubernetes.Deployment;
import dev.confab.faulttest.kubernetes.Image;
import dev.confab.faulttest.kubernetes.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The first release of a Deployment has an image that cannot be pulled. Only then do broken pods stay: beside ready pods of an earlier
 * release, the controller removes them by itself. {@link DeploymentTest} has the rest of a Deployment's life.
 */
@Tag("system")
final class MisspeltImageTest {

    private static final int WHOLE_HISTORY = 1_000_000;
    private static final String ADVICE =
            "correct its Deployment and then run kubectl scale replicaset NAME --replicas=0";

    @Test
    void shouldFoundTheClusterOnceTheAdviceIsFollowed(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home)
            throws IOException {
        assumeTrue(Deployment.isPossible(), "each pod needs a loopback address, and 127.0.0.2 cannot be bound");
        try (Deployment deployment = new Deployment(home, 3, WHOLE_HISTORY, new Random())) {
            deployment.maxSurge(3);
            Pod broken = deployment.apply(Image.MISSPELT, 3).get(0);
            List<Pod> corrected = deployment.apply(Image.VOTER, 3);
            assertThat(corrected).hasSize(3);
            deployment.await(
                    "advice",
                    () -> corrected.forEach(pod -> assertThat(pod.waitsFor()).contains(broken.ip(), ADVICE)));

            deployment.scaleDownReplicaSetOf(broken);

            deployment.awaitReplicas();
            deployment.ready().get(0).ask("set hi");
        }
    }
}
