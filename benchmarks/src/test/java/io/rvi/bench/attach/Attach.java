package io.rvi.bench.attach;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.cli.Main;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.lab.Waits;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Runs {@code rvi attach} as a user would. Each command runs in a new JVM, so that a test sees
 * everything that any library prints. Output, bundles and journals all go to one directory, and
 * inputs go to another.
 */
final class Attach {
  final Path inputs;
  final Map<String, String> environment = new HashMap<>();

  private final Path outputs;
  private final List<Process> started = new ArrayList<>();

  Attach(Path directory) throws IOException {
    inputs = Files.createDirectories(directory.resolve("in"));
    outputs = Files.createDirectories(directory.resolve("out"));
  }

  void write(String file, String text) throws IOException {
    Files.writeString(inputs.resolve(file), text);
  }

  /** Starts a short run on {@code targets.yaml}. */
  void startSmoke(String options) throws IOException {
    start(("attach ../in/targets.yaml --preset smoke --yes --verbose " + options).strip());
  }

  String smoke(int exitCode, String options) throws Exception {
    startSmoke(options);
    return awaitExit(exitCode);
  }

  String run(int exitCode, String arguments) throws Exception {
    start(arguments);
    return awaitExit(exitCode);
  }

  private void start(String arguments) throws IOException {
    String classPath =
        Stream.of(ManagementFactory.getRuntimeMXBean().getClassPath().split(File.pathSeparator))
            .filter(entry -> !entry.endsWith("test-classes") && !entry.contains("kafka-clients"))
            .collect(Collectors.joining(File.pathSeparator));
    ProcessBuilder builder =
        new ProcessBuilder(
            ProcessHandle.current().info().command().orElse("java"),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            // Set a launcher name. Otherwise each command that rvi suggests in its output would
            // list every jar.
            "-Drvi.launcher=rvi",
            "-cp",
            classPath,
            Main.class.getName());
    builder.command().addAll(List.of(arguments.split(" ")));
    builder.environment().putAll(environment);
    builder.environment().put("XDG_STATE_HOME", outputs.resolve("state").toString());
    started.add(
        builder
            .directory(outputs.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log(started.size()).toFile())
            .start());
  }

  private Path log(int number) {
    return outputs.resolve(number + ".log");
  }

  Process process() {
    return started.get(started.size() - 1);
  }

  void signal(String name) throws Exception {
    assertThat(
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + process().pid())
                .start()
                .waitFor())
        .isZero();
  }

  /** The latest command's output so far, with wrapped lines joined. */
  String output() throws IOException {
    return Files.readString(log(started.size() - 1)).replaceAll("\\s+", " ");
  }

  void awaitOutput(String text) throws Exception {
    Waits.until(text, () -> output().contains(text) || !process().isAlive());
    assertThat(output()).contains(text);
  }

  void awaitFile(String name) throws Exception {
    Waits.until(name, () -> Files.exists(inputs.resolve(name)) || !process().isAlive());
    assertThat(inputs.resolve(name)).as(output()).exists();
  }

  String awaitExit(int exitCode) throws Exception {
    assertThat(process().waitFor(4, TimeUnit.MINUTES)).as(output()).isTrue();
    assertThat(process().exitValue()).as(output()).isEqualTo(exitCode);
    return output();
  }

  /** The newest bundle. */
  Bundle bundle() throws IOException {
    List<Path> all = new BundleShelf(outputs.resolve("results")).directories();
    return Bundle.open(all.get(all.size() - 1));
  }

  CitedFigure figure(String id) throws IOException {
    return bundle().figures().stream()
        .filter(one -> one.id().equals(FigureId.parse("attach/" + id)))
        .findAny()
        .orElseThrow(() -> new AssertionError("no figure " + id));
  }

  double value(String id) throws IOException {
    return Objects.requireNonNull(figure(id).value(), id);
  }

  /** The text of every file in a directory, compressed ones included. */
  static String textOf(Path directory) throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        try (InputStream plain = Files.newInputStream(file);
            InputStream in = file.toString().endsWith(".gz") ? new GZIPInputStream(plain) : plain) {
          all.append(new String(in.readAllBytes(), ISO_8859_1));
        }
      }
    }
    return all.toString();
  }

  /**
   * Kills the processes that are still running, and checks that no command has revealed a password.
   */
  void finish() throws Exception {
    for (Process process : started) {
      process.descendants().filter(Attach::isShell).forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().waitFor();
    }
    assertThat(textOf(outputs).contains("planted")).as("a password in %s", outputs).isFalse();
  }

  private static boolean isShell(ProcessHandle process) {
    return process.info().arguments().filter(words -> List.of(words).contains("-c")).isPresent();
  }
}
