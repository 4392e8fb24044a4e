package dev.confab.internal.spring.source;

import dev.confab.Explanation.Held;
import dev.confab.Explanation.Written;
import dev.confab.LayeredMap;
import org.springframework.boot.origin.Origin;

/**
 * Where a property comes from, as {@code /actuator/env} and messages of failed bindings show it. Looked up when it is shown: Spring Boot asks
 * for the origin at each read of a property. Immutable.
 */
record LayerOrigin(LayeredMap layers, String key) implements Origin {

    /** Namespace, revision and author; the author is left out if this node does not remember the commit. */
    @Override
    public String toString() {
        return layers.explain(key).effective().map(LayerOrigin::text).orElse("no longer in " + layers.name());
    }

    private static String text(Held held) {
        String author = held.commit().map(Written::author).orElse("");
        return held.layer() + " at revision " + held.revision() + (author.isEmpty() ? "" : " by " + author);
    }
}
