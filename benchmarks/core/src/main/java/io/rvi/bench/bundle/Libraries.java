package io.rvi.bench.bundle;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Finds the libraries on the class path and their versions, from the Maven metadata in the jars.
 *
 * <p>Only the metadata that describes the jar itself is used, because a jar may contain shaded
 * libraries in versions that the program does not use directly. All of a jar's metadata is used if
 * none describes the jar itself, or if it is rvi's fat jar. The fat jar's build has already removed
 * the metadata of libraries that are shaded inside others.
 */
final class Libraries {
  private static final String PREFIX = "META-INF/maven/";
  private static final String SUFFIX = "/pom.properties";
  private static final String OWN_GROUP = "io.rvi";

  private Libraries() {}

  /** The versions by {@code group:artifact}, sorted by name. */
  static Map<String, String> onClassPath() throws IOException {
    Map<String, String> versions = new TreeMap<>();
    String classPath = ManagementFactory.getRuntimeMXBean().getClassPath();
    for (String element : classPath.split(File.pathSeparator, -1)) {
      Path path = Path.of(element);
      if (element.endsWith(".jar") && Files.isRegularFile(path)) {
        read(path, versions);
      }
    }
    return versions;
  }

  /** Adds the libraries of one jar to {@code versions}. */
  static void read(Path jar, Map<String, String> versions) throws IOException {
    Map<String, String> all = new TreeMap<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        if (entry.getName().startsWith(PREFIX) && entry.getName().endsWith(SUFFIX)) {
          Properties properties = new Properties();
          try (InputStream in = zip.getInputStream(entry)) {
            properties.load(in);
          }
          String artifact = properties.getProperty("artifactId");
          String version = properties.getProperty("version", "unknown");
          String group = properties.getProperty("groupId");
          String name = group + ":" + artifact;
          if (jar.endsWith(artifact + "-" + version + ".jar") && !OWN_GROUP.equals(group)) {
            versions.put(name, version);
            return;
          }
          all.put(name, version);
        }
      }
    }
    versions.putAll(all);
  }
}
