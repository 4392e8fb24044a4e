package dev.confab.openfeature;

import dev.confab.ConfigView;
import dev.confab.internal.flags.FlagText;
import dev.confab.internal.flags.SubjectBuilder;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.ViewAccess;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.settings.FlagLookup;
import dev.confab.settings.FlagReason;
import dev.confab.settings.FlagResult;
import dev.confab.settings.Subject;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.EventProvider;
import dev.openfeature.sdk.ImmutableMetadata;
import dev.openfeature.sdk.Metadata;
import dev.openfeature.sdk.ProviderEvaluation;
import dev.openfeature.sdk.Reason;
import dev.openfeature.sdk.Structure;
import dev.openfeature.sdk.Value;
import dev.openfeature.sdk.exceptions.InvalidContextError;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the {@linkplain dev.confab.settings.Flag flags} of a node or a client for OpenFeature, in this process's memory: {@code
 * OpenFeatureAPI.getInstance().setProviderAndWait(new ConfabProvider(confab.layered("prod", "web")))}.
 *
 * <p>The targeting key is the subject's id, and the attributes are its labels; see docs/reference/openfeature.md. Thread-safe.
 */
public final class ConfabProvider extends EventProvider {

    private static final Duration INITIALIZE_MAX = Duration.ofSeconds(30);

    private final Instance instance;
    private final LayeredView view;
    private final FlagLookup lookup;
    private final Duration initializeMax;
    private volatile @Nullable ProviderEvents events; // written with the lock; null unless initialized

    /** Reads the flags of that map or layered map. */
    public ConfabProvider(ConfigView flags) {
        this(flags, INITIALIZE_MAX);
    }

    ConfabProvider(ConfigView flags, Duration initializeMax) {
        ViewAccess.Parts parts = ViewAccess.VIEW.get().of(Objects.requireNonNull(flags, "flags"));
        this.instance = parts.instance();
        this.view = instance.reads().views().of(parts.layers());
        this.lookup = new FlagLookup(instance.reads().settings(), view);
        this.initializeMax = initializeMax;
    }

    @Override
    public Metadata getMetadata() {
        return () -> "Confab";
    }

    /** Blocks until the node or client has values, and fails after 30 s. The provider then becomes ready when they come. */
    @Override
    public void initialize(@Nullable EvaluationContext context) throws InterruptedException {
        ProviderEvents next = new ProviderEvents(this, instance, view, lookup);
        replaceEvents(next);
        next.start(initializeMax);
    }

    /** Ends the events and closes the flags, but not the node. The provider can be initialized again. */
    @Override
    public void shutdown() {
        // Not super.shutdown(), after which no event can ever be emitted. The SDK's idle threads end by themselves.
        replaceEvents(null);
        lookup.closeAll();
    }

    private synchronized void replaceEvents(@Nullable ProviderEvents next) {
        ProviderEvents before = events;
        if (before != null) {
            before.close();
        }
        events = next;
        if (next != null) {
            next.observe();
        }
    }

    @Override
    public ProviderEvaluation<Boolean> getBooleanEvaluation(
            String name, @Nullable Boolean fallback, @Nullable EvaluationContext context) {
        return evaluate(name, Type.BOOLEAN, fallback, context);
    }

    @Override
    public ProviderEvaluation<String> getStringEvaluation(
            String name, @Nullable String fallback, @Nullable EvaluationContext context) {
        return evaluate(name, Type.STRING, fallback, context);
    }

    @Override
    public ProviderEvaluation<Integer> getIntegerEvaluation(
            String name, @Nullable Integer fallback, @Nullable EvaluationContext context) {
        return evaluate(name, Type.INTEGER, fallback, context);
    }

    @Override
    public ProviderEvaluation<Long> getLongEvaluation(
            String name, @Nullable Long fallback, @Nullable EvaluationContext context) {
        return evaluate(name, Type.LONG, fallback, context);
    }

    @Override
    public ProviderEvaluation<Double> getDoubleEvaluation(
            String name, @Nullable Double fallback, @Nullable EvaluationContext context) {
        return evaluate(name, Type.DOUBLE, fallback, context);
    }

