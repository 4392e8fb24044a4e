package dev.confab.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Random;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles small programs, and compares their results before and after the rewrite. */
@Tag("slow")
class DesugarTest {
    /** On one line, so that a program's lines keep their numbers. */
    private static final String HEADER =
            "package sample; import java.io.*; import java.util.*; import java.util.function.*;"
                    + " public class Sample { static List<Object> out = new ArrayList<>();"
                    + " static void show(Object... values) { Collections.addAll(out, values); }"
                    + " public static String run() throws Exception { new Sample().body(); return out.toString(); }"
                    + " void body() throws Exception {";

    @TempDir
    private Path directory;

    @Test
    void shouldCaptureValuesOfEverySize() throws Exception {
        expectSameResult("""
                long a = 1L << 40; byte b = -2; double c = 0.5; int[] d = {4}; char e = 'e';
                DoubleFunction<LongFunction<String>> f = x -> y -> "" + a + b + c + d[0] + e + x + y + getClass();
                show(f.apply(6).apply(7));
                """);
    }

    @Test
    void shouldBoxUnboxAndWiden() throws Exception {
        expectSameResult("""
                Function<Integer, String> unboxed = Long::toHexString;
                Function<Character, String> character = Long::toHexString;
                Function<Float, Object> fraction = Math::sqrt;
                Function<Byte, Object> small = Short::reverseBytes;
                BinaryOperator<Boolean> flags = Boolean::logicalXor;
                IntToDoubleFunction widened = Long::reverse;
                IntPredicate boxed = List.of(3)::contains;
                ToLongFunction<Optional<Integer>> generic = Optional::get;
                Consumer<Long> dropped = Long::reverse;
                dropped.accept(1L);
                show(unboxed.apply(-1), character.apply('a'), fraction.apply(0.1f), small.apply((byte) -2));
                show(flags.apply(true, false), widened.applyAsDouble(-2), boxed.test(3), generic.applyAsLong(Optional.of(-5)));
                """);
    }

    @Test
    void shouldRefuseArgumentsOfTheWrongType() throws Exception {
        expectSameResult("""
                Function raw = (Function<Integer, String>) Long::toHexString;
                try { show(raw.apply(1L)); } catch (ClassCastException e) { show("cast"); }
                try { show(raw.apply(null)); } catch (NullPointerException e) { show("null"); }
                """);
    }

    @Test
    void shouldCallConstructorsAndArrays() throws Exception {
        expectSameResult("""
                class Inner { private Inner() { show("inner"); } }
                record Size(long bytes) { private Size(long a, double b) { this(a + (long) b); } }
                Runnable inner = Inner::new;
                BiFunction<Integer, Long, Size> size = Size::new;
                IntFunction<int[]> array = int[]::new;
                UnaryOperator<int[]> copy = int[]::clone;
                Function<int[], Object> type = int[]::getClass;
                BiFunction<String, String, Object> varargs = Arrays::asList;
                inner.run();
                show(size.apply(1, 2L), copy.apply(array.apply(3)).length, type.apply(new int[0]), varargs.apply("a", "b"));
                """);
    }

    @Test
    void shouldCallPrivateProtectedAndSuperMethods() throws Exception {
        expectSameResult("""
                class Base extends Random {
                    Base() { super(1); }
                    private String name() { return "base"; }
                    public int nextInt() { return 0; }
                    Supplier<String> own = this::name;
                    IntUnaryOperator inherited = this::next;
                    IntSupplier overridden = super::nextInt;
                }
                Base base = new Base() { String name() { return "subclass"; } };
                Function<Base, String> nestmate = Base::name;
                show(base.own.get(), nestmate.apply(base), base.inherited.applyAsInt(9), base.overridden.getAsInt());
                """);
    }

    @Test
    void shouldRewriteInterfacesWithoutChangingTheirMembers() throws Exception {
        expectSameResult("""
                interface Named {
                    Named FIRST = Named::first;
                    String name();
                    private static String first() { return "first"; }
                    private String loud() { return name() + "!"; }
                    default Named louder() { return this::loud; }
                    default Named twice() { return () -> name() + name(); }
                }
                Function<Named, Boolean> ofObject = Named.FIRST::equals;
                show(Named.FIRST.louder().twice().name(), ofObject.apply(Named.FIRST), Named.class.getDeclaredClasses().length);
                show(Arrays.stream(Named.class.getDeclaredMethods()).map(Object::toString).sorted().toList());
                """);
    }

    @Test
    void shouldKeepOneInstanceOfALambdaThatCapturesNothing() throws Exception {
        expectSameResult("""
                Supplier<Runnable> factory = () -> () -> {};
                show(factory.get() == factory.get());
                """);
    }

    @Test
    void shouldEvaluateALambdaWhileItsInterfaceIsInitialized() throws Exception {
        compile("""
                class Tasks {
                    interface Task { Task NONE = none(); int id(); default void cancel() {} }
                    static Task none() { return () -> 7; }
                }
                show(Tasks.none().id(), Tasks.Task.NONE.id());
                """);
        desugar();

        assertThat(run()).isEqualTo("[7, 7]");
    }

    @Test
    void shouldLeaveSerializableLambdasToTheJvm() throws Exception {
        compile("""
                Runnable plain = () -> {};
                var bytes = new ByteArrayOutputStream();
                new ObjectOutputStream(bytes).writeObject((IntSupplier & Serializable) () -> 7);
                var copy = (IntSupplier) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
                show(copy.getAsInt(), copy.getClass().isHidden(), plain.getClass().isHidden());
                """);
        desugar();

        assertThat(run()).isEqualTo("[7, true, false]");
    }

