package dev.confab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.format.ConfigFile;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.model.Token;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What {@code plan} found and {@code apply} writes. It has only what changes, and no value that is not in the files. Immutable.
 *
 * @param position none of the namespaces may have changed since
 * @param namespaces as the operation takes them: {@code values} and {@code rules} of each, null for what is removed
 */
record PlanFile(String position, Map<String, JsonObject> namespaces) {
    private static final int FORMAT = 1;
    private static final int BYTES_MAX = 256 << 20;

    /** @throws RefusedException if the file is no plan */
    static PlanFile read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            JsonObject json = JsonObject.parse(UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(in.readNBytes(BYTES_MAX)))
                    .toString());
            if (json.number("confabPlan") != FORMAT) {
                throw new IllegalArgumentException(
                        "it is of format " + json.number("confabPlan") + ", and this release reads " + FORMAT);
            }
            json.object("namespaces");
            return new PlanFile(Token.parse(json.text("position")).toString(), json.objectsByName("namespaces"));
        } catch (IOException | IllegalArgumentException e) {
            throw new RefusedException(file + " must be what confab plan --out wrote, but is not: "
                    + (e instanceof IOException ? e : e.getMessage()));
        }
    }

    void write(Path file) {
        ConfigFile.replace(
                file,
                (Json.write(Json.object("confabPlan", FORMAT, "position", position, "namespaces", namespaces)) + "\n")
                        .getBytes(UTF_8));
    }

    /** Returns the request with this plan as its body and its condition. */
    ApiRequest addTo(ApiRequest patch) {
        return patch.withBody("namespaces", namespaces).ifUnchangedSince(position);
    }

    /** The namespaces whose values or rules it changes, as that member says. */
    List<String> changing(String member) {
        return namespaces.entrySet().stream()
                .filter(entry -> !entry.getValue().textsOrNulls(member).isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean changes(String namespace, String key) {
        return namespaces.containsKey(namespace)
                && namespaces.get(namespace).textsOrNulls("values").containsKey(key);
    }
}
