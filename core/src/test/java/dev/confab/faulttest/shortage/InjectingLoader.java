package dev.confab.faulttest.shortage;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Loads the class path a second time, with a call of {@link ErrorInjector} at each allocation of some classes. Thread-safe. */
final class InjectingLoader extends ClassLoader {

    private static final Pattern TEST_CODE = Pattern.compile("dev\\.confab\\.(faulttest|testing|fixtures)\\.");
    private static final Pattern LOGGING = Pattern.compile("org\\.slf4j\\.|\\.text\\.Log$");

    /** The JDK is not rewritten, so these calls stand for the allocations inside it. */
    private static final Pattern ALLOCATING_CALLS = Pattern.compile("java/util/(concurrent/|stream/)?\\w+\\."
            + "(add|addAll|addLast|offer|put|putAll|putIfAbsent|compute\\w*|copyOf\\w*|stream|toList|collect"
            + "|then\\w+|whenComplete\\w*|handle\\w*|execute|submit|schedule\\w*)"
            + "|java/nio/ByteBuffer\\.(allocate\\w*|wrap)|java/nio/file/Files\\.\\w+|java/lang/Thread\\.start");

    private final Pattern rewritten;

    /** Rewrites the classes in whose name that pattern is found. */
    InjectingLoader(Pattern rewritten) {
        super(InjectingLoader.class.getClassLoader());
        this.rewritten = rewritten;
    }

    /** Starts an {@link Application} with this loader's classes. */
    @SuppressWarnings("unchecked")
    UnaryOperator<String> start(List<String> arguments) throws ReflectiveOperationException {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(this);
        try {
            return (UnaryOperator<String>) loadClass(Application.class.getName())
                    .getConstructor(List.class)
                    .newInstance(arguments);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        URL file = getResource(name.replace('.', '/') + ".class");
        if (file == null || file.getProtocol().equals("jrt") || name.equals(ErrorInjector.class.getName())) {
            return super.loadClass(name, resolve);
        }
        try (InputStream in = file.openStream()) {
            byte[] bytes = in.readAllBytes();
            if (rewritten.matcher(name).find() && !TEST_CODE.matcher(name).find()) {
                bytes = rewrite(bytes, LOGGING.matcher(name).find() ? "onLogging" : "onAllocation");
            }
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static byte[] rewrite(byte[] bytes, String hook) {
        ClassReader reader = new ClassReader(bytes);
        ClassWriter writer = new ClassWriter(reader, 0);
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
                return new Allocations(super.visitMethod(access, name, type, signature, thrown), hook);
            }
        };
        reader.accept(visitor, 0);
        return writer.toByteArray();
    }

    private static final class Allocations extends MethodVisitor {

        private final String hook;

        Allocations(MethodVisitor next, String hook) {
            super(Opcodes.ASM9, next);
            this.hook = hook;
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            super.visitTypeInsn(opcode, type); // first, because stack map frames refer to the position of a NEW
            callHookIf(opcode == Opcodes.NEW || opcode == Opcodes.ANEWARRAY);
        }

        @Override
        public void visitIntInsn(int opcode, int operand) {
            callHookIf(opcode == Opcodes.NEWARRAY);
            super.visitIntInsn(opcode, operand);
        }

        /** Concatenations and capturing lambdas take arguments and return an object. */
        @Override
        public void visitInvokeDynamicInsn(String name, String type, Handle bootstrap, Object... arguments) {
            callHookIf(!type.startsWith("()") && type.endsWith(";"));
            super.visitInvokeDynamicInsn(name, type, bootstrap, arguments);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
            callHookIf(ALLOCATING_CALLS.matcher(owner + "." + name).matches());
            super.visitMethodInsn(opcode, owner, name, type, isInterface);
        }

        private void callHookIf(boolean allocates) {
            if (allocates) {
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC, Type.getInternalName(ErrorInjector.class), hook, "()V", false);
            }
        }
    }
}
