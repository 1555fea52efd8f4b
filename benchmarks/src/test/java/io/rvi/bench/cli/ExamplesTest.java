package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.spi.LogBackend;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the example configurations run unchanged, and take about as long as their comments
 * state.
 */
@Tag("slow")
final class ExamplesTest {
  /**
   * The factor by which an example's planned duration may differ from its stated duration. A
   * tolerance is needed because the planned duration is rounded up and the estimates may change.
   */
  private static final double TIME_WITHIN = 1.4;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "between-sites",
        "bytes",
        "raft-failures",
        "data-centre",
        "data-centre-disk",
        "kafka-timeouts",
        "cloud-disk",
        "restarts",
        "kafka-one-request",
        "kafka-zones",
        "power-loss",
        "ratis",
        "ratis-settings",
        "replicas",
        "flush",
        "rates",
        "slow-follower",
        "settings"
      })
  void shouldPlanAndStateItsTime(String name) throws Exception {
    Path example =
        Path.of(
            Objects.requireNonNull(getClass().getResource("/examples/" + name + ".yaml")).toURI());
    List<LogBackend> backends =
        ServiceLoader.load(LogBackend.class).stream().map(ServiceLoader.Provider::get).toList();
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false, false, 99);

    int code =
        new Cli(new Context(terminal, Map.of(), backends))
            .run(List.of("plan", "-c", example.toString()));

    assertThat(code).as(err.toString(UTF_8)).isEqualTo(ExitCode.FINE);
    double stated = minutes("About (\\d+) min", Files.readString(example));
    double planned = PlannedMinutes.of(out.toString(UTF_8)).middle();
    assertThat(planned / stated)
        .as("planned %s min", planned)
        .isBetween(1 / TIME_WITHIN, TIME_WITHIN);
  }

  private static double minutes(String words, String text) {
    Matcher found = Pattern.compile(words).matcher(text);
    assertThat(found.find()).as(text).isTrue();
    return Double.parseDouble(found.group(1));
  }
}
