package io.rvi.bench.jmh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code rvi jmh --help}. */
final class JmhHelpTest {

  @Test
  void shouldShowExamplesThatWorkAndPointToJmhsOwnOptions() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(bytes, true, UTF_8);

    int code = new JmhCommand(stream, stream).run(List.of("AppendLatency", "--help"), Map.of());

    String help = bytes.toString(UTF_8);
    assertThat(code).as(help).isZero();
    assertThat(help).startsWith("Usage: rvi jmh").containsPattern("-h +List all of JMH's");
    List<String> examples = help.lines().filter(line -> line.startsWith("  rvi jmh ")).toList();
    assertThat(examples).isNotEmpty();
    for (String example : examples) {
      JmhOptions options =
          new JmhOptions(List.of(example.replace("  rvi jmh ", "").split(" ", -1)));
      assertThat(options.configure(null, Map.of(), true)).isEmpty();
      assertThat(Preflight.prepare(options, new Selection(options))).as(example).isEmpty();
    }
  }
}
