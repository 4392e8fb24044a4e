package dev.confab.cli.agent;

import dev.confab.format.ConfigFormat;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.settings.BeanRejections;
import dev.confab.internal.settings.BeanRejections.Failure;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One file of the agent: its options, the last values that it took, and why it does not take the present ones. Confined to one thread, but for {@link #reads}. */
final class ManagedFile {
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);

    private final FileOptions options;
    private final Path path;
    private final @Nullable ShellCommand check;
    private final @Nullable ShellCommand reload;
    private volatile Set<String> keysRead = Set.of();
    private TargetFile target;
    private boolean isWritten;
    private @Nullable LayeredValues lastGood;
    private byte @Nullable [] content;
    private @Nullable String secretKey;
    private @Nullable RejectedException rejection;

    /** @throws IllegalArgumentException if the options do not fit together */
    ManagedFile(FileOptions options) {
        if (options.to() == null
                || !options.to().matches(options.key() == null ? "(?i).*\\.(json|ya?ml|properties)" : ".*")) {
            throw new IllegalArgumentException(
                    "--to must be a file that ends with .json, .yaml, .yml or .properties, was "
                            + Objects.requireNonNullElse(options.to(), "missing")
                            + "; for the text of one key, add --key KEY");
        }
        Duration timeout = Objects.requireNonNullElse(options.commandTimeout(), COMMAND_TIMEOUT);
        this.options = options;
        this.path = Path.of(options.to()).toAbsolutePath().normalize();
        this.target = new TargetFile(path, permissions(Objects.requireNonNullElse(options.mode(), "600")));
        this.check = options.check() == null ? null : new ShellCommand("check", options.check(), timeout);
        this.reload = options.reload() == null ? null : new ShellCommand("reload", options.reload(), timeout);
    }

    private static Set<PosixFilePermission> permissions(String octal) {
        if (!octal.matches("0?[4-7][0-7]{2}")) {
            throw new IllegalArgumentException("--mode must let the owner read, in octal, such as 640; was " + octal);
        }
        StringBuilder letters = new StringBuilder();
        for (int bit = 0; bit < 9; bit++) {
            letters.append((Integer.parseInt(octal, 8) & (0400 >> bit)) != 0 ? "rwx".charAt(bit % 3) : '-');
        }
        return PosixFilePermissions.fromString(letters.toString());
    }

    /** Computes the content for these values, or notes why there is none. Returns whether it differs from the last one. */
    boolean render(LayeredValues values) {
        FileContent rendering = new FileContent(values);
        byte[] before = content;
        try {
            content = options.key() == null
                    ? rendering.ofAll(ConfigFormat.of(path), options.quote())
                    : rendering.ofKey(options.key(), options.resolve());
            if (secretKey == null && rendering.secretKey() != null && hasTypes()) {
                Log.of(Agent.class)
                        .warn(
                                "{} gets sealed values such as {} as text, also numbers and booleans; keep those in a layer that is not sealed, or give --quote",
                                path,
                                rendering.secretKey());
            }
            secretKey = rendering.secretKey();
            keysRead = rendering.keysRead();
        } catch (RejectedException e) {
            content = null;
            rejection = e;
            rendering.keysRead().addAll(keysRead); // it has stopped at the first error
            keysRead = rendering.keysRead();
        }
        return !Arrays.equals(before, content);
    }

    private boolean hasTypes() {
        return options.key() == null && !options.quote() && ConfigFormat.of(path) != ConfigFormat.PROPERTIES;
    }

    boolean hasContent() {
        return content != null;
    }

    /** Checks and writes that content, or notes why not. With an objection, the file must have that content already. */
    void install(@Nullable RejectedException objection) throws InterruptedException {
        if (content == null) {
            return;
        }
        rejection = null;
        try {
            target = target.followLinks(path);
            target.deleteTemporaries();
            if (!target.hasContent(content)) {
                if (objection != null) {
                    throw objection;
                }
                requirePrivacy();
                target.replace(content, check, reload != null);
                Log.of(Agent.class).info("wrote {}", path);
            }
            isWritten = true;
        } catch (RuntimeException | IOException e) {
            reject(e);
        }
    }

    private void requirePrivacy() throws IOException {
        if (secretKey != null && !options.exposeSecrets() && target.isWorldReadable()) {
            throw new RejectedException(
                    secretKey,
                    "it is sealed, and all users could read the file; run chmod o-r on the file, or give --expose-secrets");
        }
    }

    /** Returns whether there was an old file. */
    boolean restore() throws IOException {
        boolean isRestored = target.restore();
        isWritten = !isRestored || lastGood != null;
        return isRestored;
    }

    TargetFile target() {
        return target;
    }

    @Nullable
    ShellCommand reload() {
        return reload;
    }

    /** The first reason stays. */
    void reject(Exception cause) {
        String reason = "the file cannot be replaced (" + cause
                + "); its directory must exist and be writable, and the agent must own the file and be in its group";
        if (rejection == null) {
            rejection = cause instanceof RejectedException own ? own : new RejectedException(null, reason);
        }
    }

    boolean isRejected() {
        return rejection != null;
    }

    /** Ends an update. The failure holds back all keys that have changed since the last good values. */
    Optional<Failure> finish(LayeredValues values) {
        LayeredValues good = lastGood;
        if (rejection == null) {
            lastGood = values;
            return Optional.empty();
        }
        Set<String> changed = new HashSet<>(values.keysInOrder());
        changed.addAll(good == null ? Set.of() : good.keysInOrder());
        changed.removeIf(key -> !reads(key) || (good != null && Objects.equals(good.value(key), values.value(key))));
        Set<String> causes = changed.isEmpty() ? Set.of("*") : Set.copyOf(changed); // as after a change of the order
        if (good != null && options.key() == null && !good.orders().equals(values.orders())) {
            changed.add(BeanRejections.ORDER);
        }
        return Optional.of(new Failure(
                path.toString(),
                rejection.key == null ? causes : Set.of(rejection.key),
                changed,
                String.valueOf(rejection.getMessage())));
    }

    /** Whether the file has had values of the cluster since the start. */
    boolean isWritten() {
        return isWritten;
    }

    /** Whether a change of that key can change the file. */
    boolean reads(String key) {
        return options.key() == null || keysRead.contains(KeyGroups.uniform(key));
    }

    Path path() {
        return path;
    }
}
