package dev.confab.internal.spring.actuator;

import io.micrometer.observation.Observation;
import io.micrometer.observation.transport.RequestReplyReceiverContext;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reads the observation of a request of Spring MVC or WebFlux. Their types are found by name, so that Confab depends on neither
 * spring-web nor the Servlet API. Immutable.
 */
public abstract class WebStack {

    private static final String SERVLET_CONTEXT =
            "org.springframework.http.server.observation.ServerRequestObservationContext";
    private static final String SERVLET_REQUEST = "jakarta.servlet.ServletRequest";
    private static final String SERVLET_HTTP_REQUEST = "jakarta.servlet.http.HttpServletRequest";
    private static final String SERVLET_RESPONSE = "jakarta.servlet.http.HttpServletResponse";
    private static final String SERVLET_OUTPUT = "jakarta.servlet.ServletResponse";
    private static final String REACTIVE_CONTEXT =
            "org.springframework.http.server.reactive.observation.ServerRequestObservationContext";
    private static final String REACTIVE_REQUEST = "org.springframework.http.server.reactive.ServerHttpRequest";
    private static final String REACTIVE_RESPONSE = "org.springframework.http.server.reactive.ServerHttpResponse";
    private static final String REACTIVE_OUTPUT = "org.springframework.http.ReactiveHttpOutputMessage";
    private static final String STATUS = "org.springframework.http.HttpStatusCode";
    private static final String HANDLER = "org.springframework.web.method.HandlerMethod";

    public static final String MVC = "org.springframework.web.servlet.DispatcherServlet";
    public static final String WEBFLUX = "org.springframework.web.reactive.DispatcherHandler";

    private final @Nullable ClassLoader loader;
    private final Class<?> contextType;
    private final Method beanType;
    private final Method isCommitted;
    private final Method path;

    private WebStack(String contextType, String responseType, Method path, @Nullable ClassLoader loader) {
        this.path = path;
        this.loader = loader;
        this.contextType = ClassUtils.resolveClassName(contextType, loader);
        this.beanType = method(HANDLER, "getBeanType");
        this.isCommitted = method(responseType, "isCommitted");
    }

    public static WebStack servlet(@Nullable ClassLoader loader) {
        return new Servlet(loader);
    }

    public static WebStack reactive(@Nullable ClassLoader loader) {
        return new Reactive(loader);
    }

    /** Returns the types whose methods a native image must keep. Those of a missing stack would name classes that it lacks. */
    public static List<String> calledTypes(@Nullable ClassLoader loader) {
        List<String> types = new ArrayList<>();
        if (ClassUtils.isPresent(MVC, loader)) {
            types.addAll(List.of(
                    SERVLET_CONTEXT, SERVLET_REQUEST, SERVLET_HTTP_REQUEST, SERVLET_RESPONSE, SERVLET_OUTPUT, HANDLER));
        }
        if (ClassUtils.isPresent(WEBFLUX, loader)) {
            types.addAll(
                    List.of(REACTIVE_CONTEXT, REACTIVE_REQUEST, REACTIVE_RESPONSE, REACTIVE_OUTPUT, STATUS, HANDLER));
        }
        return types;
    }

    final boolean isRequest(Observation.Context context) {
        return contextType.isInstance(context);
    }

    /** The class with the method that the request was mapped to; null without one. */
    final @Nullable Class<?> handlerType(Observation.Context context) {
        Object handler = handler(context);
        return beanType.getDeclaringClass().isInstance(handler) ? (Class<?>) call(beanType, handler) : null;
    }

    abstract @Nullable Object handler(Observation.Context context);

    final String path(Observation.Context context) {
        return String.valueOf(call(path, exchange(context).getCarrier()));
    }

    abstract int status(Observation.Context context);

    /** Whether the first byte of the answer is on its way. */
    final boolean isCommitted(Observation.Context context) {
        return Objects.equals(call(isCommitted, exchange(context).getResponse()), true);
    }

    /** Whether the server gave the request up because its connection had closed. */
    abstract boolean isCancelled(Observation.Context context);

    /** Whether an exception handler has answered the context's error. */
    abstract boolean isErrorHandled(Observation.Context context);

    void onError(Observation.Context context) {}

    final Method method(String type, String name, Class<?>... parameters) {
        return method(loader, type, name, parameters);
    }

    static Method method(@Nullable ClassLoader loader, String type, String name, Class<?>... parameters) {
        return ClassUtils.getMethod(ClassUtils.resolveClassName(type, loader), name, parameters);
    }

    private static @Nullable Object call(Method method, @Nullable Object target, Object... arguments) {
        return target == null ? null : ReflectionUtils.invokeMethod(method, target, arguments);
    }

    private static RequestReplyReceiverContext<?, ?> exchange(Observation.Context context) {
        return (RequestReplyReceiverContext<?, ?>) context;
    }

    private static final class Servlet extends WebStack {

        private final Method attribute = method(SERVLET_REQUEST, "getAttribute", String.class);
        private final Method status = method(SERVLET_RESPONSE, "getStatus");

        Servlet(@Nullable ClassLoader loader) {
            super(SERVLET_CONTEXT, SERVLET_OUTPUT, method(loader, SERVLET_HTTP_REQUEST, "getRequestURI"), loader);
        }

        @Override
        @Nullable
        Object handler(Observation.Context context) {
            return attribute(context, "org.springframework.web.servlet.HandlerMapping.bestMatchingHandler");
        }

        @Override
        int status(Observation.Context context) {
            return call(status, exchange(context).getResponse()) instanceof Integer code ? code : 200;
        }

        @Override
        boolean isCancelled(Observation.Context context) {
            return false;
        }

        @Override
        boolean isErrorHandled(Observation.Context context) {
            return attribute(context, MVC + ".EXCEPTION") != null;
        }

        private @Nullable Object attribute(Observation.Context context, String name) {
            return call(attribute, exchange(context).getCarrier(), name);
        }
    }

    private static final class Reactive extends WebStack {

        private final Method attributes = method(REACTIVE_CONTEXT, "getAttributes");
        private final Method isAborted = method(REACTIVE_CONTEXT, "isConnectionAborted");
        private final Method status = method(REACTIVE_RESPONSE, "getStatusCode");
        private final Method code = method(STATUS, "value");

        Reactive(@Nullable ClassLoader loader) {
            super(REACTIVE_CONTEXT, REACTIVE_OUTPUT, method(loader, REACTIVE_REQUEST, "getPath"), loader);
        }

        @Override
        @Nullable
        Object handler(Observation.Context context) {
            return ((Map<?, ?>) Objects.requireNonNull(call(attributes, context)))
                    .get("org.springframework.web.reactive.HandlerMapping.bestMatchingHandler");
        }

        @Override
        int status(Observation.Context context) {
            return call(code, call(status, exchange(context).getResponse())) instanceof Integer value ? value : 200;
        }

        @Override
        boolean isCancelled(Observation.Context context) {
            return Objects.equals(call(isAborted, context), true);
        }

        /** WebFlux signals only the errors that were handled. It just stores the others in the context. */
        @Override
        void onError(Observation.Context context) {
            context.put(Reactive.class, true);
        }

        @Override
        boolean isErrorHandled(Observation.Context context) {
            return context.containsKey(Reactive.class);
        }
    }
}
