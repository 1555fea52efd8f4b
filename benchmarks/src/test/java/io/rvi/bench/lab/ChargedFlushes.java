package io.rvi.bench.lab;

import com.sun.tools.attach.VirtualMachine;
import io.rvi.bench.host.FsyncAgent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Reads {@link FsyncAgent#flushes} in a server's JVM, by loading itself there as an agent. */
public final class ChargedFlushes {
  private static final String PROPERTY = "rvi.test.flushes";

  private final Path jar;

  ChargedFlushes(Path directory) throws IOException {
    jar = directory.resolve("charged-flushes.jar");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Agent-Class", ChargedFlushes.class.getName());
    String resource = ChargedFlushes.class.getName().replace('.', '/') + ".class";
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        InputStream in = ChargedFlushes.class.getResourceAsStream("/" + resource)) {
      out.putNextEntry(new JarEntry(resource));
      Objects.requireNonNull(in).transferTo(out);
    }
  }

  public static void agentmain(String property) {
    System.setProperty(property, Long.toString(FsyncAgent.flushes()));
  }

  long of(long pid) throws Exception {
    VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
    try {
      jvm.loadAgent(jar.toString(), PROPERTY);
      return Long.parseLong(jvm.getSystemProperties().getProperty(PROPERTY));
    } finally {
      jvm.detach();
    }
  }
}
