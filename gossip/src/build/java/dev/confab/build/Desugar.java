package dev.confab.build;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A build step that generates the classes of lambdas and the methods of records, so that the JVM need not at each start.
 *
 * <p>A class for each lambda would add megabytes to the jars, so it takes only the lambdas of the classes that a list names. The JVM
 * links the others as usual.
 *
 * <p>It rewrites a directory of classes in place. No class gains or loses a field or method, and a second run changes
 * nothing. This is one file because Maven runs it from source.
 */
public final class Desugar {
    /** Spring recognizes a lambda by this part of its name, and then proxies its interface instead of its class. */
    private static final String LAMBDA = "$$Lambda$";

    private static final Type OBJECT = Type.getType(Object.class);

    private final Path directory;
    private final Set<String> listed;
    private final Map<String, ClassNode> classes = new TreeMap<>();

    /** Sorted, so that a nest host is written before its members and the next run completes an interrupted one. */
    private final Set<String> changed = new TreeSet<>();

    private Desugar(Path directory, Set<String> listed) {
        this.directory = directory;
        this.listed = listed;
    }

    /** Takes the directory, and a file with the name of a top-level class on each line. */
    public static void main(String... args) throws IOException {
        Desugar step = new Desugar(Path.of(args[0]), Set.copyOf(Files.readAllLines(Path.of(args[1]))));
        step.read();
        step.deleteStaleLambdas();
        step.rewriteAll();
    }

