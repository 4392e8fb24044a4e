package dev.confab.internal.settings;

import static dev.confab.internal.settings.BinderResults.bound;
import static dev.confab.internal.settings.BinderResults.faults;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.settings.Default;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Getters, and what the Kotlin compiler makes of properties. */
final class BinderGetterTest {

    interface Pool {
        @Default("1")
        int getSize();

        default boolean isEnabled() {
            return false;
        }
    }

    interface Shop {
        @Default("none")
        String getURL();

        default Pool getMain() {
            return () -> 5;
        }

        List<Pool> getSpares();

        Map<String, Pool> getPools();
    }

    /** As Kotlin compiles bodies with {@code -jvm-default=disable}. */
    interface Compiled {
        int getSize();

        List<Integer> getSizes();

        int times(int factor);

        final class DefaultImpls {
            private DefaultImpls() {}

            public static int getSize(Compiled self) {
                return 3;
            }

            public static List<Integer> getSizes(Compiled self) {
                return List.of(self.times(2));
            }

            public static int times(Compiled self, int factor) {
                return self.getSize() * factor;
            }
        }
    }

    interface Inheriting extends Compiled {}

    record Annotated(int size) {
        @Default("3")
        @Override
        public int size() {
            return size;
        }
    }

    @Test
    void shouldBindGettersAtEveryDepth() {
        Shop shop = bound(bind(
                Shop.class,
                "url",
                "u",
                "main.enabled",
                "true",
                "spares[0].size",
                "2",
                "pools.eu.red.size",
                "3",
                "pools.eu.blue.getSize",
                "4"));

        assertThat(shop.getURL()).isEqualTo("u");
        assertThat(shop.getMain().isEnabled()).isTrue();
        assertThat(shop.getMain().getSize()).isEqualTo(5);
        assertThat(shop.getSpares()).map(Pool::getSize).containsExactly(2);
        assertThat(shop.getPools().keySet()).containsExactly("eu.blue", "eu.red");
        assertThat(shop.getPools().values()).map(Pool::getSize).containsExactly(4, 3);
    }

    @Test
    void shouldNameTheKeyOfABadValueAsItWasWritten() {
        assertThat(faults(bind(Pool.class, "size", "many", "is-enabled", "perhaps")))
                .map(BindingError::key)
                .containsExactly("size", "is-enabled");
    }

    @Test
    void shouldNotTakeOtherWordsForGetters() {
        assertThat(PropertyNames.byMethod(List.of("issuer", "getaway", "get", "is", "read-timeout")))
                .isEmpty();
    }

    @Test
    void shouldGiveEachKeyToOneMethod() {
        assertThat(PropertyNames.byMethod(List.of("getURL", "url", "isSsl", "getSsl")))
                .isEqualTo(Map.of("getSsl", "ssl"));
    }

    @Test
    void shouldRejectAKeyForAKotlinValueClass() {
        String getter = "getTimeout-UwyO8pc";
        String property = PropertyNames.byMethod(List.of(getter)).getOrDefault(getter, getter);
        ComponentReader number = new ComponentReader.Scalar(TypeDecoder.of(Long.class));
        BoundType.Component timeout = new BoundType.Component(getter, property, number, any -> 0L, 0L, null);
        ComponentTexts texts = new ComponentTexts(MapTexts.of("timeout", "5"));

        assertThat(new BoundType(List.of(timeout), values -> "made", null).read("", null, texts))
                .isNull();
        assertThat(texts.faults()).singleElement().asString().contains("timeout", "value class");
    }

    @Test
    void shouldUseBodiesThatKotlinPutsIntoANestedClass() {
        assertThat(bound(bind(Compiled.class)).getSizes()).containsExactly(6);
        assertThat(bound(bind(Inheriting.class, "size", "4")).getSizes()).containsExactly(8);
    }

    @Test
    void shouldFindADefaultOnTheAccessorOfARecord() {
        assertThat(bound(bind(Annotated.class)).size()).isEqualTo(3);
    }

    private static <T> Resolution<T> bind(Class<T> type, String... keysAndTexts) {
        return Binder.of(type).bind(MapTexts.of(keysAndTexts), "");
    }
}
