package dev.confab.internal.spring.update;

import dev.confab.internal.concurrent.Retry;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.spring.source.BindFailure;
import dev.confab.internal.spring.source.BoundNames;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.source.PropertyReader;
import dev.confab.internal.spring.source.PropertySnapshot;
import dev.confab.internal.spring.source.SpringLog;
import dev.confab.internal.text.Log;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.StringUtils;

/** The properties bean of a {@link RefreshableLibrary}. It takes a change together with what the library builds from it, or keeps its old values. */
final class LibraryBean implements Updatable {

    private static final Log LOG = SpringLog.of(LibraryBean.class);

    private final RefreshableLibrary library;
    private final PropertiesBean bean;
    private final BoundNames names;
    private final ConfabPropertySource source;
    private LayeredValues accepted;
    private @Nullable ChangedProperties missed; // since those were accepted
    private @Nullable String refusal;

    LibraryBean(
            RefreshableLibrary library,
            PropertiesBean bean,
            BoundNames names,
            ConfabPropertySource source,
            LayeredValues start) {
        this.library = library;
        this.bean = bean;
        this.names = names;
        this.source = source;
        this.accepted = start;
    }

    /** The properties that a refresh does not apply. */
    PropertyReader fixedKeys(PropertySnapshot start) {
        return now -> names.reads(now)
                .and(name ->
                        !isLive(name, StringUtils.hasText(start.value(name)) && StringUtils.hasText(now.value(name))));
    }

    boolean replaces(String beanName) {
        return library.replaces(beanName);
    }

    BoundNames names() {
        return names;
    }

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return bean.isTouchedBy(changed);
    }

    @Override
    public boolean update(ChangedProperties changed) {
        ChangedProperties all = missed == null ? changed : changed.and(missed);
        missed = all;
        refusal = null;
        boolean isTaken = bean.update(all);
        try {
            if (needsRefresh(all)) {
                library.refresh();
            }
        } catch (RuntimeException | LinkageError e) {
            Retry.rethrowShortage(e);
            refusal = "its refresh failed: " + BindFailure.reasonOfSecret(e); // any of the values may be sealed
            LOG.warn("{} keeps its old values: {}", this, refusal);
            restore(all);
            return false;
        }
        accepted = source.values();
        missed = null;
        return isTaken;
    }

    @Override
    public List<Failure> failures() {
        return refusal == null ? bean.failures() : List.of(new Failure(this::needsRefresh, refusal));
    }

    /** The environment has the old values meanwhile, since the MVC Gateway binds its routes from there. */
    private void restore(ChangedProperties changed) {
        source.at(accepted, () -> {
            bean.update(changed);
            library.recover();
            return true;
        });
    }

    private boolean needsRefresh(ChangedProperties changed) {
        return changed.names().stream().anyMatch(name -> isLive(name, true));
    }

    private boolean isLive(ConfigurationPropertyName name, boolean isSetAtStartAndNow) {
        return names.prefix().isAncestorOf(name)
                && library.isLive(name.subName(names.prefix().getNumberOfElements()), isSetAtStartAndNow);
    }

    @Override
    public String toString() {
        return bean.toString();
    }
}
