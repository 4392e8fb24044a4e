package dev.confab.internal.spring.rebind;

import dev.confab.internal.spring.rebind.ObjectState.Saved;
import dev.confab.internal.spring.rebind.PropertyCopier.Change;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Corrects what setters did to a live object. A start calls all of them once, on a new object; an update calls only some, and again. That
 * ends differently if two setters write one field, or if one adds to a list. So a field that changed during the update gets the value of the
 * fresh instance, also in nested objects. Made before the first setter is called, and used once.
 */
final class SetterEffects {

    private final Change<Object> bean;
    private final List<BeanProperty> bound;
    private final FieldTree initial;
    private final ObjectState statics;

    SetterEffects(Change<Object> bean, List<BeanProperty> properties) {
        this.bean = bean;
        this.bound = properties.stream()
                .filter(property -> bean.next().child(property.name()).isBound())
                .toList();
        this.initial = FieldTree.of(bean.live());
        this.statics = ObjectState.ofStatics(bean.live().getClass());
    }

    /**
     * @param refused fields of the bean to leave alone
     * @param merged fields of the bean whose contents were merged
     * @param isAliasRemoved whether a property is gone whose setter may have written any field
     */
    void correct(Set<Field> refused, Set<Field> merged, boolean isAliasRemoved) {
        FieldTree now = FieldTree.of(bean.live());
        for (List<Field> path : now.paths()) {
            boolean isDue = now.isChangedSince(initial, path) ? isConfigured(path) : isAliasRemoved && isRebound(path);
            if (isDue && !refused.contains(path.get(0))) {
                correct(path, merged.contains(path.get(0)));
            }
        }
        statics.overwritten().forEach((field, ofTrial) -> {
            long writers = bean.next().children.values().stream()
                    .filter(child -> child.staticDefaults.containsKey(field))
                    .count();
            if (writers > 1 && !Values.isContainer(ofTrial.reference())) {
                ofTrial.restore(field, null);
            }
        });
    }

    /** A setter may do more on an object that is in use, such as reconnect. But the last of two setters may also have written the default. */
    private boolean isConfigured(List<Field> path) {
        Object fresh = contents(bean.next().treeAfter, path);
        return bean.next().hasWritten(path)
                || bean.old().hasWritten(path)
                || (fresh != null && !Values.differ(contents(initial, path), fresh) && mayHaveTwoWriters(path));
    }

    private boolean isRebound(List<Field> path) {
        return (bean.old().hasWritten(path) || bean.next().hasWritten(path))
                && Values.differ(contents(bean.old().treeAfter, path), contents(bean.next().treeAfter, path));
    }

    private boolean mayHaveTwoWriters(List<Field> path) {
        return bound.stream()
                        .filter(each -> each.field() == null || path.get(0).equals(each.field()))
                        .limit(2)
                        .count()
                == 2;
    }

    @SuppressWarnings("ReferenceEquality")
    private void correct(List<Field> path, boolean isMerged) {
        Object liveOwner = FieldTree.ownerOf(path, bean.live());
        Object freshOwner = FieldTree.ownerOf(path, bean.fresh());
        if (liveOwner == null || freshOwner == null || liveOwner == freshOwner) {
            return;
        }
        Field field = path.get(path.size() - 1);
        Object present = ReflectionUtils.getField(field, liveOwner);
        Object fresh = ReflectionUtils.getField(field, freshOwner);
        Object wanted = fresh;
        boolean isUnknown = isOpaque(fresh) && !isMerged && mayHaveTwoWriters(path);
        if (present instanceof Map<?, ?> live && fresh instanceof Map<?, ?> entries) {
            wanted = wantedEntries(path, live, entries, isMerged);
        } else if (present instanceof Collection<?> live && fresh instanceof Collection<?> elements) {
            Collection<?> all = wantedElements(path, live, elements, isMerged);
            isUnknown = !Values.isSame(live, all); // objects without equals() may be in another order
            wanted = all;
        }
        if (Values.differ(present, wanted) || isUnknown) {
            boolean isFreshEnough = !field.getType().isInstance(wanted) || !Values.differ(wanted, fresh);
            ObjectState.set(field, liveOwner, isFreshEnough ? fresh : wanted);
        }
    }

    /** Whether it cannot be compared. A lambda is left out: it would go on reading the fresh instance. */
    private static boolean isOpaque(@Nullable Object value) {
        return value != null
                && !Values.isComparable(value)
                && !value.getClass().isSynthetic()
                && !value.getClass().isAnonymousClass();
    }

    /** Only entries count that the update changed, or that differ between the bindings. */
    private Map<?, ?> wantedEntries(List<Field> path, Map<?, ?> live, Map<?, ?> fresh, boolean isMerged) {
        Map<?, ?> had = entries(contents(initial, path));
        Map<?, ?> old = entries(contents(bean.old().treeAfter, path));
        Map<?, ?> next = entries(fresh);
        Map<Object, Object> wanted = new LinkedHashMap<>(live);
        Set<Object> keys = new LinkedHashSet<>(live.keySet());
        keys.addAll(had.keySet());
        keys.addAll(next.keySet());
        for (Object key : keys) {
            Object value = next.get(key);
            boolean isChanged = Values.differ(had.get(key), wanted.get(key)) || Values.differ(old.get(key), value);
            if (!isChanged || (isMerged && value != null && !BeanUtils.isSimpleValueType(value.getClass()))) {
                continue;
            }
            if (next.containsKey(key)) {
                wanted.put(key, value);
            } else if (had.containsKey(key) && !old.containsKey(key)) { // the application added it
                wanted.put(key, had.get(key));
            } else {
                wanted.remove(key);
            }
        }
        return wanted.equals(live) ? live : Values.mapLike(fresh, wanted);
    }

    /** The fresh elements, then those that the application added. */
    private Collection<?> wantedElements(List<Field> path, Collection<?> live, Collection<?> fresh, boolean isMerged) {
        List<Object> wanted = new ArrayList<>(fresh);
        if (contents(initial, path) instanceof List<?> had
                && contents(bean.old().treeAfter, path) instanceof List<?> old
                && had.size() > old.size()) {
            List<Object> added = Values.without(had, old); // each binding makes its own objects, which may not be equal
            wanted.addAll(Objects.requireNonNullElse(added, had.subList(old.size(), had.size())));
        }
        boolean isComplete = live.size() == wanted.size() && (isMerged || live.containsAll(wanted));
        return isComplete && (isMerged || !(live instanceof List)) ? live : Values.collectionLike(fresh, wanted);
    }

    private static Map<?, ?> entries(@Nullable Object contents) {
        return contents instanceof Map<?, ?> map ? new LinkedHashMap<>(map) : new LinkedHashMap<>();
    }

    private static @Nullable Object contents(FieldTree tree, List<Field> path) {
        Saved saved = tree.get(path);
        return saved == null ? null : saved.contents();
    }
}
