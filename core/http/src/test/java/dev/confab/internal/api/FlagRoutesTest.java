package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.api.message.FlagMessages.FlagAnswer;
import dev.confab.internal.api.message.FlagMessages.FlagCheck;
import dev.confab.internal.api.message.FlagMessages.FlagPage;
import dev.confab.internal.api.message.FlagMessages.FlagState;
import dev.confab.internal.api.message.FlagMessages.FlagView;
import dev.confab.settings.Flag;
import dev.confab.settings.FlagReason;
import dev.confab.settings.FlagResult;
import dev.confab.settings.Subject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The list of flags and the trial, and what they keep from a caller. */
@Tag("slow")
final class FlagRoutesTest extends SharedCluster {

    @Test
    void shouldAnswerAsTheApplicationDoes() {
        admin.send("PATCH namespaces/prod/same {'values':{'testers[0]':'u1','testers[1]':'${boss}','boss':'u2'}}")
                .is("200");
        put("prod/same/web", "flags.new-login", "a if id = ${testers}; b for 30%, c for 30% if tier = beta; d");

        try (Flag<String> flag = served.node.layered("prod", "same", "web").flag("newLogin", String.class, "")) {
            for (int i = 0; i < 20; i++) {
                FlagResult<String> own = flag.explain(Subject.of("u" + i).with("tier", "beta"));
                String subject = "{'id':'u" + i + "','labels':{'tier':['beta']}}";
                assertThat(check(admin, "POST flag-trials/prod/same/web?name=newLogin " + subject)
                                .result())
                        .contains(new FlagAnswer(own.value(), own.reason(), own.ruleNumber()));
            }
        }
    }

    @Test
    void shouldShowRulesOfBooleansUnderASecretNameAndNoOthers() {
        put("prod/masks", "flags.passwordless-login", "true if tier = beta; false");
        put("prod/masks", "flags.token", "s3cret if tier = beta; none");
        put("prod/masks", "flags.token-typo", "a if tier = beta s3cret; none");
        put("prod/masks", "flags.url", "https://me:s3cret@host");
        put("secret/masks", "flags.on", "true if id = s3cret; false");

        for (String request : List.of("GET flags/prod/masks", "POST flag-trials/prod/masks?masked=true {}")) {
            FlagPage page = page(admin, request);
            assertThat(page.flags())
                    .extracting(flag -> flag.check().state())
                    .containsExactly(FlagState.VALID, FlagState.HIDDEN, FlagState.INVALID, FlagState.HIDDEN);
            assertThat(page.flags().get(0).check().lines()).containsExactly("true if tier = beta", "false");
            assertThat(page.toString()).doesNotContain("s3cret");
        }
        assertThat(check(admin, "GET flags/secret/masks").state()).isEqualTo(FlagState.SEALED);
    }

    @Test
    void shouldHideRulesOfBooleansThatContainASecret() {
        put("prod/inner", "flags.debug", "true if api-token = s3cret; false");

        assertThat(check(admin, "GET flags/prod/inner").state()).isEqualTo(FlagState.HIDDEN);
    }

    @Test
    void shouldTryOnlyTheKeysThatAnApplicationReads() {
        put("prod/spelled", "flags.a-b", "true");
        put("prod/spelled", "flags.aB", "false");
        put("prod/spelled", "flags.flags.c", "true");
        put("prod/spelled/web", "flags.a-b", "true");

        assertThat(page(admin, "POST flag-trials/prod/spelled {}").flags())
                .extracting(flag -> flag.check().state())
                .containsExactly(FlagState.INVALID, FlagState.INVALID);
        assertThat(page(admin, "POST flag-trials/prod/spelled/web {}").flags())
                .extracting(FlagView::layer)
                .containsExactly("prod/spelled/web");
    }

