package io.atomix.utils.logging;

import dev.confab.internal.text.RateLimitedLog;
import dev.confab.internal.raft.engine.RaftThreads;
import io.atomix.storage.StorageException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * Takes the place of the engine's own class, through which the engine logs. What an operator should know of a voter, our classes
 * say in their own words; the engine warns of what is expected, as of a voter that does not answer, again and again. So its warnings
 * are logged as details, whatever the provider and the name of the engine's package. Its errors stay errors, one a minute, but for
 * those that follow from a failed disk. Thread-safe.
 *
 * <p>A proxy stands for the many overloads of {@link Logger}, because SLF4J 1.7 has no base class that does.
 */
public class ContextualLogger extends DelegatingLogger {

    public ContextualLogger(Logger delegate, LoggerContext context) {
        super((Logger) Proxy.newProxyInstance(
                ContextualLogger.class.getClassLoader(),
                new Class<?>[] {Logger.class},
                new Handler(delegate, context, new RateLimitedLog(System::nanoTime))));
    }

    private record Handler(Logger delegate, LoggerContext context, RateLimitedLog errors) implements InvocationHandler {

        @Override
        public Object invoke(Object proxy, Method method, Object[] call) throws ReflectiveOperationException {
            if (call != null && call[call.length - 1] instanceof Throwable caught && RaftThreads.report(Thread.currentThread(), caught)) {
                return null; // the engine would go on after an Error that reached it inside an exception
            }
            return switch (method.getName()) {
                case "trace" -> delegate.isTraceEnabled() ? log(method, call, delegate::trace) : null;
                case "debug", "info", "warn" -> delegate.isDebugEnabled() ? log(method, call, delegate::debug) : null;
                case "error" -> log(method, call, isOfTheDisk(arguments(method, call)) ? delegate::debug : this::error);
                case "isInfoEnabled", "isWarnEnabled" -> delegate.isDebugEnabled();
                default -> method.invoke(delegate, call);
            };
        }

        private Void log(Method method, Object[] call, BiConsumer<String, Throwable> target) {
            FormattingTuple formatted = MessageFormatter.arrayFormat(String.valueOf(call[0]), arguments(method, call));
            target.accept(context + " - " + formatted.getMessage(), formatted.getThrowable());
            return null;
        }

        private void error(String line, Throwable failure) {
            errors.say(count -> delegate.error(line + RateLimitedLog.suffix(count), failure));
        }
    }

    /** What follows the pattern. That comes first, since the engine uses no markers. */
    private static Object[] arguments(Method method, Object[] call) {
        return method.isVarArgs() && call[1] instanceof Object[] all ? all : Arrays.copyOfRange(call, 1, call.length);
    }

    /** The ledger has said that already, and what to do about it. */
    private static boolean isOfTheDisk(Object[] arguments) {
        return Stream.of(arguments)
                .filter(Throwable.class::isInstance)
                .flatMap(thrown -> Stream.iterate((Throwable) thrown, each -> each != null, Throwable::getCause))
                .anyMatch(StorageException.class::isInstance);
    }
}
