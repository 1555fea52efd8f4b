package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.export.OmbExport;
import io.rvi.bench.load.LoadInterval;
import io.rvi.bench.plan.Workload.Layout;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Exports interval logs with known contents in the format of the OpenMessaging Benchmark. */
final class IntervalExportTest {
  private static final long MS = 1_000_000;

  @TempDir Path temp;

  @Test
  void shouldJoinIntervalsIntoSamplesOfTenSeconds() throws IOException {
    JsonNode root = export(5, 5);

    assertThat(numbers(root, "publishRate")).containsExactly(200.0, 200.0, 200.0);
    assertThat(numbers(root, "publishErrorRate")).containsExactly(1.0, 1.0, 1.0);
    assertThat(numbers(root, "consumeRate")).containsExactly(198.0, 198.0, 198.0);
    assertThat(numbers(root, "backlog")).containsExactly(20.0, 40.0, 50.0);
    assertClose(numbers(root, "publishLatency50pct"), 1, 3, 5);
    assertClose(numbers(root, "publishLatency75pct"), 2, 4, 5);
    assertClose(numbers(root, "publishLatencyAvg"), 1.5, 3.5, 5);
    assertClose(numbers(root, "publishDelayLatencyMax"), 1_000, 1_000, 1_000);
    assertClose(numbers(root, "endToEndLatency99pct"), 20, 20, 20);
    assertClose(
        List.of(
            root.required("aggregatedPublishLatency50pct").asDouble(),
            root.required("aggregatedPublishLatencyMax").asDouble(),
            root.at("/aggregatedPublishLatencyQuantiles/100.0").asDouble()),
        3,
        5,
        5);
  }

  @Test
  void shouldKeepTheRatesOfIntervalsThatAreLongerThanASample() throws IOException {
    JsonNode root = export(2, 100);

    assertThat(numbers(root, "publishRate")).containsExactly(10.0, 10.0);
    assertThat(root.valueStream().filter(JsonNode::isArray).map(JsonNode::size)).containsOnly(2);
  }

  /** In interval n, counted from 1, a thousand appends take n ms after they were sent 1 ms late. */
  private JsonNode export(int intervals, int seconds) throws IOException {
    Path log = temp.resolve("latency.hlog");
    try (PrintStream out =
        new PrintStream(Files.newOutputStream(log), false, StandardCharsets.UTF_8)) {
      HistogramLogWriter writer = new HistogramLogWriter(out);
      for (int n = 1; n <= intervals; n++) {
        for (Histogram times :
            List.of(
                times("write.lateness", 1, 1_005),
                times("write.service", n, 1_000),
                times("write.response", n + 1, 1_000),
                times("write.response.timed_out", 900, 5),
                times("read.response", 20, 990),
                times("read.response.timed_out", 900, 10),
                times("read.response.not_committed", 900, 5))) {
          writer.outputIntervalHistogram((n - 1.0) * seconds, 1.0 * n * seconds, times);
        }
      }
    }
    OmbExport.Subject subject =
        new OmbExport.Subject(
            "w", "raft", 1, new Layout(1, 1, 1), 0, 1_000 * MS * intervals * seconds, 1);
    return Json.parse(OmbExport.jsonOfIntervals(log, subject, true));
  }

  private static Histogram times(String tag, long ms, long count) {
    Histogram times = LoadInterval.histogram();
    times.recordValueWithCount(ms * MS, count);
    times.setTag(tag);
    return times;
  }

  private static List<Double> numbers(JsonNode root, String field) {
    return root.required(field).valueStream().map(JsonNode::asDouble).toList();
  }

  /** An interval log keeps its times to within 1%. */
  private static void assertClose(List<Double> actual, double... expected) {
    assertThat(actual).hasSize(expected.length);
    for (int i = 0; i < expected.length; i++) {
      assertThat(actual.get(i)).isCloseTo(expected[i], withinPercentage(1));
    }
  }
}
