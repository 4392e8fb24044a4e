package dev.confab.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.confab.settings.Default;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Methods that an interface has more than once. */
class BinderInheritanceTest {

    interface Reader {
        int size();

        Collection<String> hosts();
    }

    interface Writer {
        @Default("1")
        int size();

        List<String> hosts();
    }

    interface Both extends Reader, Writer {}

    interface Valued<T> {
        T value();

        default Number limit() {
            return 1;
        }
    }

    interface Narrowed extends Valued<Integer> {
        @Override
        @Default("2")
        Integer value();

        @Override
        default Long limit() {
            return 3L;
        }
    }

    interface Larger {
        @Default("2")
        int size();
    }

    interface Undecided extends Writer, Larger {}

    @Test
    void shouldReadAMethodThatIsInheritedTwice() {
        Both both = bind(Both.class, "hosts", "a");

        assertThat(both.size()).isEqualTo(1);
        assertThat(both.hosts()).containsExactly("a");
        assertThat(((Reader) bind(Both.class, "size", "5")).size()).isEqualTo(5);
    }

    @Test
    void shouldReadANarrowedMethodByEitherType() {
        Valued<Integer> unset = bind(Narrowed.class);
        Valued<Integer> set = bind(Narrowed.class, "value", "7", "limit", "8");

        assertThat(List.of(unset.value(), unset.limit(), set.value(), set.limit()))
                .isEqualTo(List.of(2, 3L, 7, 8L));
    }

    @Test
    void shouldRefuseTwoInheritedDefaults() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Binder.of(Undecided.class))
                .withMessageContaining("Undecided.size inherits two values of @Default");
    }

    private static <T> T bind(Class<T> type, String... keysAndTexts) {
        return ((Resolution.Made<T>) Binder.of(type).bind(MapTexts.of(keysAndTexts), "")).value();
    }
}
