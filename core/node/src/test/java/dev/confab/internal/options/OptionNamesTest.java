package dev.confab.internal.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class OptionNamesTest {

    @ParameterizedTest
    @EnumSource
    void shouldKnowTheOptionsOfAllProgramsInEachSpelling(OptionNames names) {
        names.requireKnown(OptionTable.ALL.stream()
                .map(option -> "confab." + option.name())
                .toList());
        names.requireKnown(List.of(
                "confab.dataDirectory",
                "confab.data_directory",
                "confab.seeds[12]",
                "confab.seeds.0",
                "confab.unseal[1].keys[0]",
                "confab.tokens[0].groupsClaim",
                "confab.labels.any.thing",
                "confab.labels[a/b]",
                "confab.limits.NAMESPACE_KEYS",
                "confab.limits[namespace-keys]",
                "confab.limits.\"namespace-keys\"",
                "confab.url",
                "confab.key-file[0]",
                "confab.agent.files[0].command-timeout"));
    }

    @ParameterizedTest
    @CsvSource({
        "data-dir, data-directory",
        "data.directory, data-directory",
        "seed, seeds",
        "bakcups, backups",
        "tls-certificate, tls.certificate",
        "tls.cert, tls.certificate",
        "http-api, http-api.listen",
        "limits.namespace-key, limits.namespace-keys",
        "agent.files[1].chek, agent.files.check"
    })
    void shouldNameTheNearestOption(String typed, String meant) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> OptionNames.WITH_DOTS.requireKnown(List.of("confab." + typed)))
                .withMessageContaining("no option confab." + typed + " (did you mean confab." + meant + "?)");
    }

    @Test
    void shouldTellTyposFromTheSystemPropertiesOfBuilds() {
        assertThat(List.of("seed", "bakcups", "data.directory", "data-dir", "tls.cert", "client.tokenfle", "seed[0]"))
                .allMatch(name -> OptionNames.resemblesOption("confab." + name));
        assertThat(List.of(
                        "releases",
                        "tests",
                        "tests.forks",
                        "version",
                        "jar",
                        "it",
                        "cli.jar",
                        "client.excludes",
                        "seats.seed",
                        "spring-cloud",
                        "maven.home",
                        "deployments",
                        "checkout.timeout"))
                .noneMatch(name -> OptionNames.resemblesOption("confab." + name));
    }

    @ParameterizedTest
    @EnumSource
    void shouldTakeNoOptionForAMistypedVariable(OptionNames names) {
        List<String> variables = OptionTable.ALL.stream()
                .flatMap(option -> Stream.of(option.name(), option.name().replace("-", "")))
                .map(OptionTexts::variable)
                .toList();

        assertThat(names.mistyped(variables)).isEmpty();
        assertThat(names.mistyped(variables(
                        "SEEDS_0 SEEDS_1_ UNSEAL_0_KEYS_1 TOKENS_0_NAME_CLAIM LABELS_ZONE LIMITS_NAMESPACE_KEYS"
                                + " PORT PORT_7600_TCP PORT_7600_UDP_ADDR SERVICE_HOST SERVICE_PORT SERVICE_PORT_GOSSIP NODE_PORT"
                                + " CONFIG URL URL_AUTHORITY TOKEN TOKEN_FILE TOKEN_COMMAND KEY_FILE TIMEOUT JAVA_OPTS"
                                + " FILE NOT_RUNNING VERSION HOME CHECKOUT_TIMEOUT")))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldFindVariablesWithATypoOrCutShort(OptionNames names) {
        List<String> variables = variables(
                "DATA_DIR SEED SEED_0 BAKCUPS TLS_CERT CONFG CLIENT_REPORT UNSEAL_0_KEY LIMITS_NAMESPACE_KEY HTTP_API"
                        + " LABEL_ZONE LABLES_ZONE");

        assertThat(names.mistyped(variables)).isEqualTo(variables);
    }

    private static List<String> variables(String names) {
        return Stream.of(names.split(" ", -1)).map(name -> "CONFAB_" + name).toList();
    }

    @Test
    void shouldNameAllUnknownOptionsAtOnce() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> OptionNames.WITHOUT_DOTS.requireKnown(
                        List.of("confab.xyz", "confab.data.directory", "confab.port")))
                .withMessageStartingWith("there is no option confab.xyz, confab.port; correct or remove them");
    }

    @Test
    void shouldRefuseOnlyAMistypedNamespaceIfThereIsNone() {
        OptionNames.WITH_DOTS.refuseMistypedNamespace(List.of("confab.data-dir", "confab.own", "confab.namespace"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> OptionNames.WITH_DOTS.refuseMistypedNamespace(List.of("confab.namspace")))
                .withMessageContaining("did you mean confab.namespace?");
    }
}
