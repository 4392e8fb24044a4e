package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How a difference shows texts of several lines. */
final class TextChangeTest {

    @Test
    void shouldShowEachTextUnderItsOwnTitleAfterTheOtherKeys() {
        ChangeView added = new ChangeView("b", Optional.empty(), Optional.of("new\n"));

        assertThat(diff(change("a", "1\n2\n3\n4\n5\n", "1\n2\n3\n4\nfive\n"), added, change("z", "1", "2")))
                .isEqualTo("""
                --- n@1
                +++ n@2
                -z=1
                +z=2
                --- n@1 a
                +++ n@2 a
                @@ -2,4 +2,4 @@
                 2
                 3
                 4
                -5
                +five
                --- n@1 b (absent)
                +++ n@2 b
                @@ -0,0 +1,1 @@
                +new
                """);
    }

    @Test
    void shouldShowADifferenceInLineBreaksAlone() {
        assertThat(diff(change("k", "a\nb\n", "a\r\nb\n"))).endsWith("-a\n+a\\r\n b\n~only the line breaks differ\n");
        assertThat(diff(change("k", "a\nb", "a\nb\n"))).contains("-b\n\\ No newline at end of file\n+b\n");
    }

    @Test
    void shouldEscapeControlCharactersButNotTabsOrBackslashes() {
        assertThat(diff(change("k\u001b", "\u009b\n", "\u009b\n\t\\.php$ \u001b[2J\n")))
                .contains("n@2 k\\u001b\n", " \\u009b\n+\t\\.php$ \\u001b[2J\n");
    }

    @Test
    void shouldMaskSecretsInContextLinesEvenIfTheyStartOutsideTheHunk() {
        String secrets =
                "-----BEGIN PRIVATE KEY-----\n" + "s3cret\n".repeat(9) + "-----END PRIVATE KEY-----\npassword=s3cret\n";

        assertThat(diff(change("k", secrets + "a\n", secrets + "b\n"), change("token", "s3cret\n1", "s3cret\n2")))
                .contains("+token=<hidden>\n")
                .endsWith(" password=<hidden>\n-a\n+b\n")
                .doesNotContain("s3cret");
    }

    @Test
    void shouldSayThatAHiddenPartDiffers() {
        for (String after : List.of("password=s3cret2\na\n", "password=s3cret2\nb\n")) {
            assertThat(diff(change("k", "password=s3cret1\na\n", after)))
                    .endsWith("~lines with hidden parts differ\n")
                    .doesNotContain("s3cret");
        }
    }

    @Test
    void shouldNumberHunksWithoutContextAsDiffDoes() {
        assertThat(diff(DiffContext.NONE, change("k", "1\n2\n3\n4\n5\n", "1\nnew\n2\n4\nfive\n")))
                .endsWith("k\n@@ -1,0 +2,1 @@\n+new\n@@ -3,1 +3,0 @@\n-3\n@@ -5,1 +5,1 @@\n-5\n+five\n");
    }

    @Test
    void shouldMaskAValueOfOneLineAlike() {
        assertThat(diff(change("k", "--password s3cret", "password=\"s3cret\" user=\"a\"")))
                .endsWith("-k=--password <hidden>\n+k=password=<hidden> user=\"a\"\n");
    }

    @Test
    void shouldShowAValueOfOneLineThatOnlyMentionsASecret() {
        assertThat(diff(change("k", "FROM refresh_token WHERE age < 1", "FROM refresh_token WHERE age > 1")))
                .endsWith("-k=FROM refresh_token WHERE age < 1\n+k=FROM refresh_token WHERE age > 1\n");
    }

    @Test
    void shouldCountALineInWhichOnlyASecretDiffers() {
        assertThat(TextChange.count(change("k", "a\nb\npassword=1\n", "a\npassword=2\n")))
                .isEqualTo("1 line added, 2 removed");
    }

    static ChangeView change(String key, String before, String after) {
        return new ChangeView(key, Optional.of(before), Optional.of(after));
    }

    private static String diff(ChangeView... changes) {
        return diff(DiffContext.THREE_LINES, changes);
    }

    static String diff(DiffContext context, ChangeView... changes) {
        return Diff.text(
                List.of(new DifferenceView("n", "n@1", "n@2", false, List.of(changes), List.of(), List.of())), context);
    }
}