    /** Always gives an error, since no flag has a structure as its value. */
    @Override
    public ProviderEvaluation<Value> getObjectEvaluation(
            String name, @Nullable Value fallback, @Nullable EvaluationContext context) {
        if (!isReady()) {
            return notReady(fallback);
        }
        return lookup.exists(name)
                ? error(fallback, ErrorCode.TYPE_MISMATCH, "no flag is a structure; ask for a string, and parse it")
                : notFound(name, fallback);
    }

    private <T> ProviderEvaluation<T> evaluate(
            String name, Type<T> type, @Nullable T fallback, @Nullable EvaluationContext context) {
        if (!isReady()) {
            return notReady(fallback);
        }
        FlagLookup.Result<T> found = lookup.find(name, type.javaType(), type.unset());
        if (found instanceof FlagLookup.Failed<T> failed) {
            return switch (failed.problem()) {
                case MISSING -> notFound(name, fallback);
                case WRONG_TYPE -> error(fallback, ErrorCode.TYPE_MISMATCH, failed.reason());
                case BAD_RULES -> error(fallback, ErrorCode.PARSE_ERROR, failed.reason());
            };
        }
        FlagResult<T> result = ((FlagLookup.Found<T>) found).flag().explain(subjectOf(context));
        return result.reason() == FlagReason.UNSET ? notFound(name, fallback) : success(result);
    }

    private static Subject subjectOf(@Nullable EvaluationContext context) {
        if (context == null) {
            return Subject.anonymous();
        }
        try {
            return new SubjectBuilder(ConfabProvider::unwrap, Long.MAX_VALUE)
                    .build(context.getTargetingKey(), context.asUnmodifiableMap());
        } catch (IllegalArgumentException e) {
            throw new InvalidContextError(e.getMessage());
        }
    }

    private static @Nullable Object unwrap(Object value) {
        Object content = ((Value) value).asObject();
        return content instanceof Structure structure ? structure.asUnmodifiableMap() : content;
    }

    private boolean isReady() {
        ProviderEvents running = events;
        if (running == null) {
            return false;
        }
        running.onEvaluation();
        return instance.reads().hasValues();
    }

    private static <T> ProviderEvaluation<T> success(FlagResult<T> result) {
        return ProviderEvaluation.<T>builder()
                .value(result.value())
                .variant(result.value().toString())
                .reason(reason(result.reason()).name())
                .flagMetadata(ImmutableMetadata.builder()
                        .addInteger("rule", result.ruleNumber())
                        .build())
                .build();
    }

    private static Reason reason(FlagReason reason) {
        return switch (reason) {
            case EVERYBODY -> Reason.STATIC;
            case CONDITION -> Reason.TARGETING_MATCH;
            case SHARE -> Reason.SPLIT;
            case OTHERWISE, UNSET -> Reason.DEFAULT;
        };
    }

    private static <T> ProviderEvaluation<T> notReady(@Nullable T fallback) {
        return error(fallback, ErrorCode.PROVIDER_NOT_READY, "the provider is not initialized, or has no values yet");
    }

    private <T> ProviderEvaluation<T> notFound(String name, @Nullable T fallback) {
        return error(fallback, ErrorCode.FLAG_NOT_FOUND, "there is no key " + FlagText.PREFIX + name + " in " + view);
    }

    private static <T> ProviderEvaluation<T> error(@Nullable T fallback, ErrorCode code, String message) {
        return ProviderEvaluation.<T>builder()
                .value(fallback)
                .reason(Reason.ERROR.name())
                .errorCode(code)
                .errorMessage(message)
                .build();
    }

    /** @param unset never reaches a caller, whose own default may differ from call to call */
    private record Type<T>(Class<T> javaType, T unset) {

        static final Type<Boolean> BOOLEAN = new Type<>(Boolean.class, false);
        static final Type<String> STRING = new Type<>(String.class, "");
        static final Type<Integer> INTEGER = new Type<>(Integer.class, 0);
        static final Type<Long> LONG = new Type<>(Long.class, 0L);
        static final Type<Double> DOUBLE = new Type<>(Double.class, 0.0);
    }
}
