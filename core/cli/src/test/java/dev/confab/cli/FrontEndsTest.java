package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.ConfabOptions;
import dev.confab.Durability;
import dev.confab.access.Right;
import dev.confab.access.TokenIssuer;
import dev.confab.cli.agent.FileOptions;
import dev.confab.cli.node.NodeCommand;
import dev.confab.cli.node.NodeSettings;
import dev.confab.format.ConfigFormat;
import dev.confab.gossip.DnsDiscovery;
import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.gossip.transport.Tls;
import dev.confab.history.HistoryOptions;
import dev.confab.http.HttpApi;
import dev.confab.internal.framework.NodeLauncher;
import dev.confab.internal.gossip.transport.TlsAccess;
import dev.confab.internal.options.CommandLineNames;
import dev.confab.internal.options.Option;
import dev.confab.internal.options.OptionSource;
import dev.confab.internal.options.OptionTable;
import dev.confab.internal.options.OptionTexts;
import dev.confab.internal.options.TextOptions;
import dev.confab.internal.text.Log;
import dev.confab.model.Limit;
import dev.confab.testing.TestAuthority;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.util.introspection.PropertyOrFieldSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import picocli.CommandLine;

/** Every option means the same in Java, in Spring Boot and in {@code confab node}, however it is spelled. Nothing here starts a node. */
@Tag("slow")
final class FrontEndsTest {

    private static final String COMMON = """
cluster=shop node=n1 listen=127.0.0.1:7700 advertise=127.0.0.2:7700 data-directory=~/data backups=~/backups durability=process
tls.voters=voter,other secret-file=~/secret insecure=true voters=5 voter-patience=7s spread-voters=false labels.zone=a ephemeral=true
http-api.listen=127.0.0.1:7702 http-api.certificate=c http-api.key=k http-api.insecure=true http-api.tokens=ci=t,READ,prod
            http-api.console=true http-api.login.issuer=https://login.invalid http-api.login.client-id=c http-api.login.scope=s http-api.login.audience=a http-api.login.origins=https://tokens.invalid
status-page=127.0.0.1:7701 status-page-beyond-loopback=true write-deadline=8s live-within=9s live-start-within=10s close-within=11s
election-timeout=1s history.enabled=false history.commits=12 history.age=13d history.size=14000000 limits.namespace-keys=15
rollout-require-evidence=true history.on-demand=true http-api.proposals=proposals http-api.approvals=prod http-api.clients-file=clients
""";
    private static final String ISSUER =
            " tokens.issuer=i tokens.audience=a tokens.keys=https://login.invalid/keys tokens.groups-claim=g tokens.name=n tokens.name-claim=e tokens.client-id=c tokens.authority=ca.pem";
    private static final String PEM = " tls.certificate=" + TestAuthority.certificate("voter") + " tls.key="
            + TestAuthority.key("voter") + " tls.authority=" + TestAuthority.authority();
    private static final String STORES =
            " tls.key-store=~/node.p12 tls.key-store-password=changeit tls.trust-store=~/node.p12 tls.trust-store-password=changeit";
    private static final String POD = COMMON + ISSUER + PEM + " discovery=localhost:7700 founders=3";
    private static final String SEEDED = COMMON + ISSUER.replace("tokens", "tokens[0]") + STORES
            + " seeds[0]=127.0.0.3:1 seeds[1]=127.0.0.4:1 single=true";

    @TempDir
    Path home;

    @Test
    void shouldTryEveryOptionOfANode() {
        assertThat(OptionTable.ALL.stream()
                        .filter(option -> !option.isForApplications())
                        .map(Option::name))
                .allSatisfy(name -> assertThat(POD + " " + SEEDED).containsPattern("(^|\\s)" + name + "[=.\\[]"));
    }

    @Test
    void shouldAgreeOnAPod() throws Exception {
        Tls tls = Tls.pem(TestAuthority.certificate("voter"), TestAuthority.key("voter"), TestAuthority.authority());

        assertAgree(
                POD, inJava(tls).discovery(DnsDiscovery.of("localhost:7700")).founders(3));
    }

