package io.rvi.bench.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.cli.Main;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Runs the rvi command line in a separate JVM, whose class path does not include the test classes.
 */
record Rvi(Path directory, List<Path> extraClassPath) {
  /**
   * Runs rvi with space-separated arguments, checks its exit code, and returns its standard output
   * and standard error.
   */
  String run(int exitCode, String arguments) throws Exception {
    String classPath =
        Stream.concat(
                Stream.of(
                        ManagementFactory.getRuntimeMXBean()
                            .getClassPath()
                            .split(File.pathSeparator))
                    .filter(entry -> !entry.endsWith("test-classes")),
                extraClassPath.stream().map(Path::toString))
            .collect(Collectors.joining(File.pathSeparator));
    ProcessBuilder builder =
        new ProcessBuilder(
            ProcessHandle.current().info().command().orElse("java"),
            "-XX:TieredStopAtLevel=1",
            "-Djmh.ignoreLock=true",
            "-cp",
            classPath,
            Main.class.getName());
    builder.command().addAll(List.of(arguments.split(" ")));
    Path log = directory.resolve("output.log");
    Process process =
        builder
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      process.waitFor();
    } finally {
      process.destroyForcibly();
    }
    String output = Files.readString(log);
    assertThat(process.exitValue()).as("%s%n%s", arguments, output).isEqualTo(exitCode);
    return output;
  }

  Bundle bundle() throws IOException {
    return Bundle.open(new BundleShelf(directory.resolve("results")).directories().get(0));
  }

  /**
   * Builds a jar that registers the providers for a service. The jar contains all classes that
   * share their top-level class with the providers.
   */
  static Path jar(Path file, Class<?> service, Class<?>... providers) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.putNextEntry(new ZipEntry("META-INF/services/" + service.getName()));
      for (Class<?> provider : providers) {
        zip.write((provider.getName() + "\n").getBytes(StandardCharsets.UTF_8));
      }
      for (Class<?> member : providers[0].getNestMembers()) {
        String name = member.getName().replace('.', '/') + ".class";
        zip.putNextEntry(new ZipEntry(name));
        try (InputStream in = member.getResourceAsStream("/" + name)) {
          in.transferTo(zip);
        }
      }
    }
    return file;
  }
}
