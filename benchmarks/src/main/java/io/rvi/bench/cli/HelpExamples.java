package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;

/** The examples at the end of each command's help. */
final class HelpExamples {
  private static final String RESOURCE = "examples.properties";

  private HelpExamples() {}

  /**
   * One example: a command line without the program's name, and the purpose of that command line.
   */
  private record Example(String arguments, String purpose) {}

  /**
   * Returns the examples of a subcommand, or of {@code rvi} itself. Third-party commands have no
   * examples.
   */
  private static List<Example> of(String command) {
    return read()
        .getProperty(command, "")
        .lines()
        .map(line -> line.split(" +# ", 2))
        .map(parts -> new Example(parts[0], parts[1]))
        .toList();
  }

  /**
   * Returns the examples section of a command's help. Its lines are never wrapped, so that they can
   * be copied.
   */
  static String section(String command) {
    List<Example> examples = of(command);
    StringBuilder text = new StringBuilder(examples.isEmpty() ? "" : "%nExamples:%n".formatted());
    for (Example example : examples) {
      text.append("  ./rvi %s%n      %s%n".formatted(example.arguments(), example.purpose()));
    }
    return text.toString();
  }

  private static Properties read() {
    Properties examples = new Properties();
    try (InputStream in = HelpExamples.class.getResourceAsStream(RESOURCE)) {
      examples.load(new InputStreamReader(Objects.requireNonNull(in, RESOURCE), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return examples;
  }
}