    @Test
    void shouldAgreeOnListsAndKeyStores() throws Exception {
        Path store = SecureClusterTest.selfSigned(home);
        Tls tls = Tls.pkcs12(store, "changeit".toCharArray(), store, "changeit".toCharArray());

        assertAgree(SEEDED, inJava(tls).seeds("127.0.0.3:1", "127.0.0.4:1").single());
    }

    @Test
    void shouldKeepEachMeaningOfMegabytes() throws Exception {
        Map<String, String> variables = Map.of("CONFAB_HISTORY_SIZE", "64MB");

        assertThat(ofSpring(variables, Map.of()))
                .extracting("node.history.bytesMax")
                .isEqualTo(64L << 20);
        assertThat(ofCommand(variables, Map.of()).options())
                .extracting("node.history.bytesMax")
                .isEqualTo(64_000_000L);
    }

    @Test
    void shouldAgreeOnMebibytesAndOnDurationsOfSeveralUnits() throws Exception {
        Map<String, String> variables = Map.of("CONFAB_HISTORY_SIZE", "96MiB", "CONFAB_LIVE_WITHIN", "1m30s");

        assertThat(List.of(
                        ofSpring(variables, Map.of()),
                        ofCommand(variables, Map.of()).options()))
                .allSatisfy(options -> assertThat(options)
                        .extracting("node.history.bytesMax", "node.liveWithin")
                        .containsExactly(96L << 20, Duration.ofSeconds(90)));
    }

    @Test
    void shouldNameTheVariablesThatANodeDoesNotUse() throws Exception {
        Map<String, String> variables = Map.of(
                "CONFAB_OWN",
                "a",
                "CONFAB_BUNDLE",
                "b",
                "CONFAB_PORT_7600_TCP_ADDR",
                "c",
                "CONFAB_SERVICE_HOST",
                "d",
                "CONFAB_TOKEN",
                "e");

        assertThat(ofCommand(variables, Map.of()).ignored()).containsExactly("CONFAB_BUNDLE", "CONFAB_OWN");
    }

    @Test
    void shouldRefuseAMistypedVariableUnlessItIsEmpty() throws Exception {
        assertThatThrownBy(() -> ofCommand(Map.of("CONFAB_DATA_DIR", "a"), Map.of()))
                .hasMessageContaining("no option CONFAB_DATA_DIR (did you mean CONFAB_DATA_DIRECTORY?)");

        assertThat(ofCommand(Map.of("CONFAB_DATA_DIR", ""), Map.of()).ignored()).containsExactly("CONFAB_DATA_DIR");
    }

    @Test
    void shouldRefuseAnUnknownOptionInTheFileButOnlyNameThoseOfOtherPrograms() throws Exception {
        assertThatThrownBy(() -> ofCommand(Map.of(), Map.of("confab.data-dir", "a")))
                .hasMessageContaining("no option confab.data-dir (did you mean confab.data-directory?)");

        Map<String, String> file = Map.of("confab.namespace", "a", "confab.agent.splay", "1s", "confab.url", "u");
        assertThat(ofCommand(Map.of(), file).ignored()).containsExactly("confab.agent.splay", "confab.namespace");
    }

    @Test
    void shouldKnowEachOptionOfAnAgentsFile() {
        assertThat(CommandLineNames.IN_A_FILE)
                .containsAll(Stream.of(FileOptions.class.getRecordComponents())
                        .map(part -> OptionSource.part("agent.files", part.getName()))
                        .toList());
    }

    @Test
    void shouldGiveADefaultDirectoryOnlyToTheLoneSeedOnLoopback() throws Exception {
        assertThat(directoryOf("--seeds=127.0.0.1:7700", "--cluster=a/b")).isEqualTo(home.resolve(".confab/n@a%2Fb"));
        assertThat(directoryOf("--seeds=n=localhost:7700")).isEqualTo(home.resolve(".confab/n@confab"));
        assertThat(directoryOf("--seeds=127.0.0.1:7700", "--data-directory=own"))
                .isEqualTo(Path.of("own"));
        assertThat(directoryOf("--seeds=127.0.0.1:7701")).isNull();
        assertThat(directoryOf("--single")).isNull();
        assertThat(directoryOf()).isNull();
    }

