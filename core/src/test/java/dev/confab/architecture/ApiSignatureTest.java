package dev.confab.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What programs see of the API names no internal type. */
class ApiSignatureTest {

    @Test
    void shouldNameNoInternalType() {
        // given
        List<Class<?>> types = ApiTypes.all();

        // when
        List<String> leaks = types.stream()
                .flatMap(ApiSignatureTest::signatures)
                .filter(signature -> signature.contains("dev.confab.internal."))
                .toList();

        // then
        assertThat(types).hasSizeGreaterThan(100);
        assertThat(leaks)
                .as(
                        "Programs must not see internal types. Hide these members, and let internals reach them through ApiAccess")
                .isEmpty();
    }

    /** Returns the supertypes and the visible members of a type, with all that they name. */
    private static Stream<String> signatures(Class<?> type) {
        Stream<String> supertypes = Stream.concat(
                        Stream.ofNullable(type.getGenericSuperclass()), Arrays.stream(type.getGenericInterfaces()))
                .map(supertype -> type.getName() + " is a " + supertype.getTypeName());
        Stream<String> members = Stream.<Member[]>of(
                        type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Arrays::stream)
                .filter(member -> ApiTypes.isVisible(member.getModifiers()) && !member.isSynthetic())
                .map(member -> member instanceof Field field
                        ? field.toGenericString()
                        : ((Executable) member).toGenericString());
        return Stream.concat(supertypes, members);
    }
}
