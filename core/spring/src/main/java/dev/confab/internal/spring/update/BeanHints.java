package dev.confab.internal.spring.update;

import dev.confab.internal.spring.pool.LoginProperties;
import dev.confab.internal.spring.pool.PoolSizes;
import dev.confab.internal.spring.source.SpringLog;
import dev.confab.internal.text.Log;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.BindableRuntimeHintsRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Registers the reflection hints and class files that Confab needs to inspect and update beans in a native image. It finds them by running
 * the same inspection during the build.
 */
final class BeanHints implements BeanFactoryInitializationAotProcessor {

    private static final Pattern RESOURCE = Pattern.compile("classpath:/?(.+?)/?");
    private static final Log LOG = SpringLog.of(BeanHints.class);

    /** Without Spring Boot, Confab is a plain library and inspects no bean. */
    @Override
    public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
            ConfigurableListableBeanFactory beans) {
        return ClassUtils.isPresent("org.springframework.boot.SpringBootVersion", BeanHints.class.getClassLoader())
                ? (generation, code) -> register(beans, generation.getRuntimeHints())
                : null;
    }

    private static void register(ConfigurableListableBeanFactory beans, RuntimeHints hints) {
        ContextReads reads = new ContextReads(beans, null);
        Stream.of(beans.getBeanDefinitionNames()).forEach(name -> reads.inspect(name, null));
        ClassFiles files = new ClassFiles();
        CallGraph calls = new CallGraph(reads, files);
        BoundTypeHints boundTypes = new BoundTypeHints(hints);
        for (String name : beans.getBeanDefinitionNames()) {
            BeanReads bean = reads.of(name);
            attempt(name, () -> settableIn(bean).forEach(member -> addValue(member, hints)));
            attempt(name, () -> bean.bound().forEach(names -> addProperties(names.type(), hints)));
            attempt(name, () -> boundTypes.addBoundBy(bean.type()));
            attempt(
                    name,
                    () -> loadClassesOfSearches(bean, (RootBeanDefinition) beans.getMergedBeanDefinition(name), calls));
        }
        files.register(hints);
        Stream.of(LoginProperties.class, PoolSizes.class).forEach(ofPool -> addProperties(ofPool, hints));
        beans.getBeanProvider(Environment.class).ifUnique(environment -> addResources(environment, hints));
    }

    /** The files that the application's own properties name. */
    private static void addResources(Environment environment, RuntimeHints hints) {
        for (String option : List.of("confab.bundle", "confab.initial-values")) {
            attempt(option, () -> {
                Matcher resource = RESOURCE.matcher(environment.getProperty(option, ""));
                if (resource.matches()) {
                    hints.resources().registerPattern(resource.group(1)).registerPattern(resource.group(1) + "/**");
                }
            });
        }
    }

    /** A member may name an optional class, and a property an unset variable. That must fail neither the build nor the other steps. */
    private static void attempt(String name, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("cannot register all that {} needs in a native image", name, e);
        }
    }

    /** Its fields and setters with {@code @Value}. */
    private static Stream<Member> settableIn(BeanReads bean) {
        return bean.points().stream()
                .filter(ValuePoint::isSettable)
                .map(point -> point.point().getMember());
    }

    private static void addValue(Member member, RuntimeHints hints) {
        if (member instanceof Field field) {
            hints.reflection().registerField(field);
        } else if (member instanceof Method setter) {
            hints.reflection().registerMethod(setter, ExecutableMode.INVOKE);
        }
    }

    /** Adds to Spring Boot's binding hints what a change needs: the constructors of this type, and the fields of it and its nested types. */
    private static void addProperties(Class<?> type, RuntimeHints hints) {
        // A constructor with parameters takes either properties or beans.
        BindableRuntimeHintsRegistrar binding = BindableRuntimeHintsRegistrar.forBindables(
                Bindable.of(type), Bindable.of(type).withBindMethod(BindMethod.JAVA_BEAN));
        binding.registerHints(hints); // the type of a Live need not be a bean
        hints.reflection().registerType(type, MemberCategory.INVOKE_DECLARED_CONSTRUCTORS);
        RuntimeHints below = new RuntimeHints();
        binding.registerHints(below);
        below.reflection()
                .typeHints()
                .map(hint -> ClassUtils.resolveClassName(hint.getType().getName(), type.getClassLoader()))
                .filter(part -> part.getClassLoader() != null)
                .forEach(part -> BeanReads.ifLoadable(
                        () -> ReflectionUtils.doWithFields(part, hints.reflection()::registerField)));
    }

    /** Runs the searches of {@link CopiedValues}, only to learn which classes they need. */
    private static void loadClassesOfSearches(BeanReads bean, RootBeanDefinition definition, CallGraph calls) {
        if (!CopiedValues.isMadeByFramework(bean.type(), definition)) {
            calls.from(bean.type(), StartCode.of(bean.type(), definition));
            calls.from(
                    bean.type(),
                    settableIn(bean).filter(Method.class::isInstance).map(Method.class::cast));
        }
    }
}
