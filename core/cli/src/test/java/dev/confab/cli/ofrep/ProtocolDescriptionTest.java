package dev.confab.cli.ofrep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.confab.cli.ofrep.Caller.Answer;
import dev.confab.internal.json.Json;
import dev.harrel.jsonschema.Validator;
import dev.harrel.jsonschema.ValidatorFactory;
import dev.harrel.jsonschema.providers.SnakeYamlNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Checks answers against {@code service/openapi.yaml} of github.com/open-feature/protocol, which {@code -Dconfab.ofrep.openapi} names. */
final class ProtocolDescriptionTest {
    private final Validator validator = new ValidatorFactory()
            .withJsonNodeFactory(new SnakeYamlNode.Factory())
            .createValidator();

    private Map<String, Object> description;

    @Test
    void shouldAnswerAsTheProtocolDescribes() throws IOException {
        String file = System.getProperty("confab.ofrep.openapi", "");
        assumeTrue(!file.isEmpty(), "-Dconfab.ofrep.openapi does not name the protocol's openapi.yaml");
        // As published, no value is valid: it must match only one of its types, and codeDefaultFlag matches all.
        description = new Yaml()
                .load(Files.readString(Path.of(file))
                        .replaceFirst("- oneOf:(\\s+- \\S+ \\S+/booleanFlag)", "- anyOf:$1")
                        .replaceFirst(" +- \\S+ \\S+/codeDefaultFlag\"\\R", ""));
        Map<String, String> flags = Map.of(
                "a", "true", "b", "1 if id = ann; 2", "c", "0.5 for 99%; 1.0", "d", "x if id = bob; y", "e", "true if");
        try (OfrepFixture fixture = new OfrepFixture("*")) {
            flags.forEach(fixture::set);

            for (String context : List.of("'targetingKey':'ann'", "", "'targetingKey':[]")) {
                check(Caller.PATH, fixture.caller.all(context));
                for (String name : List.of("a", "b", "c", "d", "e", "none")) {
                    check(Caller.PATH + "/{key}", fixture.caller.one(name, context));
                }
            }
        }
    }

    private void check(String route, Answer answer) {
        Object schema = description;
        String status = Integer.toString(answer.status());
        for (String name : List.of(
                "paths",
                route,
                "post",
                "responses",
                status,
                "content",
                answer.header("Content-Type"),
                "schema",
                "$ref")) {
            schema = ((Map<?, ?>) schema).get(name);
        }
        URI place = validator.registerSchema(
                Json.write(Map.of("$ref", schema, "components", description.get("components"))));

        assertThat(validator.validate(place, answer.body()).getErrors())
                .as(answer.body())
                .isEmpty();
    }
}
