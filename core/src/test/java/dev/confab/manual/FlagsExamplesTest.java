package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.model.ImportMode;
import dev.confab.settings.Flag;
import dev.confab.settings.Flags;
import dev.confab.settings.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FlagsExamplesTest {

    private static final class Login {
        private final Flag<Boolean> newLogin;

        Login(Flags flags) {
            this.newLogin = flags.flag("new-login", Boolean.class, false);
        }
    }

    private static boolean read(Confab confab, String userId) {
        Flag<Boolean> newLogin = confab.layered("prod", "web").flag("new-login", Boolean.class, false);

        Subject user = Subject.of(userId).with("tier", "beta"); // once for each request
        boolean isNew = newLogin.get(user);
        return isNew;
    }

    @Test
    void shouldReadTheRulesOfTheGuidesYaml(@TempDir Path home) throws IOException {
        String guide = Files.readString(Repository.ROOT.resolve("docs/guide/flags.md"));
        int start = guide.indexOf("flags:", guide.indexOf("```yaml"));
        Path file = Files.writeString(home.resolve("web.yaml"), guide.substring(start, guide.indexOf("```", start)));
        try (Confab confab = Confab.startInMemory()) {
            assertThat(read(confab, "ann")).isFalse();

            confab.map("prod/web").importFile(file, ImportMode.MERGE).join();

            assertThat(read(confab, "ann")).isTrue();
        }
    }

    @Test
    void shouldTestWithoutANode() {
        Flags flags = Flags.of(Map.of("flags.new-login", "true if id = ann; false"));
        Login login = new Login(flags);

        assertThat(login.newLogin.get(Subject.of("ann"))).isTrue();
        assertThat(login.newLogin.get(Subject.of("bob"))).isFalse();
    }
}
