package dev.confab.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.backup.Pods.Pod;
import dev.confab.testing.FakeS3;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's steps from a directory to a bucket, in virtual time. */
final class BackupMoveTest {

    private static final String GRANTS = ".confab/access/prod";

    private final FakeS3 s3 = new FakeS3();
    private final String bucket = s3.newPrefix();
    private final String directory;
    private final Pods pods;
    private Pod leader;

    BackupMoveTest(@TempDir Path shared) throws IOException {
        directory = shared.toString();
        pods = new Pods(shared);
        leader = pods.start().found();
    }

    @AfterEach
    void stop() {
        s3.close();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "3, false", "4, false", "5, false", "1, true", "2, true", "3, true"})
    @Tag("slow")
    void shouldKeepTheNewestBackupIfAllPodsAreKilledAfterAnyStep(int done, boolean goesBack) {
        // given
        List<Runnable> steps = List.of(
                () -> move(directory, bucket).begin(),
                () -> letLead(bucket),
                () -> letLead(directory),
                () -> letLead(bucket),
                () -> finish(directory, bucket));
        for (Runnable step : steps.subList(0, done)) {
            step.run();
            leader.put(GRANTS, "after " + pods.seconds());
            pods.pass(1);
        }
        assertThat(leader.backups
                        .problem()
                        .filter(text -> text.contains("--finish"))
                        .isPresent())
                .isEqualTo(done < steps.size());
        String kept = goesBack ? directory : bucket;
        String retired = goesBack ? bucket : directory;

        // when
        pods.killAll();
        if (done < steps.size()) {
            assertThat(List.of(objectionIn(kept), objectionIn(retired))).allMatch(text -> text.contains("--finish"));
        }
        finish(retired, kept);

        // then
        assertThat(objectionIn(retired)).contains("retired", kept);
        Pod next = pods.start(kept);
        next.hangs = true;
        pods.pass(30);
        next.hangs = false;
        next.step();
        assertThat(next.claim().orElseThrow().restored().head())
                .isEqualTo(leader.state().head());
    }

    @Test
    @Tag("slow")
    void shouldRefuseToRetireWhatIsUsedOrWasNotMarked() {
        assertThatThrownBy(() -> finish(directory, bucket)).hasMessageContaining("not marked");
        assertThatThrownBy(move(directory, directory)::begin).hasMessageContaining("has files of this cluster");
        assertThat(move(directory, bucket).begin())
                .isEqualTo(move(directory, bucket).begin());

        assertThatThrownBy(move(directory, s3.newPrefix())::begin).hasMessageContaining("being moved");
        assertThatThrownBy(() -> finish(directory, bucket)).hasMessageContaining("a leader still writes");
        assertThat(pods.files(".heartbeat")).hasSize(1);
    }

    @Test
    void shouldNeitherMoveToARetiredLocationNorEndALaterMove() {
        leader.close(true);
        move(directory, bucket).begin();
        finish(directory, bucket);
        assertThatThrownBy(move(bucket, directory)::begin).hasMessageContaining("has files of this cluster");
        String third = s3.newPrefix();
        move(bucket, third).begin();

        assertThatThrownBy(() -> finish(directory, bucket)).hasMessageContaining(third);
        assertThat(objectionIn(bucket)).contains("being moved", "with revision 1");
        assertThat(objectionIn(third)).contains("being moved", "with revision 1");
    }

    private void letLead(String place) {
        leader.kill();
        leader = pods.start(place).follow(leader.state());
        leader.isLeader = true;
        leader.step();
    }

    private String objectionIn(String place) {
        Pod pod = pods.start(place);
        assertThat(pod.claim()).isEmpty();
        pod.kill();
        return pod.backups.objection().orElseThrow();
    }

    private void finish(String from, String to) {
        move(from, to).finish(() -> pods.pass(10));
    }

    private BackupMove move(String from, String to) {
        List<Pod> both = List.of(pods.start(from), pods.start(to));
        both.forEach(Pod::kill);
        return new BackupMove(both.get(0).context, both.get(1).context);
    }
}
