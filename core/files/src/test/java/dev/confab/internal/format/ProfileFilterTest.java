package dev.confab.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.format.ConfigFile;
import dev.confab.format.ConfigFormat;
import dev.confab.format.ConfigFormatException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ProfileFilterTest {

    private static final List<String[]> PROFILES = List.of(
            new String[] {},
            new String[] {"default"},
            new String[] {"prod"},
            new String[] {"prod", "eu"},
            new String[] {"test", "us"});

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "prod",
                "'!prod'",
                "prod & !eu",
                "(prod | test) & us",
                "'prod & eu, test'",
                "test,prod",
                "[test, eu]",
                "[prod & eu, us]",
                "default",
                "'!default'",
                "''",
                "~",
                "[]",
            })
    void shouldApplyTheDocumentsThatSpringBootApplies(String condition) throws IOException {
        // given
        Path file = Files.writeString(folder.resolve("orders.yml"), """
                a: 1
                b: 1
                ---
                spring.config.activate.on-profile: %s
                a: 2
                c: 2
                ---
                spring:
                  config:
                    activate:
                      onProfile: %s
                b: 3
                """.formatted(condition, condition));

        for (String[] profiles : PROFILES) {
            // when
            Map<String, String> actual = ConfigFile.read(file, profiles);

            // then
            assertThat(actual)
                    .as("%s with %s", condition, List.of(profiles))
                    .isEqualTo(withoutConditions(SpringBoot.application(file, profiles)));
        }
    }

    @Test
    void shouldApplyConditionsOfPropertiesLikeSpringBoot() throws IOException {
        // given
        Path file = Files.writeString(folder.resolve("orders.properties"), """
                a=1
                #---
                spring.config.activate.on-profile=prod & !eu
                a=2
                !---
                spring.config.activate.on-profile[0]=eu
                spring.config.activate.on-profile[1]=us
                a=3
                """);

        for (String[] profiles : PROFILES) {
            // when, then
            assertThat(ConfigFile.read(file, profiles))
                    .isEqualTo(withoutConditions(SpringBoot.application(file, profiles)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.profiles.active: prod",
                "spring.profiles.active: [prod, eu]",
                "spring.profiles.active: [prod, eu]\n---\nspring.profiles.active: [test]",
                "spring.profiles.active: ''",
                "spring.profiles.include: eu",
                "spring.profiles.include: prod\n---\nspring.profiles.include: eu",
                "spring.profiles.default: prod",
                "spring.profiles.default: prod\nspring.profiles.include: eu",
                "spring.profiles.group.prod: [eu]",
                "spring:\n  profiles:\n    active: all\n    group:\n      all: some,eu\n      some: prod\n      prod: all",
                "spring.profiles.group.default: prod",
                "SPRING:\n  PROFILES:\n    ACTIVE: prod",
            })
    void shouldActivateTheProfilesThatAFileNamesLikeSpringBoot(String text) throws IOException {
        // given
        StringBuilder documents = new StringBuilder(text);
        for (String profile : List.of("default", "prod", "eu", "test", "us")) {
            documents.append("\n---\nspring.config.activate.on-profile: ").append(profile);
            documents.append("\nis-").append(profile).append(": true");
        }
        Path file = Files.writeString(folder.resolve("orders.yml"), documents);

        for (String[] profiles : PROFILES) {
            // when, then
            Map<String, String> expected = SpringBoot.application(file, profiles);
            expected.keySet().removeIf(SpringKeys::isAboutProfiles);
            assertThat(ConfigFile.read(file, profiles))
                    .as("%s with %s", text, List.of(profiles))
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: [x]",
                "a: []",
                "a: x,y",
                "a: ''",
                "A: [x]",
                "b: [x]",
                "a[0]: x",
                "a: [x]\n---\na: [y, z]",
                "a: x\n---\na: [y]",
            })
    void shouldTakeAListFromTheHighestDocumentLikeSpringBoot(String text) throws IOException {
        // given
        Path file = Files.writeString(folder.resolve("orders.yml"), "a: [1, 2, 3]\n---\n" + text);

        // when, then
        assertThat(SpringBoot.list("a", ConfigFile.read(file))).isEqualTo(SpringBoot.list("a", file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"max-size", "MAX_SIZE", "max_size", "maxsize"})
    void shouldTakeTheHigherOfTwoSpellingsAndRefuseThemInOneDocument(String spelling) {
        assertThat(parse("pool.maxSize: 1\n---\npool:\n  " + spelling + ": 2", "prod"))
                .isEqualTo(Map.of("pool." + spelling, "2"));
        assertThat(parse("pool.mW: 1\npool.MW: 2\n---\npool.MW: 3", "prod"))
                .isEqualTo(Map.of("pool.mW", "1", "pool.MW", "3"));
        if (!spelling.equals("maxsize")) {
            assertThatThrownBy(() -> parse("pool.maxSize: 1\npool:\n  " + spelling + ": 2", "prod"))
                    .isInstanceOf(ConfigFormatException.class)
                    .hasMessageStartingWith("orders.yml:3:")
                    .hasMessageContaining("pool." + spelling + " besides pool.maxSize");
        }
    }

    @Test
    void shouldApplyTheConditionOfAJsonFileToAllOfIt() {
        // given
        String text = "{\"spring\": {\"config\": {\"activate\": {\"on-profile\": \"prod\"}}}, \"a\": 1}";

        // when, then
        assertThat(ConfigFormat.JSON.parse("a.json", text, Set.of())).isEmpty();
        assertThat(ConfigFormat.JSON.parse("a.json", text, Set.of("prod"))).isEqualTo(Map.of("a", "1"));
    }

    @Test
    void shouldLeaveTheConditionOut() {
        // given
        String text = "spring.config.activate.on-profile: prod\na: 1";

        // when, then
        assertThat(parse(text, "prod")).isEqualTo(Map.of("a", "1"));
        assertThat(SpringBoot.yaml(text)).containsKey("spring.config.activate.on-profile");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: 1\nspring.config.activate.on-cloud-platform: kubernetes",
                "a: 1\nspring.config.activate.on-weekday: monday",
                "a: 1\nspring.profiles: prod",
                "a: 1\nspring.config.activate.on-profile: ${other}",
                "a: 1\nspring.config.activate.on-profile: prod &",
                "a: 1\nspring.config.activate.on-profile: 'prod, '",
                "a: 1\nspring.config.activate: prod",
                "a: 1\nspring.config.import: other.yml",
                "a: 1\nspring.config.import: [other.yml]",
                "a: 1\nspring.profiles.include: ${other}",
                "on-profile:\nspring.profiles.include: eu\nspring.config.activate.on-profile: prod",
                "on-profile:\nspring.profiles.active: eu\nspring.config.activate.on-profile: test",
            })
    void shouldRefuseConditionsThatItCannotDecide(String text) {
        assertThatThrownBy(() -> parse(text, "prod"))
                .isInstanceOf(ConfigFormatException.class)
                .hasMessageStartingWith("orders.yml:2:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a b", "a,b", "!a", "a&b"})
    void shouldRefuseProfilesThatAreNoNames(String profile) {
        assertThatThrownBy(() -> parse("a: 1", profile)).isInstanceOf(IllegalArgumentException.class);
    }

    private static Map<String, String> withoutConditions(Map<String, String> map) {
        map.keySet().removeIf(SpringKeys::isCondition);
        return map;
    }

    private static Map<String, String> parse(String text, String profile) {
        return ConfigFormat.YAML.parse("orders.yml", text, Set.of(profile));
    }
}