    @Test
    void shouldRewriteOnlyTheRecordsOfAClassThatIsNotListed() throws Exception {
        compile("""
                record Task(Runnable body) { Task() { this(() -> {}); } }
                show(new Task().body().getClass().isHidden());
                """);

        desugar("sample.Deleted");

        assertThat(run()).isEqualTo("[true]");
        assertThat(classFiles())
                .hasSize(2)
                .allSatisfy(file ->
                        assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain("ObjectMethods"));
    }

    @Test
    void shouldTreatNanNegativeZeroNullAndArraysInRecordsAsTheJdkDoes() throws Exception {
        expectSameResult("""
                record Empty() {}
                record Real(double d, float f) {}
                record Chars(char[] chars) {}
                record Own(int i) { public int hashCode() { return 7; } }
                var all = List.of(new Empty(), new Empty(), new Chars(null), new Chars(null), new Own(1),
                        new Real(0.0, 0f), new Real(-0.0, 0f), new Real(0.0, -0f),
                        new Real(Double.NaN, Float.NaN), new Real(Double.longBitsToDouble(-1), Float.intBitsToFloat(-1)));
                for (Object a : all) {
                    show(a, a.hashCode(), a.equals(null));
                    for (Object b : all) show(a.equals(b));
                }
                Chars chars = new Chars(new char[] {'!'});
                show(chars.equals(new Chars(new char[] {'!'})), chars.toString().contains("!"));
                """);
    }

    @Test
    void shouldCompareHashAndPrintRandomRecordsAsTheJdkDoes() throws Exception {
        expectSameResult("Random random = new Random(" + new Random().nextLong() + "L);" + """
                record All(boolean z, byte b, short s, char c, int i, long j, float f, double d, String text) {
                    All(long[] v) {
                        this(v[0] < 0, (byte) v[1], (short) v[2], (char) v[3], (int) v[4], v[5], v[6], v[7], "" + v[8]);
                    }
                }
                for (int round = 0; round < 100; round++) {
                    long[] values = random.longs(10).toArray();
                    All first = new All(values);
                    values[round % 10] = random.nextLong();
                    show(first, first.hashCode(), first.equals(new All(values)));
                }
                """);
    }

    @Test
    void shouldKeepLinesInStackTraces() throws Exception {
        compile("""
                class Broken { public int hashCode() { throw new IllegalStateException(); } }
                record Holder(Broken broken) {}
                Runnable task = () -> {
                    new Holder(new Broken()).hashCode();
                };
                try { task.run(); } catch (IllegalStateException e) { show((Object[]) e.getStackTrace()); }
                """);
        desugar();

        assertThat(run())
                .containsSubsequence(
                        "Broken.hashCode(Sample.java:1)",
                        "Holder.hashCode(Sample.java:2)",
                        "Sample.lambda$body$0(Sample.java:4)",
                        "Sample$$Lambda$1.run(Sample.java:3)",
                        "Sample.body(Sample.java:6)");
    }

    /** Maven compiles a module again if a class that it depends on is newer than the build. */
    @Test
    void shouldTouchNoFileInASecondRun() throws Exception {
        expectSameResult("record Task() { static IntSupplier id = () -> 7; } show(Task.id.getAsInt());");
        List<Path> files = classFiles();
        for (Path file : files) {
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        }

        desugar();

        assertThat(classFiles()).isEqualTo(files).allMatch(file -> file.toFile().lastModified() == 0);
    }

    @Test
    void shouldDeleteTheLambdasOfEditedAndDeletedClasses() throws Exception {
        expectSameResult("IntSupplier a = () -> 1, b = () -> 2; show(a.getAsInt(), b.getAsInt());");
        expectSameResult("LongSupplier a = () -> 3; show(a.getAsLong());");
        assertThat(classFiles()).hasSize(2);

        Files.delete(directory.resolve("sample/Sample.class"));
        desugar();

        assertThat(classFiles()).isEmpty();
    }

    @Test
    void shouldAskForACleanBuildIfAnOuterClassIsMissing() throws Exception {
        compile("class Inner { Runnable task = () -> {}; }");
        Files.delete(directory.resolve("sample/Sample.class"));

        assertThatThrownBy(this::desugar).hasMessageContainingAll("Sample.class is missing", "mvn clean");
    }

    private void expectSameResult(String body) throws Exception {
        compile(body);
        String expected = run();

        desugar();

        assertThat(run()).as(body).isEqualTo(expected);
        for (Path file : classFiles()) {
            assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain("LambdaMetafactory", "ObjectMethods");
        }
    }

    private void compile(String body) throws IOException {
        Path source = Files.writeString(directory.resolve("Sample.java"), HEADER + body + "}}");
        String path = directory.toString();
        String[] options = {"--release=17", "-g", "-cp", path, "-d", path, source.toString()};
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, options))
                .isZero();
    }

    private void desugar() throws IOException {
        desugar("sample.Sample");
    }

    private void desugar(String... listed) throws IOException {
        Path list = Files.write(directory.resolve("list.txt"), List.of(listed));
        Desugar.main(directory.toString(), list.toString());
    }

    private String run() throws Exception {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            return (String) loader.loadClass("sample.Sample").getMethod("run").invoke(null);
        }
    }

    private List<Path> classFiles() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("sample"))) {
            return files.sorted().toList();
        }
    }
}