    private @Nullable Object directoryOf(String... flags) throws IOException {
        Map<String, String> file = Map.of("confab.node", "n", "confab.listen", "127.0.0.1:7700");
        ConfabOptions options =
                ofCommand(Map.of("HOME", home.toString()), file, flags).options();
        return PropertyOrFieldSupport.EXTRACTION.getValueOf("node.dataDirectory", options);
    }

    @Test
    void shouldTurnOnProposalsByAFlag() throws Exception {
        Path token = Files.writeString(home.resolve("ops.token"), "t".repeat(32));

        NodeSettings settings = ofCommand(
                Map.of(),
                Map.of(),
                "--console",
                "--proposals=asked",
                "--approvals=a",
                "--approvals=b",
                "--http-api-token=ops=" + token + ",READ,*");

        assertThat(settings.options()).extracting("httpApi.console.proposals").isEqualTo("asked");
        assertThat(settings.options()).extracting("httpApi.approvals").isEqualTo(List.of("a", "b"));
    }

    private ConfabOptions.Builder inJava(Tls tls) throws IOException {
        return ConfabOptions.builder()
                .cluster("shop")
                .node("n1")
                .listen("127.0.0.1:7700")
                .advertise("127.0.0.2:7700")
                .dataDirectory(home.resolve("data"))
                .backups(home.resolve("backups"))
                .durability(Durability.PROCESS)
                .tls(tls.voters("voter", "other"))
                .secret(ClusterSecret.fromFile(Files.writeString(home.resolve("secret"), "s".repeat(32))))
                .insecure()
                .voters(5)
                .voterPatience(Duration.ofSeconds(7))
                .spreadVoters(false)
                .label("zone", "a")
                .label("program", "confab-node")
                .ephemeral()
                .httpApi(HttpApi.on("127.0.0.1:7702")
                        .tls(Path.of("c"), Path.of("k"))
                        .insecure()
                        .token("ci", Path.of("t"), Right.READ, "prod")
                        .clientsFile(Path.of("clients"))
                        .console("https://login.invalid", "c", "s")
                        .proposals("proposals")
                        .approvals("prod")
                        .loginAudience("a")
                        .loginOrigins("https://tokens.invalid"))
                .statusPage("127.0.0.1:7701")
                .statusPageBeyondLoopback()
                .writeDeadline(Duration.ofSeconds(8))
                .liveWithin(Duration.ofSeconds(9))
                .liveStartWithin(Duration.ofSeconds(10))
                .closeWithin(Duration.ofSeconds(11))
                .rolloutRequireEvidence(true)
                .electionTimeout(Duration.ofSeconds(1))
                .history(new HistoryOptions(false, 12, Duration.ofDays(13), 14_000_000))
                .historyOnDemand(true)
                .limit(Limit.NAMESPACE_KEYS, 15)
                .tokens(TokenIssuer.of("i", "a", "https://login.invalid/keys")
                        .groupsClaim("g")
                        .named("n")
                        .nameClaim("e")
                        .clientId("c")
                        .trusting(Path.of("ca.pem")));
    }

