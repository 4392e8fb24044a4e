package dev.confab.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/** Keeps Spring Boot from giving each application of the tests a pool, which fails without a URL. {@link PoolApplication} adds it by name. */
final class NoDatabaseFilter implements AutoConfigurationImportFilter {

    @Override
    public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
        boolean[] isKept = new boolean[classes.length];
        for (int i = 0; i < classes.length; i++) {
            isKept[i] = !String.valueOf(classes[i]).matches(".*\\.(jdbc|sql|transaction|persistence|dao)\\..*");
        }
        return isKept;
    }
}
