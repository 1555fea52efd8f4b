package io.rvi.bench.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Builds a jar with {@link FsyncAgent}, its delay table and a patched file channel class. The jar
 * works only with the JDK that built it.
 */
final class AgentJar {
  private AgentJar() {}

  static void write(Path file, FsyncDelay delay) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", FsyncAgent.class.getName());
    manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
    long[] delays = delay.table();
    ByteBuffer table = ByteBuffer.allocate(delays.length * Long.BYTES);
    table.asLongBuffer().put(delays);
    String agent = FsyncAgent.class.getName().replace('.', '/') + ".class";
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
      jar.putNextEntry(new JarEntry(agent));
      jar.write(FsyncAgent.read(agent));
      jar.putNextEntry(new JarEntry(FsyncAgent.TABLE));
      jar.write(table.array());
      jar.putNextEntry(new JarEntry(FsyncAgent.PATCH));
      jar.write(patchedChannel());
    } catch (IllegalArgumentException unknownClassVersion) {
      throw new IOException("this JDK is too new; use an older one", unknownClassVersion);
    }
  }

  private static byte[] patchedChannel() throws IOException {
    ClassReader reader = new ClassReader(FsyncAgent.CHANNEL);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] thrown) {
            MethodVisitor method = super.visitMethod(access, name, type, signature, thrown);
            return name.equals("force") ? new PauseFirst(method) : method;
          }
        },
        0);
    return writer.toByteArray();
  }

  /**
   * Calls {@link FsyncAgent#pause} by reflection. A direct call would need the agent on the boot
   * class path, which would disable the servers' class data sharing archive.
   */
  private static final class PauseFirst extends MethodVisitor {
    PauseFirst(MethodVisitor method) {
      super(Opcodes.ASM9, method);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      String loader = "java/lang/ClassLoader";
      visitMethodInsn(
          Opcodes.INVOKESTATIC, loader, "getSystemClassLoader", "()L" + loader + ";", false);
      visitLdcInsn(FsyncAgent.class.getName());
      call(loader, "loadClass", "(Ljava/lang/String;)Ljava/lang/Class;");
      visitLdcInsn("pause");
      visitInsn(Opcodes.ACONST_NULL);
      call(
          "java/lang/Class",
          "getMethod",
          "(Ljava/lang/String;[Ljava/lang/Class;)Ljava/lang/reflect/Method;");
      visitInsn(Opcodes.ACONST_NULL);
      visitInsn(Opcodes.ACONST_NULL);
      call(
          "java/lang/reflect/Method",
          "invoke",
          "(Ljava/lang/Object;[Ljava/lang/Object;)Ljava/lang/Object;");
      visitInsn(Opcodes.POP);
    }

    private void call(String owner, String name, String type) {
      visitMethodInsn(Opcodes.INVOKEVIRTUAL, owner, name, type, false);
    }
  }
}
