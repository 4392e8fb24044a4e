package dev.confab.nativeimage;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.serializers.CollectionSerializer;
import com.esotericsoftware.kryo.serializers.FieldSerializer;
import com.esotericsoftware.kryo.serializers.MapSerializer;
import com.esotericsoftware.kryo.util.UnsafeUtil;
import dev.confab.Confab;
import dev.confab.internal.raft.storage.RaftSerializers;
import io.atomix.utils.serializer.Namespace;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Finds what the Raft engine reflects on. Kryo would skip a field that an image does not list, and write other bytes without an error. */
final class EngineClasses {

    private static final String IF_REACHED = Confab.class.getName();
    private static final int REGISTRATION_IDS_MAX = 1_000;

    /** Kryo has its serializers for these only if it finds each by name. */
    private static final List<String> JDK_TYPES = Stream.concat(
                    Stream.of(
                                    ("Duration Instant LocalDate LocalDateTime LocalTime MonthDay OffsetDateTime OffsetTime Period Year"
                                                    + " YearMonth ZoneId ZoneOffset ZonedDateTime")
                                            .split(" ", -1))
                            .map(name -> "java.time." + name),
                    Stream.of("", "Double", "Int", "Long").map(name -> "java.util.Optional" + name))
            .toList();

    private EngineClasses() {}

    static void add(Metadata metadata) {
        for (Namespace namespace : List.of(RaftSerializers.SERVICE_NAMESPACE, RaftSerializers.PROTOCOL_NAMESPACE)) {
            Kryo kryo = namespace.create();
            IntStream.range(0, REGISTRATION_IDS_MAX)
                    .mapToObj(kryo::getRegistration)
                    .filter(Objects::nonNull)
                    .filter(known -> !known.getType().isPrimitive())
                    .forEach(known -> add(known, metadata));
        }
        JDK_TYPES.forEach(name -> metadata.addType(IF_REACHED, name));
        metadata.addType(IF_REACHED, UnsafeUtil.class.getName(), Metadata.METHODS);
        metadata.addType(IF_REACHED, FieldSerializer.class.getName() + "UnsafeUtilImpl", Metadata.CONSTRUCTORS);
        metadata.addType(IF_REACHED, "sun.misc.Unsafe", Metadata.field("theUnsafe"));
        // For our ContextualLogger.
        metadata.addType(IF_REACHED, Logger.class.getName(), Metadata.PUBLIC_METHODS);
        metadata.addProxy(IF_REACHED, Logger.class.getName());
    }

    private static void add(Registration known, Metadata metadata) {
        Class<?> type = known.getType();
        Serializer<?> serializer = known.getSerializer();
        metadata.addType(IF_REACHED, serializer.getClass().getName(), Metadata.CONSTRUCTORS);
        if (serializer instanceof FieldSerializer) {
            metadata.addType(IF_REACHED, type.getName(), Metadata.CONSTRUCTORS, Metadata.UNSAFE_ALLOCATION);
            Stream.<Class<?>>iterate(type, above -> above != Object.class, Class::getSuperclass)
                    .forEach(above -> metadata.addType(IF_REACHED, above.getName(), Metadata.FIELDS));
        } else if (serializer instanceof CollectionSerializer || serializer instanceof MapSerializer) {
            metadata.addType(IF_REACHED, type.getName(), Metadata.method("<init>"));
        }
    }
}
