package dev.confab.internal.spring.start;

import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.text.Passwords;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;

/** Keeps the secrets among an application's values out of what a failed start prints. Immutable. */
public final class SecretTexts {

    /** Shorter ones are in many messages by chance. */
    private static final int CHARS_MIN = 4;

    private final LayeredValues values;
    private final List<String> texts;

    SecretTexts(LayeredValues values) {
        this.values = values;
        this.texts = values.keysInOrder().stream()
                .filter(this::isSecret)
                .map(key -> String.valueOf(values.value(key)))
                .flatMap(value -> Stream.of(value, passwordIn(value)))
                .flatMap(value -> Stream.of(value, value.replace("$${", "${")))
                .distinct()
                .filter(text -> text.length() >= CHARS_MIN)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /**
     * A context logs its failure before anybody else sees it, so this turns off its warnings.
     *
     * @return what turns them on again
     */
    public static Runnable silenceWarnings(ConfigurableApplicationContext context) {
        String logger = context.getClass().getName();
        if (context.getBeanFactory().getSingleton(LoggingApplicationListener.LOGGING_SYSTEM_BEAN_NAME)
                instanceof LoggingSystem system) {
            LoggerConfiguration before = system.getLoggerConfiguration(logger);
            if (before != null && List.of(LogLevel.INFO, LogLevel.WARN).contains(before.getEffectiveLevel())) {
                system.setLogLevel(logger, LogLevel.ERROR);
                return () -> system.setLogLevel(logger, before.getConfiguredLevel());
            }
        }
        return () -> {};
    }

    /** Whether it is sealed, named like a secret, or has a password in it. */
    boolean isSecret(String key) {
        String value = values.value(key);
        return value != null
                && (values.sealedNamespaceOf(key) != null
                        || !Passwords.shown(key, value).equals(value));
    }

    /** A message may quote a URL in part, or with its placeholders resolved. Several passwords come with what is between them. */
    private static String passwordIn(String value) {
        String masked = Passwords.masked(value);
        int from = masked.indexOf(Passwords.HIDDEN);
        int after = masked.length() - masked.lastIndexOf(Passwords.HIDDEN) - Passwords.HIDDEN.length();
        return from < 0 || from + after > value.length() ? value : value.substring(from, value.length() - after);
    }

    String masked(String text) {
        String masked = text;
        for (String secret : texts) {
            masked = masked.replace(secret, Passwords.HIDDEN);
        }
        return masked;
    }
}
