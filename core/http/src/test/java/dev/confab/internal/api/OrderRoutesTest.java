package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.json.JsonObject;
import org.junit.jupiter.api.Test;

/** The order of keys over HTTP. */
final class OrderRoutesTest extends SharedCluster {

    @Test
    void shouldServeAnImportInItsOrderUnderANewTag() {
        admin.send("PUT namespaces/prod/order {'values':{'a':'1','b':'1'}}").is("200");
        String tag = admin.send("GET namespaces/prod/order")
                .response()
                .headers()
                .firstValue("ETag")
                .orElseThrow();

        admin.send("PUT namespaces/prod/order {'values':{'b':'1','a':'1'}}").is("200");

        assertThat(admin.send("GET namespaces/prod/order", "If-None-Match", tag).text())
                .contains("\"ordered\":true,\"values\":{\"b\"");
        assertThat(admin.send("GET namespaces/prod/order?format=yaml").text()).isEqualTo("b: \"1\"\na: \"1\"\n");
        assertThat(admin.send("GET layers/prod/order?format=properties").text()).startsWith("b=1\na=1\n");
    }

    @Test
    void shouldUndoAValueWithoutALaterMoveAndThenThatMove() {
        admin.send("PUT namespaces/prod/undone {'values':{'c':'1','b':'1','a':'1'}}")
                .is("200");
        long value = revisionOf("PUT namespaces/prod/undone {'values':{'c':'1','b':'1','a':'2'}}");
        long move = revisionOf("PUT namespaces/prod/undone {'values':{'a':'2','c':'1','b':'1'}}");

        admin.send("POST reverts/prod/undone?revision=" + value).is("200");
        assertThat(admin.send("GET namespaces/prod/undone?format=properties").text())
                .isEqualTo("a=1\nc=1\nb=1\n");
        long undo = revisionOf("POST reverts/prod/undone?revision=" + move);

        assertThat(admin.send("GET namespaces/prod/undone?format=properties").text())
                .isEqualTo("c=1\nb=1\na=1\n");
        assertThat(admin.send("GET history/prod/undone").text()).contains("\"rolledBackBy\":" + undo);
    }

    private long revisionOf(String write) {
        return JsonObject.parse(admin.send(write).text()).number("revision");
    }

    @Test
    void shouldSaveTheOrderOfAnEditedText() {
        admin.send("PUT namespaces/prod/edited {'values':{'b':'1','a':'1'}}").is("200");

        assertThat(admin.send(
                                "POST text-changes {'format':'yaml','before':'{b: 1, a: 1}','after':'{a: 1, z: 1, b: 1}'}")
                        .text())
                .contains("\"order\":[\"a\",\"z\",\"b\"],\"moves\":true");
        admin.send("POST transactions {'changes':[{'namespace':'prod/edited','key':'z','value':'1'}],"
                        + "'order':{'prod/edited':['a','z','b']}}")
                .is("200");

        assertThat(admin.send("POST texts/prod/edited {'format':'properties'}").text())
                .contains("a=1\\nz=1\\nb=1");
        assertThat(admin.send("POST texts/prod/edited {'format':'properties','order':['z','b']}")
                        .text())
                .contains("z=1\\nb=1\\na=1");
        admin.send("POST transactions {'changes':[],'order':{'prod/edited':['b','a']},"
                        + "'effectiveAt':'2030-01-01T00:00:00Z'}")
                .is("400 bad-request");
    }
}
