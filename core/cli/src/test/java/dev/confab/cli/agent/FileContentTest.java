package dev.confab.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.model.ImportMode;
import dev.confab.schema.Rule;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the files of an agent hold. */
@Tag("slow")
final class FileContentTest {
    private AgentBench bench;

    @BeforeEach
    void start(@TempDir Path home) {
        bench = new AgentBench(Confab.startInMemory(), home);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldNestAllLayersInOrderInEachFormat() {
        // given
        bench.confab.map("prod").put("db.host", "db.internal").join();
        bench.confab.map("prod").put("hosts[2]", "of the lower layer").join();
        set("rules[/admin/**].role=admin;db.url=pg://${db.host}/$${x};rules[/**].role=user;hosts[1]=b;hosts[0]=ä");

        // when
        bench.follow(bench.files(List.of("to=~/a.yaml"), List.of("to=~/a.json"), List.of("to=~/a.properties")));

        // then
        assertThat(bench.read("a.yaml")).isEqualTo("""
                rules:
                  "/admin/**":
                    role: "admin"
                  "/**":
                    role: "user"
                db:
                  url: "pg://db.internal/${x}"
                  host: "db.internal"
                hosts:
                  - "ä"
                  - "b"
                """);
        assertThat(json())
                .isEqualTo("{'rules':{'/admin/**':{'role':'admin'},'/**':{'role':'user'}},"
                        + "'db':{'url':'pg://db.internal/${x}','host':'db.internal'},'hosts':['ä','b']}");
        assertThat(bench.read("a.properties")).contains("db.url=pg://db.internal/${x}\n", "hosts[0]=\\u00");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a=true;b=-12;c=0.5;d=0                     | {'a':true,'b':-12,'c':0.5,'d':0}
            a=007;b=1.10;c=no;d=TRUE;e=1e3;f=-0;g=null | {'a':'007','b':'1.10','c':'no','d':'TRUE','e':'1e3','f':'-0','g':'null'}
            id=12345678901234567890;tiny=0.0000001     | {'id':'12345678901234567890','tiny':'0.0000001'}
            log.org=a;log.org.web=b                    | {'log':{'org':'a','org.web':'b'}}
            errors[404]=a;errors[500]=b                | {'errors':{'404':'a','500':'b'}}
            a[0][0]=x;a[0][1]=y;a[1][0]=z              | {'a':[['x','y'],['z']]}
            a=;a.b=x                                   | {'a':{'b':'x'}}
            a..b=x;.c=y;d[=z;e[x]f=w                   | {'a..b':'x','.c':'y','d[':'z','e[x]f':'w'}
            """)
    void shouldWriteWithoutASchema(String values, String json) {
        set(values);

        bench.follow("to=~/a.json");

        assertThat(json()).isEqualTo(json);
    }

    @Test
    void shouldFollowTheTypesOfTheSchemasOfAllLayers() {
        // given
        set("zip=10115;max-size=007;price=1.10;on=TRUE;hosts=");
        bench.follow(bench.files(List.of("to=~/a.json"), List.of("to=~/b.yml", "quote=true")));

        // when
        bench.confab.schema("prod").set(Rule.parse("maxSize", "type=integer")).join();
        bench.confab
                .schema(AgentBench.NAMESPACE)
                .set(
                        Rule.parse("zip", "type=string"),
                        Rule.parse("price", "type=decimal"),
                        Rule.parse("on", "type=boolean"),
                        Rule.wholeList("hosts"))
                .join();

        // then
        assertThat(bench.rejection()).isEmpty();
        assertThat(json()).isEqualTo("{'zip':'10115','max-size':7,'price':1.10,'on':true,'hosts':[]}");
        assertThat(bench.read("b.yml")).contains("max-size: \"007\"", "\"on\": \"TRUE\"");
        assertThat(bench.put("max-size", "many")).contains("max-size", "expected a whole number");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hosts[2] | c          | its list has no item 1
            hosts    | a,b        | both a value and child keys
            hosts.0  | b          | same place in the file
            url      | ${missing} | the key missing, named by url, has no value
            url      | ${url}     | go in a circle
            url      | ${PATH}    | has no value
            """)
    void shouldKeepTheFileIfTheValuesMakeNone(String key, String value, String reason) {
        set("hosts[0]=a");
        bench.follow("to=~/a.json");

        assertThat(bench.put(key, value)).contains(reason);

        assertThat(json()).isEqualTo("{'hosts':['a']}");
    }

    @Test
    void shouldWriteOneKeyAsItIsUnlessItIsATemplate() {
        // given
        set("conf=server ${host} $${uri};host=a");
        bench.follow(bench.files(List.of("to=~/raw", "key=conf"), List.of("to=~/made", "key=conf", "resolve=true")));

        // when
        assertThat(bench.put("host", "b")).isEmpty();

        // then
        assertThat(bench.read("raw")).isEqualTo("server ${host} $${uri}");
        assertThat(bench.read("made")).isEqualTo("server b ${uri}");
    }

    @Test
    void shouldNotEmptyAFileIfItsKeyOrItsNamespaceGoes() {
        // given
        bench.confab.map("global").put("region", "eu").join();
        set("conf=a");
        bench.follow(bench.files(List.of("to=~/one", "key=conf"), List.of("to=~/a.json")));

        // when
        bench.own.remove("conf").join();

        // then
        assertThat(bench.rejection()).isNotEmpty();
        assertThat(bench.rejected().toString()).contains("no layer has this key", "has no keys");
        assertThat(bench.read("one")).isEqualTo("a");
        assertThat(json()).isEqualTo("{'conf':'a','region':'eu'}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            layers=global,prod/acme/edge | {'smtp-server':{'port':587,'host':'mail'},'smtpServers':2,'tag':'none'}
            prefix=smtpServer            | {'port':587,'host':'mail'}
            keep-placeholders=true       | {'smtp-server':{'port':587,'host':'${host:mail}'},'smtpServers':2,'tag':'${spring.application.name}'}
            """)
    void shouldGetPastAPlaceholderThatOnlySpringResolves(String option, String expected) {
        bench.confab.map("global").put("tag", "none").join();
        bench.confab.map("prod").put("tag", "${spring.application.name}").join();
        set("smtp-server.port=587;smtp-server.host=${host:mail};smtpServers=2");

        bench.follow(bench.files(List.of("to=~/a.json", option), List.of("to=~/frozen.json")));

        assertThat(json()).isEqualTo(expected);
        assertThat(bench.rejected()).singleElement().asString().contains("frozen.json", "--" + option.split("=", 2)[0]);
    }

    @Test
    void shouldReadOnlyWhatItHasChosenAndWhatThatRefersTo() {
        set("smtp.host=${host};host=a;other=1");
        Agent agent = bench.follow("to=~/.env", "prefix=smtp", "layers=prod/acme/edge");

        assertThat(bench.put("host", "b")).isEmpty();

        assertThat(bench.read(".env")).isEqualTo("HOST='b'\n");
        assertThat(agent.binds(AgentBench.NAMESPACE))
                .accepts("host", "smtp.new")
                .rejects("other");
        assertThat(agent.binds("prod")).rejects("smtp.new");
    }

    @Test
    void shouldWriteNoFileForAMistypedChoice() {
        set("smtp.port=587;hosts[0]=a");

        bench.follow(bench.files(List.of("to=~/a.json", "prefix=stmp"), List.of("to=~/b.json", "prefix=hosts")));

        assertThat(bench.rejected().toString()).contains("no key is below stmp", "names a list");
        assertThatThrownBy(() -> bench.follow("to=~/a.json", "layers=dev"))
                .hasMessageContaining("prod/acme,prod,global");
    }

    @Test
    void shouldWriteRulesAsTheyAreIfTheyDoNotResolve() {
        set("testers[0]=ann;staff=bob");
        bench.follow("to=~/a.json");

        assertThat(bench.put("flags.a", "true if id = ${testers}; false")).isEmpty();
        assertThat(bench.put("flags.b", "true if id = ${staff}; false")).isEmpty();
        assertThat(bench.put("flags.c", "true if id = ${none} false")).isEmpty();

        assertThat(json()).contains("id = ${testers};", "id = bob;", "${none}");
        assertThat(bench.put("flags.url", "https://${none}/?a=b")).isNotEmpty();
    }

    private void set(String values) {
        Map<String, String> map = new LinkedHashMap<>();
        for (String pair : values.split(";", -1)) {
            map.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
        }
        bench.own.importValues(map, ImportMode.REPLACE).join();
    }

    private String json() {
        return bench.read("a.json").replaceAll("\n *|(?<=\":) ", "").replace('"', '\'');
    }
}
