package io.rvi.bench.cli.jmh;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.os.ToolRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * The JVM that {@code -jvm} names. It runs the forks, and the nodes that the forks start on this
 * machine.
 */
record ForkJvm(String name, String version, String vendor) {
  private static final int RELEASE_MIN = 17;
  private static final int ANSWER_MAX_S = 60;

  /**
   * Runs the program to find its name, version and vendor. Throws a {@link ConfigException} if it
   * cannot run the forks.
   */
  static ForkJvm of(String program) throws InterruptedException {
    List<String> lines = ask(program);
    String release = property(lines, "java.specification.version");
    if (release.isEmpty()) {
      throw refusal(
          program,
          "did not answer as Java does: " + lines.stream().findFirst().orElse("no output"));
    }
    if (!release.matches("\\d{1,9}") || Integer.parseInt(release) < RELEASE_MIN) {
      throw refusal(program, "is Java " + release);
    }
    return new ForkJvm(
        property(lines, "java.vm.name"),
        property(lines, "java.vm.version"),
        property(lines, "java.vm.vendor"));
  }

  /**
   * Describes the JVM by version and vendor. Citations use this description, because the JVM's path
   * would mean nothing to a reader.
   */
  String inWords() {
    return "Java " + version + " by " + vendor;
  }

  private static List<String> ask(String program) throws InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(program, "-XshowSettings:properties", "-version");
    try {
      return ToolRun.toEnd(builder.redirectErrorStream(true), Duration.ofSeconds(ANSWER_MAX_S))
          .orElseThrow(() -> refusal(program, "did not answer within " + ANSWER_MAX_S + " s"))
          .output()
          .lines()
          .toList();
    } catch (IOException e) {
      throw refusal(program, "cannot be started: " + e.getMessage());
    }
  }

  private static String property(List<String> lines, String key) {
    String start = key + " = ";
    return lines.stream()
        .map(String::strip)
        .filter(line -> line.startsWith(start))
        .map(line -> line.substring(start.length()))
        .findFirst()
        .orElse("");
  }

  private static ConfigException refusal(String program, String why) {
    return new ConfigException(
        "-jvm "
            + program
            + " "
            + why
            + "; name the bin/java of a JDK "
            + RELEASE_MIN
            + " or later");
  }
}
