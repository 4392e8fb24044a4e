package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.ResealResult;
import dev.confab.Sealing;
import dev.confab.sealing.SealKey;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestSealKey;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretsExamplesTest {

    private static void unseal(ConfabOptions.Builder builder, Path privateKeyFile) {
        builder.unseal("prod/acme", SealKey.pem(privateKeyFile)); // acme.key, in the options of the nodes that read
    }

    private static void seal(Confab confab, Path publicKeyFile) {
        confab.sealing("prod/acme").to(publicKeyFile).join(); // acme.pub
        ConfigMap orders = confab.map("prod/acme/orders");
        orders.put("db.password", "s3cret").join(); // encrypted by this node, with or without the key
    }

    private static void rotate(Confab confab, Path newPublicKeyFile) {
        Sealing sealing = confab.sealing("prod/acme");
        sealing.to(newPublicKeyFile).join();
        ResealResult result = sealing.reseal().join();
        System.out.println(result.toText()); // what still needs an old key
    }

    @Test
    void shouldSealReadAndRotate(@TempDir Path home) {
        TestSealKey old = TestSealKey.generate();
        TestSealKey next = TestSealKey.generate();
        ConfabOptions.Builder options = ConfabOptions.builder();
        unseal(options, old.writePrivate(home.resolve("old.key")));
        unseal(options, next.writePrivate(home.resolve("new.key")));

        try (Confab confab = Confab.start(options.build()).awaitReady(TestCluster.PATIENCE)) {
            seal(confab, old.writePublic(home.resolve("old.pub")));

            assertThat(Printed.by(() -> rotate(confab, next.writePublic(home.resolve("new.pub")))))
                    .contains("resealed to " + next.key().id() + ": 1 rewritten");
            assertThat(confab.map("prod/acme/orders").get("db.password")).contains("s3cret");
        }
    }
}
