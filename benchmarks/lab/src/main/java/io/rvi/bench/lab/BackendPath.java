package io.rvi.bench.lab;

import io.rvi.spi.LogBackend;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The jars and class directories listed in the setting {@code backendPath}.
 *
 * <p>They extend the class path of the whole process, because JMH builds a fork's class path from
 * the property {@code java.class.path} alone. Node processes inherit them through the same
 * property.
 */
public final class BackendPath {
  private static final String PROPERTY = "java.class.path";
  private static final String OWN = ManagementFactory.getRuntimeMXBean().getClassPath();

  // Guarded by the class lock. A class loader is not closed when it is replaced, because its
  // backends may still be in use.
  private static List<Path> entries = List.of();
  private static @Nullable ClassLoader loader;

  // The result of the last scan for backends. It is cached because every benchmark cell looks up
  // its backend, and a scan opens every class path entry.
  private static @Nullable ClassLoader scanned;
  private static List<ServiceLoader.Provider<LogBackend>> providers = List.of();

  private BackendPath() {}

  /**
   * Sets the paths that extend the class path, replacing any earlier ones. An empty list removes
   * them all.
   *
   * @throws IOException if the paths cannot be used, in which case nothing changes
   */
  public static synchronized void use(List<String> paths) throws IOException {
    List<Path> found = new ArrayList<>();
    for (String path : paths) {
      found.addAll(expand(Path.of(path).toAbsolutePath()));
    }
    if (!found.equals(entries)) {
      loader = found.isEmpty() ? null : open(found);
      entries = List.copyOf(found);
      System.setProperty(
          PROPERTY,
          Stream.concat(Stream.of(OWN), found.stream().map(Path::toString))
              .collect(Collectors.joining(File.pathSeparator)));
      // Client libraries look up their own plug-ins through the context loader.
      Thread.currentThread()
          .setContextClassLoader(
              Objects.requireNonNullElse(loader, BackendPath.class.getClassLoader()));
    }
  }

  /** The jars and class directories in use, in class path order. */
  public static synchronized List<Path> entries() {
    return entries;
  }

  /** A new instance of every backend, sorted by name. */
  public static synchronized List<LogBackend> backends() {
    return load(loader == null ? Thread.currentThread().getContextClassLoader() : loader);
  }

  /** Returns the given backends, plus the backends that are loaded from {@code backendPath}. */
  public static synchronized List<LogBackend> addTo(Collection<LogBackend> given) {
    Map<String, LogBackend> all = new TreeMap<>();
    backends().stream()
        .filter(backend -> backend.getClass().getClassLoader().equals(loader))
        .forEach(backend -> all.put(backend.name(), backend));
    given.forEach(backend -> all.put(backend.name(), backend));
    return List.copyOf(all.values());
  }

  private static List<LogBackend> load(ClassLoader from) {
    if (scanned == null || !scanned.equals(from)) {
      providers = ServiceLoader.load(LogBackend.class, from).stream().toList();
      scanned = from;
    }
    return providers.stream()
        .map(ServiceLoader.Provider::get)
        .sorted(Comparator.comparing(LogBackend::name))
        .toList();
  }

  private static List<Path> expand(Path path) throws IOException {
    List<Path> found = List.of(path);
    if (Files.isDirectory(path) && !Files.exists(path.resolve("META-INF"))) {
      try (Stream<Path> files = Files.list(path)) {
        List<Path> jars = files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
        found = jars.isEmpty() ? found : jars;
      }
    }
    for (Path entry : found) {
      if (entry.toString().contains(File.pathSeparator)) {
        throw new IOException(
            entry + " contains " + File.pathSeparator + "; separate paths with commas");
      }
      if (!Files.isDirectory(entry)) {
        try {
          new ZipFile(entry.toFile()).close();
        } catch (IOException e) {
          throw new IOException(entry + " is not a readable jar or directory; check the path", e);
        }
      }
    }
    return found;
  }

  private static ClassLoader open(List<Path> paths) throws IOException {
    URL[] urls = new URL[paths.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = paths.get(i).toUri().toURL();
    }
    ClassLoader opened = new URLClassLoader(urls, BackendPath.class.getClassLoader());
    try {
      Set<String> names = new HashSet<>();
      load(opened.getParent()).forEach(backend -> names.add(backend.name()));
      int builtIn = names.size();
      for (LogBackend backend : load(opened)) {
        String name = backend.name();
        if (backend.getClass().getClassLoader().equals(opened)
            && !(name.matches("[a-z0-9]+") && names.add(name))) {
          throw new IOException(
              "backend \"" + name + "\" needs a unique name of lower-case letters and digits");
        }
      }
      if (names.size() == builtIn) {
        throw new IOException(
            "adds no backend; name its class in META-INF/services/io.rvi.spi.LogBackend");
      }
      return opened;
    } catch (ServiceConfigurationError | LinkageError e) {
      throw new IOException(
          "cannot load a backend ("
              + Objects.requireNonNullElse(e.getCause(), e)
              + "); add the jars it needs",
          e);
    }
  }
}
