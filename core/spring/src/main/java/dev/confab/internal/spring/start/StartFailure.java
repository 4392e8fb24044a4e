package dev.confab.internal.spring.start;

import dev.confab.Confab;
import dev.confab.Explanation.Written;
import dev.confab.history.AuditEntry;
import dev.confab.history.HistoryRange;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.settings.BeanRejections;
import dev.confab.internal.spring.source.BindFailure;
import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.source.PropertyReader;
import dev.confab.internal.spring.source.PropertySnapshot;
import dev.confab.internal.spring.source.SpringLog;
import dev.confab.internal.spring.update.ContextReads;
import dev.confab.internal.spring.update.ValuePoint;
import dev.confab.internal.state.rollout.Candidates;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;

/** Says which values of Confab a start has failed on, and fails the rollouts that brought them. Used once. */
public final class StartFailure {

    private static final int KEYS_MAX = 20;
    private static final Duration HISTORY_WAIT_MAX = Duration.ofSeconds(2);
    private static final Log LOG = SpringLog.of(StartFailure.class);

    private final Confab confab;
    private final ConfabPropertySource source;
    private final Throwable failure;
    private final PropertySnapshot properties;
    private final ContextReads reads;
    private final Set<String> keys = new HashSet<>();
    private final Set<String> candidates = new HashSet<>();
    private Duration historyWait = HISTORY_WAIT_MAX;

    public StartFailure(RunningNode node, ConfigurableApplicationContext context, Throwable failure) {
        this.confab = node.confab();
        this.source = node.properties();
        this.failure = failure;
        this.properties = new PropertySnapshot(context.getEnvironment().getPropertySources());
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        this.reads = new ContextReads(beans, null);
        Stream.of(beans.getBeanDefinitionNames()).forEach(name -> reads.inspect(name, null));
        LayeredValues values = source.beans().values();
        candidates.addAll(Candidates.keys(Candidates.forNode(values.state().candidates()), values.namespaces()));
        keys.addAll(properties.keys());
        keys.addAll(candidates);
    }

    /** If Spring names no property, any candidate that the application binds may be the cause. */
    public void report() {
        List<PropertyReader> named = namedReaders();
        String reason = BindFailure.reason(failure);
        if (!named.isEmpty()) {
            List<String> causes = keysOf(named.stream());
            causes.stream()
                    .limit(KEYS_MAX)
                    .forEach(key -> LOG.error("the start failed on {}: {}", describe(key), reason));
            source.beans().failRollouts(causes, "its start failed on " + BeanRejections.listed(causes) + ": " + reason);
            return;
        }
        String bean = failedBean();
        keysOf(reads.behind(Set.of(bean), properties)).stream()
                .limit(KEYS_MAX)
                .forEach(key -> LOG.error("the start failed at bean {}, which reads {}", bean, describe(key)));
        source.beans().failRollouts(keysOf(reads.all()), "its start failed: " + reason);
    }

    private List<PropertyReader> namedReaders() {
        List<PropertyReader> readers = new ArrayList<>();
        for (ConfigurationPropertyName name : BindFailure.names(failure)) {
            Predicate<ConfigurationPropertyName> isPart = other -> name.equals(other) || name.isAncestorOf(other);
            readers.add(any -> isPart);
        }
        for (Throwable cause : BindFailure.chain(failure)) {
            if (cause instanceof UnsatisfiedDependencyException e && e.getInjectionPoint() != null) {
                ValuePoint.of(e.getInjectionPoint(), false)
                        .ifPresent(point ->
                                reads.behind(point.expression(), properties).forEach(readers::add));
            }
        }
        return readers;
    }

    /** The innermost; empty if the failure is not that of a bean. */
    private String failedBean() {
        return BindFailure.chain(failure).stream()
                .flatMap(cause -> Stream.ofNullable(cause instanceof BeanCreationException e ? e.getBeanName() : null))
                .reduce("", (outer, inner) -> inner);
    }

    /** Candidates come first, since only the first keys are named. */
    private List<String> keysOf(Stream<PropertyReader> readers) {
        return keys.stream()
                .filter(PropertyReader.reaches(readers, properties))
                .sorted(Comparator.comparing((String key) -> !candidates.contains(key))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private String describe(String key) {
        return source.getSource()
                .explain(key)
                .effective()
                .map(held -> key + " of " + held.layer() + " at revision " + held.revision() + " by "
                        + held.commit()
                                .map(Written::author)
                                .or(() -> author(held.revision()))
                                .orElse("an unknown author"))
                .orElse(key + ", which a rollout removes");
    }

    /** A node that has just started has no commits in memory, and a new one gets its history from others a moment later. */
    private Optional<String> author(long revision) {
        try {
            confab.awaitHistory(historyWait);
            historyWait = Duration.ZERO;
            return confab.audit(HistoryRange.last(1).upTo(revision)).entries().stream()
                    .filter(entry -> entry.isCommitted() && entry.revision() == revision)
                    .map(AuditEntry::author)
                    .findFirst();
        } catch (RuntimeException e) { // the history is off, or does not reach back
            return Optional.empty();
        }
    }
}
