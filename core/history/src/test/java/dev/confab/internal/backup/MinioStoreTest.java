package dev.confab.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.testing.Minio;
import dev.confab.testing.Sleep;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
final class MinioStoreTest extends BackupStoreContract {

    private static Minio minio;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        minio = new Minio(home);
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(minio).ifPresent(Minio::close);
    }

    @Override
    protected String newLocation(Path home) {
        return minio.newPrefix() + "ä b+&/";
    }

    @Override
    protected int rounds() {
        return 100;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLetAtMostOneClaimWinIfTheServerFailsAtAnyStep(boolean freezes) throws IOException {
        List<List<Claim>> pairs = new ArrayList<>();
        for (int steps = 0; steps < 4; steps++) {
            pairs.add(claims("c" + steps));
            for (int i = 0; i < steps; i++) {
                pairs.get(steps).get(0).step();
            }
        }
        if (freezes) {
            minio.freeze();
        } else {
            minio.close();
        }

        List<List<CompletableFuture<Boolean>>> races =
                pairs.stream().map(BackupStoreContract::race).toList();
        Sleep.atLeast(
                freezes
                        ? BucketClient.SOCKET_TIMEOUT.plusSeconds(1)
                        : Duration.ZERO); // so that the SDK repeats its requests
        minio.resume();

        assertThat(races)
                .allSatisfy(race -> assertThat(race)
                        .filteredOn(
                                claim -> claim.exceptionally(failure -> false).join())
                        .hasSizeBetween(freezes ? 1 : 0, 1));
    }
}
