package dev.confab.spring;

import dev.confab.internal.spring.source.RuleSyntaxConverter;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.ConfigurableConversionService;

/**
 * Adds {@link RuleSyntaxConverter} to the conversion service of the environment, which Boot uses for beans too, and to the bean that an
 * application may put in its place.
 */
final class RuleSyntaxInitializer
        implements ApplicationContextInitializer<ConfigurableApplicationContext>, BeanPostProcessor {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ConfigurableConversionService service = context.getEnvironment().getConversionService();
        if (!isUnmodifiable(service)) {
            service.addConverter(new RuleSyntaxConverter(service));
        }
        context.getBeanFactory().addBeanPostProcessor(this);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (!beanName.equals(ConfigurableApplicationContext.CONVERSION_SERVICE_BEAN_NAME)
                || !(bean instanceof ConfigurableConversionService given)) {
            return bean;
        }
        ConfigurableConversionService service = isUnmodifiable(given) ? new ApplicationConversionService() : given;
        service.addConverter(new RuleSyntaxConverter(service));
        return service;
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isUnmodifiable(ConversionService service) {
        return service == ApplicationConversionService.getSharedInstance();
    }
}
