package dev.confab.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UriStructureTest {

    @ParameterizedTest
    @CsvSource({
        "a:, '', / / // ? # @ : [ ] [::1] [::1] b 80 %20 . - _ + ; = ~ ! $ & ( *",
        "a://, '', / ? # @ : [ ] [::1] [::1] [::1] b 80 %20 . - _",
        "a://[, ], : :: :: 1 aB0 1: 1: 1:2:3: 1:2:3: 1.2.3.4 1.2.3.256 . %25 g _ - @ ["
    })
    void shouldAgreeWithThePlatformOnRandomTexts(String begin, String end, String words) {
        String[] parts = words.split(" ", -1);
        Random random = new Random(1);
        Set<Boolean> answers = new HashSet<>();
        for (int i = 0; i < 20_000; i++) {
            String text = Stream.generate(() -> parts[random.nextInt(parts.length)])
                            .limit(random.nextInt(6))
                            .reduce(begin, String::concat)
                    + end;
            boolean isValid = UriText.isAbsolute(text) && UriStructure.isValid(text);
            assertThat(isValid).as(text).isEqualTo(isUri(text));
            answers.add(isValid);
        }
        assertThat(answers).hasSize(2);
    }

    private static boolean isUri(String text) {
        try {
            return new URI(text).isAbsolute();
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
