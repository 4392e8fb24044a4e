package dev.confab.cli.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.cli.RefusedException;
import dev.confab.cli.client.ApiRequest;
import dev.confab.format.ConfigFile;
import dev.confab.internal.api.message.WriteMessages.NamespacePatch;
import dev.confab.internal.api.message.WriteMessages.PatchBody;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.model.Token;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What {@code plan} found and {@code apply} writes. It has only what changes, and no value that is not in the files. Immutable.
 *
 * @param position none of the namespaces may have changed since
 * @param namespaces as the operation takes them: {@code values} and {@code rules} of each, null for what is removed
 * @param rollouts the ids of all that there were, open or ended
 */
record PlanFile(String position, @Json.Required Map<String, NamespacePatch> namespaces, List<String> rollouts) {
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

            PlanFile plan = json.as(PlanFile.class);
            var unused = Token.parse(plan.position);
            return plan;
        } catch (IOException | IllegalArgumentException e) {
            throw new RefusedException(file + " must be what confab plan --out wrote, but is not: "
                    + (e instanceof IOException ? e : e.getMessage()));
        }
    }

    void write(Path file) {
        ConfigFile.replace(
                file,
                Json.line(Json.object()
                                .with("confabPlan", FORMAT)
                                .with("position", position)
                                .with("namespaces", namespaces)
                                .with("rollouts", rollouts))
                        .getBytes(UTF_8));
    }

    /** Returns the request with this plan as its body and its condition. */
    ApiRequest addTo(ApiRequest patch) {
        return patch.withBody(new PatchBody(namespaces)).ifUnchangedSince(position);
    }

    /** The namespaces whose values or rules it changes, as that member says. */
    List<String> changing(Function<NamespacePatch, Map<String, ?>> member) {
        return namespaces.entrySet().stream()
                .filter(entry -> !member.apply(entry.getValue()).isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The new values of a namespace, with null for a key that is removed. */
    Map<String, @Nullable String> values(String namespace) {
        return namespaces.containsKey(namespace) ? namespaces.get(namespace).newValues() : Map.of();
    }

    /** Deletes the file if it is a plan, so that a script cannot go on with it after a later plan was refused. */
    static void deleteEarlier(Path file) {
        byte[] beginning = "{\"confabPlan\":".getBytes(UTF_8);
        try {
            boolean isPlan;
            try (InputStream in = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    ? Files.newInputStream(file)
                    : InputStream.nullInputStream()) {
                isPlan = Arrays.equals(in.readNBytes(beginning.length), beginning);
            }
            if (isPlan) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("--out must be writable, was " + file + " (" + e + ")", e);
        }
    }
}
