package dev.confab.cli.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.cli.RefusedException;
import dev.confab.cli.client.ApiRequest;
import dev.confab.format.ConfigFile;
import dev.confab.internal.api.message.PlanMessages.PlanView;
import dev.confab.internal.api.message.PlanMessages.SavedPlan;
import dev.confab.internal.api.message.WriteMessages.PatchBody;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.json.Members;
import dev.confab.internal.text.UserText;
import dev.confab.model.Token;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;

/** The file that {@code plan} writes and {@code apply} reads. */
final class PlanFile {

    private static final int FORMAT = 1;

    /** For a plan that aborts rollouts or has aborted values, both of which 0.3.0 would ignore. */
    private static final int FORMAT_WITH_SAFEGUARDS = 2;

    private static final int BYTES_MAX = 256 << 20;

    /** A larger file is read on only if it begins like a plan, whose members a tool may have sorted. */
    private static final int HEAD_BYTES = 1 << 20;

    private static final Pattern BEGINNING = Pattern.compile("\\s*+\\{[^{}]*\"confabPlan\"");

    private PlanFile() {}

    /** @throws RefusedException if the file is no plan */
    static SavedPlan read(Path file) {
        try (PushbackInputStream in = new PushbackInputStream(Files.newInputStream(file), HEAD_BYTES)) {
            byte[] head = in.readNBytes(HEAD_BYTES);
            if (head.length == HEAD_BYTES
                    && !BEGINNING.matcher(UserText.decodeReplacing(head)).lookingAt()) {
                throw new IllegalArgumentException("it does not begin with the member confabPlan");
            }
            in.unread(head);
            JsonObject json = JsonObject.parse(UserText.decode(file.toString(), in.readNBytes(BYTES_MAX)));
            if (json.number("confabPlan") != FORMAT && json.number("confabPlan") != FORMAT_WITH_SAFEGUARDS) {
                throw new IllegalArgumentException("it is of format " + json.number("confabPlan")
                        + ", and this release reads up to " + FORMAT_WITH_SAFEGUARDS);
            }

            SavedPlan plan = json.as(SavedPlan.class);
            var unused = Token.parse(plan.position());
            return plan;
        } catch (IOException | IllegalArgumentException e) {
            throw new RefusedException(file + " must be what confab plan --out wrote, but is not: "
                    + (e instanceof IOException ? e : e.getMessage()));
        }
    }

    static void write(PlanView view, Path file) {
        SavedPlan plan = view.plan();
        Members json = Json.object(
                        "confabPlan",
                        plan.aborts().isEmpty() && view.abortedValues().isEmpty() ? FORMAT : FORMAT_WITH_SAFEGUARDS)
                .withAll(Json.copyOf(plan));
        ConfigFile.replace(file, Json.line(json).getBytes(UTF_8));
    }

    /** Returns the write of that plan, with its condition. */
    static ApiRequest patch(SavedPlan plan) {
        return ApiRequest.of("PATCH", "namespaces")
                .withBody(new PatchBody(plan.namespaces()))
                .ifUnchangedSince(plan.position());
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
