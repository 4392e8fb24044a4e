package dev.confab.nativeimage;

import dev.confab.internal.json.RecordShape;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the records that {@link RecordShape} reflects on: those that match a pattern, and the records in their components. */
final class JsonRecords {

    private JsonRecords() {}

    /** An option lists their components before {@link RecordShape} is reached. */
    static void addOptions(List<LibraryClass> classes, Metadata metadata) {
        add(classes, "options\\.\\w+Properties", "dev.confab.internal.options.Option", metadata);
    }

    static void addMessages(List<LibraryClass> classes, Metadata metadata) {
        String names =
                "api\\.message\\..*|api\\.Problem\\$.*|statuspage\\.StatusReport.*|frontend\\.ApiOptions\\$Console";
        add(classes, names, RecordShape.class.getName(), metadata);
    }

    private static void add(List<LibraryClass> classes, String internalNames, String ifReached, Metadata metadata) {
        Pattern names = Pattern.compile("dev\\.confab\\.internal\\.(" + internalNames + ")");
        Set<Class<?>> records = new HashSet<>();
        classes.stream()
                .map(LibraryClass::name)
                .filter(names.asMatchPredicate())
                .forEach(name -> collect(LibraryClass.load(name), records));
        records.forEach(type -> metadata.addType(ifReached, type.getName(), Metadata.CONSTRUCTORS, Metadata.METHODS));
    }

    private static void collect(Type type, Set<Class<?>> records) {
        partsOf(type, records).forEach(part -> collect(part, records));
    }

    private static Stream<? extends Type> partsOf(Type type, Set<Class<?>> records) {
        if (type instanceof ParameterizedType generic) {
            return Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()));
        } else if (type instanceof WildcardType wildcard) {
            return Stream.of(wildcard.getUpperBounds());
        } else if (type instanceof Class<?> plain && plain.isSealed()) {
            return Stream.of(plain.getPermittedSubclasses());
        } else if (type instanceof Class<?> plain && plain.isRecord() && records.add(plain)) {
            return Stream.of(plain.getRecordComponents()).map(part -> part.getGenericType());
        }
        return Stream.empty();
    }
}
