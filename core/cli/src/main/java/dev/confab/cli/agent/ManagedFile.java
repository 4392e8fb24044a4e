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
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One file of the agent: its options, the last values that it took, and why it does not take the present ones. Confined to one thread, but for {@link #reads}. */
final class ManagedFile {
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);

    private final FileOptions options;
    private final Path path;
    private final @Nullable Hook check;
    private final @Nullable Hook reload;
    private volatile Set<String> keysRead = Set.of();
    private TargetFile target;
    private boolean isWritten;
    private @Nullable LayeredValues lastGood;
    private byte @Nullable [] tried;
    private @Nullable Refusal refusal;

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
        this.check = options.check() == null ? null : new Hook("check", options.check(), timeout);
        this.reload = options.reload() == null ? null : new Hook("reload", options.reload(), timeout);
    }

    private static Set<PosixFilePermission> permissions(String octal) {
        if (!octal.matches("0?[4-7][0-7]{2}")) {
            throw new IllegalArgumentException("--mode must let the owner read, in octal, such as 640; was " + octal);
        }
        return Arrays.stream(PosixFilePermission.values())
                .filter(one -> (Integer.parseInt(octal, 8) & (0400 >> one.ordinal())) != 0)
                .collect(Collectors.toSet());
    }

    /**
     * Checks and writes the content for these values, or notes why not. Returns whether there was anything to do.
     *
     * @param isRetry whether content that has failed gets another try
     */
    boolean write(LayeredValues values, boolean isRetry) throws InterruptedException {
        FileContent content = new FileContent(values);
        byte[] before = tried;
        tried = null;
        try {
            target = target.at(path);
            target.deleteDrafts();
            tried = options.key() == null
                    ? content.ofAll(ConfigFormat.of(path), options.quote())
                    : content.ofKey(options.key(), options.resolve());
            if (Arrays.equals(tried, before) && (refusal == null ? target.holds(tried) : !isRetry)) {
                return false;
            }
            refusal = null;
            if (!target.holds(tried)) {
                requirePrivacy(content);
                target.replace(tried, check, reload != null);
                Log.of(Agent.class)
                        .info("wrote {} at revision {}", path, values.state().revision());
            }
            isWritten = true;
        } catch (RuntimeException | IOException e) {
            refuse(e);
        } finally {
            keysRead = content.keysRead().stream().map(KeyGroups::uniform).collect(Collectors.toSet());
        }
        return tried != null;
    }

    private void requirePrivacy(FileContent content) throws IOException {
        if (content.secretKey() != null && !options.exposeSecrets() && target.isWorldReadable()) {
            throw new Refusal(
                    content.secretKey(),
                    "it is sealed, and all users could read the file; run chmod o-r on that, or give --expose-secrets");
        }
    }

    /** Returns whether there was an old file. */
    boolean putBack() throws IOException {
        boolean isBack = target.putBack();
        isWritten = !isBack || lastGood != null;
        return isBack;
    }

    TargetFile target() {
        return target;
    }

    @Nullable
    Hook reload() {
        return reload;
    }

    void refuse(Exception cause) {
        refusal = cause instanceof Refusal own
                ? own
                : new Refusal(
                        null,
                        "it cannot be replaced (" + cause
                                + "); the agent must be its owner, and may need rights in its directory");
    }

    /** Ends an update. The failure holds back all keys that have changed since the last good values. */
    Optional<Failure> finish(LayeredValues values) {
        LayeredValues good = lastGood;
        if (refusal == null) {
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
                toString(),
                refusal.key == null ? causes : Set.of(refusal.key),
                changed,
                String.valueOf(refusal.getMessage())));
    }

    /** Whether the file has had values of the cluster since the start. */
    boolean isWritten() {
        return isWritten;
    }

    /** Whether a change of that key can change the file. */
    boolean reads(String key) {
        return options.key() == null || keysRead.contains(KeyGroups.uniform(key));
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
