package dev.confab.internal.text;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LocationAwareLogger;

/**
 * An SLF4J logger whose messages stay on one line: a line break in a key, an author or a reason cannot forge another. As in SLF4J, a last
 * argument that is a {@code Throwable} is logged with its stack trace; a {@link Shortage} is named instead. A line that cannot be written
 * is dropped, and the caller goes on. Thread-safe.
 */
public final class Log {

    private final Logger logger;

    private Log(Logger logger) {
        this.logger = logger;
    }

    public static Log of(Class<?> type) {
        return new Log(LoggerFactory.getLogger(type));
    }

    public static Log named(String name) {
        return new Log(LoggerFactory.getLogger(name));
    }

    public void debug(String format, @Nullable Object... arguments) {
        if (logger.isDebugEnabled()) {
            log(LocationAwareLogger.DEBUG_INT, format, arguments);
        }
    }

    public void info(String format, @Nullable Object... arguments) {
        if (logger.isInfoEnabled()) {
            log(LocationAwareLogger.INFO_INT, format, arguments);
        }
    }

    public void warn(String format, @Nullable Object... arguments) {
        if (logger.isWarnEnabled()) {
            log(LocationAwareLogger.WARN_INT, format, arguments);
        }
    }

    public void error(String format, @Nullable Object... arguments) {
        if (logger.isErrorEnabled()) {
            log(LocationAwareLogger.ERROR_INT, format, arguments);
        }
    }

    private void log(int level, String format, @Nullable Object[] arguments) {
        try {
            FormattingTuple formatted = MessageFormatter.arrayFormat(format, arguments);
            String line = Escapes.line(formatted.getMessage());
            Shortage shortage = Shortage.of(formatted.getThrowable());
            if (shortage == null) {
                write(level, line, formatted.getThrowable());
            } else {
                write(level, line.contains(shortage.text()) ? line : line + " (" + shortage.text() + ")", null);
            }
        } catch (RuntimeException | Error e) {
            // there is no other place to report it
        }
    }

    private void write(int level, String line, @Nullable Throwable failure) {
        if (logger instanceof LocationAwareLogger located) { // which then names our caller as the source of the line
            located.log(null, Log.class.getName(), level, line, null, failure);
            return;
        }
        switch (level) {
            case LocationAwareLogger.DEBUG_INT -> logger.debug(line, failure);
            case LocationAwareLogger.INFO_INT -> logger.info(line, failure);
            case LocationAwareLogger.WARN_INT -> logger.warn(line, failure);
            default -> logger.error(line, failure);
        }
    }
}
