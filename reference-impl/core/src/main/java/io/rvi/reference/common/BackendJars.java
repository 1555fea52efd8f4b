package io.rvi.reference.common;

import io.rvi.spi.StartException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The class path of one reference backend: its adapter, the official client and, for Kafka, the
 * server. In a distribution, the jars are in {@code lib/NAME}. In a source checkout, they are built
 * on first use.
 */
public final class BackendJars {
  private static final long BUILD_MINUTES_MAX = 20;

  // The jars found so far, by backend name. Guarded by the class's lock. Their loaders stay open,
  // because client libraries keep their own threads.
  private static final Map<String, BackendJars> FOUND = new HashMap<>();

  private final Path directory;
  private final List<Path> jars;
  private final ClassLoader loader;

  private BackendJars(String name, Path directory) throws IOException {
    this.directory = directory;
    try (Stream<Path> files = Files.list(directory)) {
      jars = files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    }
    URL[] urls = new URL[jars.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = jars.get(i).toUri().toURL();
    }
    this.loader = new URLClassLoader(name, urls, new SharedClasses());
  }

  /**
   * Finds a backend's jars. In a source checkout, it builds them first if they are missing or
   * stale.
   */
  public static synchronized BackendJars of(String name) throws StartException {
    BackendJars found = FOUND.get(name);
    if (found == null) {
      try {
        found = new BackendJars(name, locate(name));
      } catch (IOException | URISyntaxException e) {
        throw missing(name, "cannot read its jars: " + e, e);
      }
      FOUND.put(name, found);
    }
    return found;
  }

  /** The directory that holds the jars. */
  public Path directory() {
    return directory;
  }

  /** The jars, sorted by name. */
  public List<Path> jars() {
    return jars;
  }

  /**
   * Returns a class loader that sees the jars, the JDK and rvi's own classes, but none of the
   * harness's libraries.
   */
  public ClassLoader loader() {
    return loader;
  }

  private static Path locate(String name) throws StartException, IOException, URISyntaxException {
    Path own =
        Path.of(BackendJars.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path beside = own.resolveSibling(name);
    if (Files.isDirectory(beside)) {
      return beside;
    }
    for (Path above = own.getParent(); above != null; above = above.getParent()) {
      Path module = above.resolve("reference-impl").resolve(name);
      // Accept only the checkout that built this class, because its build script will be run.
      if (Files.exists(module.resolve("pom.xml"))
          && (own.startsWith(above.resolve("benchmarks/target"))
              || own.startsWith(above.resolve("reference-impl/core/target")))) {
        build(name, module);
        return module.resolve("target/backend");
      }
    }
    throw missing(name, "no " + beside + "; run rvi from a checkout or a whole distribution", null);
  }

  private static void build(String name, Path module) throws StartException, IOException {
    Path target = module.resolve("target");
    ProcessBuilder script =
        new ProcessBuilder("bash", module.resolveSibling("build").toString(), name);
    if (!Files.isWritable(Files.exists(target) ? target : module)) {
      // The directory is read-only, so take no lock. The script writes nothing if the jars are
      // current.
      script.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
      if (!succeeds(script.start())) {
        throw missing(
            name,
            "its jars are missing or stale, and "
                + target
                + " is read-only; run \"reference-impl/build "
                + name
                + "\" as a user who can write there",
            null);
      }
      return;
    }
    Files.createDirectories(target);
    Path lock = target.resolve("build.lock");
    Path output = target.resolve("build.out");
    try (FileChannel channel =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      // Take the lock, because another rvi process may be building. Closing the channel releases
      // the lock.
      var unused = channel.lock();
      Process build =
          script
              .redirectOutput(output.toFile())
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      if (!succeeds(build)) {
        String why = Files.readString(output, StandardCharsets.UTF_8).strip();
        throw missing(name, why.isEmpty() ? "its build was cut short; try again" : why, null);
      }
    }
  }

  private static boolean succeeds(Process build) {
    try {
      if (build.waitFor(BUILD_MINUTES_MAX, TimeUnit.MINUTES)) {
        return build.exitValue() == 0;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    build.descendants().forEach(ProcessHandle::destroy);
    build.destroy();
    return false;
  }

  private static StartException missing(String name, String why, @Nullable Exception cause) {
    return new StartException(StartException.Kind.MACHINE, "backend " + name + ": " + why, cause);
  }

  /** A parent loader that exposes only the JDK and rvi's own classes. */
  private static final class SharedClasses extends ClassLoader {
    SharedClasses() {
      super(ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (!name.startsWith("io.rvi.")) {
        throw new ClassNotFoundException(name);
      }
      return Objects.requireNonNull(BackendJars.class.getClassLoader()).loadClass(name);
    }
  }
}