    private void read() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                if (file.toString().endsWith(".class")) {
                    ClassNode type = new ClassNode();
                    new ClassReader(Files.readAllBytes(file)).accept(type, 0);
                    classes.put(type.name, type);
                }
            }
        }
    }

    /** Deletes the lambdas of classes that were deleted or compiled again. */
    private void deleteStaleLambdas() throws IOException {
        for (ClassNode type : classes.values()) {
            if (type.name.contains(LAMBDA) && !isInNest(type.name, type.nestHostClass)) {
                Files.delete(fileOf(type.name));
            }
        }
    }

    private void rewriteAll() throws IOException {
        for (ClassNode type : classes.values()) {
            rewrite(type);
        }
        for (String name : changed) {
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            classes.get(name).accept(writer);
            Files.write(fileOf(name), writer.toByteArray());
        }
    }

    private void rewrite(ClassNode type) throws IOException {
        boolean isListed = listed.contains(nestHostOf(type).replace('/', '.'));
        int lambdas = 0;
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (!(instruction instanceof InvokeDynamicInsnNode call)) {
                    continue;
                }
                // Lambdas that are serializable or need markers or bridges use altMetafactory, and are left to the JVM.
                String bootstrap = call.bsm.getOwner() + "." + call.bsm.getName();
                if (isListed && bootstrap.equals("java/lang/invoke/LambdaMetafactory.metafactory")) {
                    String name = type.name + LAMBDA + ++lambdas;
                    LambdaClass lambda = new LambdaClass(name, call);
                    Files.write(fileOf(name), lambda.generate(type));
                    addToNest(name, nestHostOf(type));
                    method.instructions.set(call, lambda.factoryCall());
                    changed.add(type.name);
                } else if (bootstrap.equals("java/lang/runtime/ObjectMethods.bootstrap")) {
                    new RecordMethod(type, method, call).replaceBody();
                    changed.add(type.name);
                }
            }
        }
    }

    /** Lets a lambda's class call its body, which is a private method. */
    private void addToNest(String member, String host) {
        if (!classes.containsKey(host)) {
            throw new IllegalStateException(fileOf(host) + " is missing, but its nested classes exist; run mvn clean");
        }
        if (!isInNest(member, host)) {
            classes.get(host).visitNestMember(member);
            changed.add(host);
        }
    }

    private boolean isInNest(String member, String host) {
        ClassNode type = classes.get(host);
        return type != null && type.nestMembers != null && type.nestMembers.contains(member);
    }

    private Path fileOf(String name) {
        return directory.resolve(name + ".class");
    }

    private static String nestHostOf(ClassNode type) {
        return Objects.requireNonNullElse(type.nestHostClass, type.name);
    }

    private static int lineOf(AbstractInsnNode instruction) {
        for (AbstractInsnNode at = instruction; at != null; at = at.getPrevious()) {
            if (at instanceof LineNumberNode number) {
                return number.line;
            }
        }
        return 0;
    }

    private static boolean isReference(Type type) {
        return type.getSort() == Type.OBJECT || type.getSort() == Type.ARRAY;
    }

    /** The class of one lambda or method reference, as {@link java.lang.invoke.LambdaMetafactory} specifies it. */
    private static final class LambdaClass {
        private static final String FACTORY = "get$Lambda";
        private static final String INSTANCE = "INSTANCE";

        private final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        private final Type self;
        private final InvokeDynamicInsnNode call;
        private final Type[] captured;
        private final Method constructor;

        LambdaClass(String name, InvokeDynamicInsnNode call) {
            this.self = Type.getObjectType(name);
            this.call = call;
            this.captured = Type.getArgumentTypes(call.desc);
            this.constructor = new Method("<init>", Type.VOID_TYPE, captured);
        }

        /** Returns a call with the descriptor of the one it replaces, so that the caller's stack frames stay valid. */
        MethodInsnNode factoryCall() {
            return new MethodInsnNode(Opcodes.INVOKESTATIC, self.getInternalName(), FACTORY, call.desc);
        }

        byte[] generate(ClassNode caller) {
            String[] interfaces = {Type.getReturnType(call.desc).getInternalName()};
            int access = ACC_FINAL | ACC_SUPER | ACC_SYNTHETIC;
            writer.visit(caller.version, access, self.getInternalName(), null, OBJECT.getInternalName(), interfaces);
            writer.visitSource(caller.sourceFile, null);
            writer.visitNestHost(nestHostOf(caller));
            addConstructor();
            addFactory();
            addInterfaceMethod((Type) call.bsmArgs[0], (Handle) call.bsmArgs[1], (Type) call.bsmArgs[2]);
            return writer.toByteArray();
        }

        private void addConstructor() {
            GeneratorAdapter code = begin(ACC_PRIVATE, constructor);
            code.loadThis();
            code.invokeConstructor(OBJECT, new Method("<init>", "()V"));
            for (int i = 0; i < captured.length; i++) {
                writer.visitField(ACC_PRIVATE | ACC_FINAL, "arg$" + i, captured[i].getDescriptor(), null, null);
                code.loadThis();
                code.loadArg(i);
                code.putField(self, "arg$" + i, captured[i]);
            }
            end(code);
        }

        private void addFactory() {
            GeneratorAdapter code = begin(ACC_STATIC, new Method(FACTORY, call.desc));
            Label done = new Label();
            if (captured.length == 0) {
                addSingleton();
                // Null only if the static initializer of the interface evaluates this same lambda.
                code.getStatic(self, INSTANCE, self);
                code.dup();
                code.ifNonNull(done);
                code.pop();
            }
            instantiate(code);
            code.mark(done);
            end(code);
        }

        private void addSingleton() {
            writer.visitField(ACC_PRIVATE | ACC_STATIC | ACC_FINAL, INSTANCE, self.getDescriptor(), null, null);
            GeneratorAdapter code = begin(ACC_STATIC, new Method("<clinit>", "()V"));
            instantiate(code);
            code.putStatic(self, INSTANCE, self);
            end(code);
        }

        private void instantiate(GeneratorAdapter code) {
            code.newInstance(self);
            code.dup();
            code.loadArgs();
            code.invokeConstructor(self, constructor);
        }

        private void addInterfaceMethod(Type erased, Handle target, Type instantiated) {
            GeneratorAdapter code = begin(ACC_PUBLIC, new Method(call.name, erased.getDescriptor()));
            code.visitLineNumber(lineOf(call), code.mark());
            Type owner = Type.getObjectType(target.getOwner());
            Type result = Type.getReturnType(target.getDesc());
            List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(target.getDesc())));
            if (target.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
                code.newInstance(owner);
                code.dup();
                result = owner;
            } else if (target.getTag() != Opcodes.H_INVOKESTATIC) {
                parameters.add(0, owner);
            }
            for (int i = 0; i < captured.length; i++) {
                code.loadThis();
                code.getField(self, "arg$" + i, captured[i]);
            }
            Type[] arguments = instantiated.getArgumentTypes();
            for (int i = 0; i < arguments.length; i++) {
                code.loadArg(i);
                convert(code, erased.getArgumentTypes()[i], arguments[i]);
                convert(code, arguments[i], parameters.get(captured.length + i));
            }
            code.visitMethodInsn(
                    opcodeOf(target), target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
            convert(code, result, erased.getReturnType());
            end(code);
        }

        /** The compiler turns references to super methods and inherited protected ones into private methods. */
        private static int opcodeOf(Handle target) {
            return switch (target.getTag()) {
                case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
                case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
                default -> target.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
            };
        }

        private static void convert(GeneratorAdapter code, Type from, Type to) {
            if (from.equals(to) || to.equals(Type.VOID_TYPE)) {
                return;
            }
            if (isReference(from) && isReference(to)) {
                code.checkCast(to);
            } else if (isReference(to)) {
                code.valueOf(from);
            } else if (from.equals(Type.getType(Character.class))) {
                // The only wrapper that widens to a number without being a Number.
                code.unbox(Type.CHAR_TYPE);
                code.cast(Type.CHAR_TYPE, to);
            } else if (isReference(from)) {
                code.unbox(to);
            } else {
                code.cast(from, to);
            }
        }

        private GeneratorAdapter begin(int access, Method method) {
            return new GeneratorAdapter(access, method, null, null, writer);
        }

        private static void end(GeneratorAdapter code) {
            code.returnValue();
            code.endMethod();
        }
    }

    /** An implicit method of a record, with the same results as {@link java.lang.runtime.ObjectMethods}. */
    private static final class RecordMethod {
        private static final Type BUILDER = Type.getType(StringBuilder.class);

        private final ClassNode type;
        private final Type self;
        private final MethodNode method;
        private final GeneratorAdapter code;
        private final List<Handle> fields;
        private final int line;

        RecordMethod(ClassNode type, MethodNode method, InvokeDynamicInsnNode call) {
            this.type = type;
            this.self = Type.getObjectType(type.name);
            this.method = method;
            this.code = new GeneratorAdapter(method, method.access, method.name, method.desc);
            this.fields =
                    Arrays.stream(call.bsmArgs).skip(2).map(Handle.class::cast).toList();
            this.line = lineOf(call);
        }

        void replaceBody() {
            method.instructions.clear();
            method.localVariables.clear();
            code.visitLineNumber(line, code.mark());
            switch (method.name) {
                case "equals" -> writeEquals();
                case "hashCode" -> writeHashCode();
                case "toString" -> writeToString();
                default -> throw new IllegalStateException("unknown record method " + type.name + "." + method.name);
            }
        }

        private void writeEquals() {
            Label equal = new Label();
            Label different = new Label();
            code.loadThis();
            code.loadArg(0);
            code.ifCmp(OBJECT, GeneratorAdapter.EQ, equal);
            code.loadArg(0);
            code.instanceOf(self);
            code.ifZCmp(GeneratorAdapter.EQ, different);
            fields.forEach(field -> compare(field, different));
            returnAt(equal, true);
            returnAt(different, false);
        }

        private void compare(Handle field, Label different) {
            code.loadThis();
            Type value = load(field);
            code.loadArg(0);
            code.checkCast(self);
            load(field);
            if (isReference(value)) {
                callHelper("equals", Type.BOOLEAN_TYPE, value, value);
                code.ifZCmp(GeneratorAdapter.EQ, different);
            } else {
                callHelper("compare", Type.INT_TYPE, value, value);
                code.ifZCmp(GeneratorAdapter.NE, different);
            }
        }

        private void returnAt(Label label, boolean result) {
            code.mark(label);
            method.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
            code.push(result);
            code.returnValue();
        }

        private void writeHashCode() {
            code.push(0);
            for (Handle field : fields) {
                code.push(31);
                code.visitInsn(Opcodes.IMUL);
                code.loadThis();
                callHelper("hashCode", Type.INT_TYPE, load(field));
                code.visitInsn(Opcodes.IADD);
            }
            code.returnValue();
        }

        private void writeToString() {
            code.newInstance(BUILDER);
            code.dup();
            code.push(simpleName() + "[");
            code.invokeConstructor(BUILDER, Method.getMethod("void <init>(String)"));
            String separator = "";
            for (Handle field : fields) {
                code.push(separator + field.getName() + "=");
                append(OBJECT);
                code.loadThis();
                append(load(field));
                separator = ", ";
            }
            code.push("]");
            append(OBJECT);
            code.invokeVirtual(BUILDER, Method.getMethod("String toString()"));
            code.returnValue();
        }

        private String simpleName() {
            return type.innerClasses.stream()
                    .filter(inner -> inner.name.equals(type.name))
                    .map(inner -> inner.innerName)
                    .findFirst()
                    .orElse(type.name.substring(type.name.lastIndexOf('/') + 1));
        }

        private void append(Type value) {
            code.invokeVirtual(BUILDER, new Method("append", BUILDER, new Type[] {value}));
        }

        /** Loads a field of the record on the stack, and returns the type of the parameter to pass it as. */
        private Type load(Handle field) {
            Type value = Type.getType(field.getDesc());
            code.getField(self, field.getName(), value);
            return switch (value.getSort()) {
                case Type.OBJECT, Type.ARRAY -> OBJECT;
                case Type.BYTE, Type.SHORT -> Type.INT_TYPE;
                default -> value;
            };
        }

        /** Calls a static method of the parameters' wrapper class, or of {@link Objects}. */
        private void callHelper(String name, Type result, Type... parameters) {
            Class<?> helper = switch (parameters[0].getSort()) {
                case Type.BOOLEAN -> Boolean.class;
                case Type.CHAR -> Character.class;
                case Type.INT -> Integer.class;
                case Type.LONG -> Long.class;
                case Type.FLOAT -> Float.class;
                case Type.DOUBLE -> Double.class;
                default -> Objects.class;
            };
            code.invokeStatic(Type.getType(helper), new Method(name, result, parameters));
        }
    }
}