    @Test
    void shouldAnswerARightGuessAtASecretAsAWrongOne() {
        put("prod/oracle", "db.password", "s3cret");
        put("prod/oracle", "alias", "${db.password}");
        admin.send("PATCH namespaces/prod/oracle {'values':{'items[0]':'${none:${alias}}'}}")
                .is("200");
        put("prod/oracle", "url", "s3cret,https://me:pw@host");
        put("secret/oracle", "names", "s3cret");

        for (String list : List.of("db.password", "DB.PASSWORD:x", "alias", "items", "url", "names")) {
            String request = "POST flag-trials/prod/oracle?name=x&reveal=db.password"
                    + "&layer=prod/oracle&layer=secret/oracle&layer=prod&layer=global"
                    + " {'rules':'true if id = ${" + list + "}; false','id':";
            FlagCheck right = check(admin, request + "'s3cret'}");
            assertThat(right.state()).as(list).isEqualTo(FlagState.UNRESOLVED);
            assertThat(right).isEqualTo(check(admin, request + "'wrong'}"));
        }
    }

    @Test
    void shouldReadNoListOfALayerThatTheCallerMayNotRead() {
        put("prod/foreign", "staff", "ann");
        String request = "POST flag-trials/prod/team?name=x&layer=prod/team&layer=prod/foreign&layer=prod&layer=global"
                + " {'rules':'true if id = ${staff}; false','id':'ann'}";

        assertThat(check(admin, request).result()).contains(new FlagAnswer("true", FlagReason.CONDITION, 1));
        assertThat(check(served.team, request).missingLists()).containsExactly("staff");
        assertThat(page(served.team, request).unreadableLayers()).containsExactly("prod/foreign");
        served.team.send("GET flags/prod/foreign").is("403 denied");
    }

    @Test
    void shouldPointAtTheMistakeOfADraftAndNameASchemaThatRefusesRules() {
        admin.send("PUT schemas/prod/typed {'rules':{'flags.*':'type=boolean'}}")
                .is("200");
        String draft = "POST flag-trials/prod/typed?name=x {'rules':";

        assertThat(check(admin, draft + "'true if a = b c; false'}").index()).contains(14L);
        assertThat(check(admin, draft + "'true if a = b; false'}").warnings())
                .singleElement()
                .asString()
                .contains("checks the whole text");
        assertThat(check(admin, draft + "'true'}").warnings()).isEmpty();
    }

    @Test
    void shouldBoundTheWorkOfAFlagAndOfAPage() {
        put("prod/large", "one", "x".repeat(50_000));
        String items = IntStream.range(0, 100)
                .mapToObj(i -> "'many[" + i + "]':'${one}'")
                .collect(Collectors.joining(","));
        admin.send("PATCH namespaces/prod/large {'values':{" + items + "}}").is("200");
        put("prod/large", "flags.a", "true if id = ${many}; false");
        put("prod/large", "flags.b", "true");

        FlagPage first = page(admin, "GET flags/prod/large");
        assertThat(first.flags().get(0).check().why().orElseThrow()).contains("more than");
        assertThat(page(admin, "GET flags/prod/large?after=" + first.next().orElseThrow())
                        .flags())
                .extracting(FlagView::name)
                .containsExactly("b");
    }

    @Test
    void shouldRefuseASubjectOrADraftThatCannotBeTried() {
        for (String body : List.of(
                "{'labels':{'id':['a']}}",
                "{'labels':{'a':[" + "'b',".repeat(TrialSubject.LABELS_MAX) + "'b']}}",
                "{'id':'" + "x".repeat(TrialSubject.CHARS_MAX + 1) + "'}",
                "{'rules':'true'}")) {
            admin.send("POST flag-trials/prod/none " + body).is("400 bad-request");
        }
    }

    private static void put(String namespace, String key, String value) {
        admin.send("PUT keys/" + namespace + "/" + key + " " + value).is("200");
    }

    private static FlagPage page(ApiClient client, String request) {
        return client.send(request).json().as(FlagPage.class);
    }

    private static FlagCheck check(ApiClient client, String request) {
        return page(client, request).flags().get(0).check();
    }
}
