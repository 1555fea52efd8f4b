package io.rvi.bench.host;

import java.io.IOException;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Builds a jar with {@link FsyncAgent}, its delay table and the JDK's classes that sync, patched to
 * call it. The jar works only with the JDK that built it.
 */
final class AgentJar {
  private static final List<Class<?>> CLASSES =
      List.of(FsyncAgent.class, FlushCharges.class, FlushCharges.Synced.class);

  private AgentJar() {}

  static void write(Path file, FsyncDelay delay) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", FsyncAgent.class.getName());
    manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
    long[] delays = delay.table();
    ByteBuffer table = ByteBuffer.allocate(delays.length * Long.BYTES);
    table.asLongBuffer().put(delays);
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
      for (Class<?> type : CLASSES) {
        String resource = Type.getInternalName(type) + ".class";
        jar.putNextEntry(new JarEntry(resource));
        jar.write(FsyncAgent.read(resource));
      }
      jar.putNextEntry(new JarEntry(FsyncAgent.TABLE));
      jar.write(table.array());
      patch(jar, FsyncAgent.CHANNEL, AgentJar::callForChannel);
      patch(jar, FsyncAgent.MAPPINGS, AgentJar::callForMapping);
    } catch (IllegalArgumentException unknownClassVersion) {
      throw new IOException("this JDK is too new; use an older one", unknownClassVersion);
    }
  }

  /** Makes the class's method {@code force} begin with a call, and return if that gives true. */
  private static void patch(JarOutputStream jar, String className, Consumer<MethodVisitor> call)
      throws IOException {
    ClassReader reader = new ClassReader(className);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] thrown) {
            MethodVisitor method = super.visitMethod(access, name, type, signature, thrown);
            return name.equals("force") ? new CallFirst(method, call) : method;
          }
        },
        0);
    jar.putNextEntry(new JarEntry(className + FsyncAgent.PATCH_SUFFIX));
    jar.write(writer.toByteArray());
  }

  private static void callForChannel(MethodVisitor code) {
    MethodType type =
        MethodType.methodType(boolean.class, FileChannel.class, String.class, boolean.class);
    code.visitLdcInsn(hook("syncChannel", type));
    code.visitVarInsn(Opcodes.ALOAD, 0);
    code.visitInsn(Opcodes.DUP);
    code.visitFieldInsn(
        Opcodes.GETFIELD,
        FsyncAgent.CHANNEL.replace('.', '/'),
        "path",
        Type.getDescriptor(String.class));
    code.visitVarInsn(Opcodes.ILOAD, 1);
    invoke(code, type);
  }

  private static void callForMapping(MethodVisitor code) {
    MethodType type = MethodType.methodType(boolean.class);
    code.visitLdcInsn(hook("syncMapping", type));
    invoke(code, type);
  }

  private static void invoke(MethodVisitor code, MethodType type) {
    code.visitMethodInsn(
        Opcodes.INVOKEVIRTUAL,
        Type.getInternalName(MethodHandle.class),
        "invokeExact",
        type.toMethodDescriptorString(),
        false);
  }

  /**
   * A handle of a method of {@link FsyncAgent}, which the JVM looks up once. A direct call would
   * need the agent on the boot class path, which would disable the servers' class data sharing
   * archive.
   */
  private static ConstantDynamic hook(String name, MethodType type) {
    ConstantDynamic loader = resultOf(method(ClassLoader.class, "getSystemClassLoader"));
    ConstantDynamic agent =
        resultOf(
            method(ClassLoader.class, "loadClass", String.class),
            loader,
            FsyncAgent.class.getName());
    return resultOf(
        method(
            MethodHandles.Lookup.class, "findStatic", Class.class, String.class, MethodType.class),
        resultOf(method(MethodHandles.class, "publicLookup")),
        agent,
        name,
        Type.getMethodType(type.toMethodDescriptorString()));
  }

  private static ConstantDynamic resultOf(Method method, Object... arguments) {
    Method bootstrap =
        method(
            ConstantBootstraps.class,
            "invoke",
            MethodHandles.Lookup.class,
            String.class,
            Class.class,
            MethodHandle.class,
            Object[].class);
    return new ConstantDynamic(
        method.getName(),
        Type.getDescriptor(method.getReturnType()),
        handle(bootstrap),
        Stream.concat(Stream.of(handle(method)), Stream.of(arguments)).toArray());
  }

  private static Handle handle(Method method) {
    return new Handle(
        Modifier.isStatic(method.getModifiers()) ? Opcodes.H_INVOKESTATIC : Opcodes.H_INVOKEVIRTUAL,
        Type.getInternalName(method.getDeclaringClass()),
        method.getName(),
        Type.getMethodDescriptor(method),
        false);
  }

  private static Method method(Class<?> owner, String name, Class<?>... parameters) {
    try {
      return owner.getMethod(name, parameters);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("the JDK lacks a method of its API", e);
    }
  }

  private static final class CallFirst extends MethodVisitor {
    private final Consumer<MethodVisitor> call;

    CallFirst(MethodVisitor method, Consumer<MethodVisitor> call) {
      super(Opcodes.ASM9, method);
      this.call = call;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      call.accept(this);
      Label original = new Label();
      visitJumpInsn(Opcodes.IFEQ, original);
      visitInsn(Opcodes.RETURN);
      visitLabel(original);
      visitFrame(Opcodes.F_SAME, 0, null, 0, null);
      visitInsn(Opcodes.NOP); // The original code may begin with a frame of its own.
    }
  }
}