    private void assertAgree(String options, ConfabOptions.Builder java) throws Exception {
        Map<String, ConfabOptions> found = new LinkedHashMap<>();
        for (String dash : List.of("_", "")) {
            Map<String, String> variables = spelled(
                    options,
                    name -> ("confab." + name)
                            .replace("-", dash)
                            .replace("]", "")
                            .replaceAll("[.\\[]", "_")
                            .toUpperCase(Locale.ROOT));
            Map<String, String> file = spelled(
                    options,
                    name -> "confab."
                            + (dash.isEmpty()
                                    ? Pattern.compile("-(.)")
                                            .matcher(name)
                                            .replaceAll(
                                                    letter -> letter.group(1).toUpperCase(Locale.ROOT))
                                    : name));
            found.put("Spring, variables " + dash, ofSpring(variables, Map.of()));
            found.put("Spring, file " + dash, ofSpring(Map.of(), file));
            found.put("node, variables " + dash, ofCommand(variables, Map.of()).options());
            found.put("node, file " + dash, ofCommand(Map.of(), file).options());
            found.put("plain Java, variables " + dash, ofPlainJava(variables));
            found.put("plain Java, properties " + dash, ofPlainJava(file));
            assertThat(ofCommand(variables, file).ignored()).isEmpty();
        }
        found.put("node, flags", ofFlags(spelled(options, name -> "confab." + name)));
        found.forEach((frontEnd, read) -> assertThat(read)
                .as(frontEnd)
                .usingRecursiveComparison()
                .withEqualsForType((one, other) -> describe(one).equals(describe(other)), Tls.class)
                .isEqualTo(java.build()));
    }

    private static String describe(Tls tls) {
        return TlsAccess.TLS.get().voters(tls).names().toString();
    }

    private Map<String, String> spelled(String options, UnaryOperator<String> spelling) {
        return Stream.of(options.replace("~", home.toString()).split("\\s+", -1))
                .map(option -> option.split("=", 2))
                .collect(Collectors.toMap(option -> spelling.apply(option[0]), option -> option[1]));
    }

    /** An option without a flag stays in the file. */
    private ConfabOptions ofFlags(Map<String, String> properties) throws IOException {
        Set<String> known = parser(Map.of())
                .getSubcommands()
                .get("node")
                .getCommandSpec()
                .optionsMap()
                .keySet();
        Map<String, String> file = new HashMap<>(properties);
        List<String> flags = new ArrayList<>();
        properties.forEach((name, value) -> {
            String flag = name.replace("confab.", "--")
                    .replace("api.listen", "api")
                    .replace("api.tokens", "api.token")
                    .replace('.', '-');
            if (known.contains(flag)) {
                flags.add(flag + "=" + file.remove(name));
            }
        });
        assertThat(flags).hasSizeGreaterThan(15);
        return ofCommand(Map.of(), file, flags.toArray(String[]::new)).options();
    }

    private NodeSettings ofCommand(Map<String, String> variables, Map<String, String> file, String... flags)
            throws IOException {
        Path config = Files.writeString(home.resolve("node.properties"), ConfigFormat.PROPERTIES.render(file));
        CommandLine parser = parser(variables);
        parser.parseArgs(Stream.concat(Stream.of("node", "--config=" + config), Stream.of(flags))
                .toArray(String[]::new));
        return parser.getSubcommands().get("node").<NodeCommand>getCommand().settings();
    }

    private static ConfabOptions ofPlainJava(Map<String, String> environment) {
        TextOptions options = new TextOptions(
                OptionTexts.ofProperties(environment),
                OptionTexts.ofVariables(environment),
                OptionTexts.ofProperties(Map.of("confab.labels.program", "confab-node")));
        return new NodeLauncher(options, "", Log.of(NodeLauncher.class)).options();
    }

    private static CommandLine parser(Map<String, String> variables) {
        Console console = new Console(InputStream.nullInputStream(), System.out, System.err, false);
        return CommandTree.of(new ConfabCommand(console, variables), console, List.of("node"));
    }

    private static ConfabOptions ofSpring(Map<String, String> variables, Map<String, String> file)
            throws ReflectiveOperationException {
        ConfigurableEnvironment environment = new AbstractEnvironment() {}; // without this JVM's variables
        Stream.of(
                        new SystemEnvironmentPropertySource("systemEnvironment", Map.copyOf(variables)),
                        new MapPropertySource("file", Map.copyOf(file)),
                        new MapPropertySource("label", Map.of("confab.labels.program", "confab-node")))
                .forEach(environment.getPropertySources()::addLast);
        Method of = Class.forName("dev.confab.internal.spring.start.BoundOptions")
                .getDeclaredMethod("of", Environment.class);
        of.setAccessible(true);
        return new NodeLauncher((OptionSource) of.invoke(null, environment), "", Log.of(NodeLauncher.class)).options();
    }
}
