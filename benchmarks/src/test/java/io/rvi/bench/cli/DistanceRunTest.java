package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.experiment.distance.DistanceFigures;
import io.rvi.bench.experiment.distance.Windows;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.terminal.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the distance experiment and its presets through the command line. */
@Tag("slow")
final class DistanceRunTest {
  private final Shell shell = new Shell();

  @TempDir Path temp;

  private String rvi(int code, String arguments) {
    return shell.run(code, (Object[]) arguments.split(" "));
  }

  @Test
  void shouldPlanSixPairedRepetitionsWithin35Minutes() {
    String plan = rvi(0, "plan --preset distance");

    assertThat(plan.lines().filter(line -> line.contains("under distance")))
        .hasSize(6)
        .allMatch(
            line -> line.contains("isr-n3-group-1024") && line.contains("raft-n3-group-1024"));
    assertThat(plan).doesNotContain("matched windows");
    assertThat(PlannedMinutes.of(plan).slow()).isLessThanOrEqualTo(35);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "seed=1 | isr-n3-m2-none kafka-n3-m2-none raft-n3-group | isr-n3-m2-none",
        "backend=isr,raft | isr-n3-m2-none raft-n3-group | isr-n3-m2-none",
        "flush=none | isr-n3-m2-none kafka-n3-m2-none raft-n3-none | isr-n3-m2-none",
        "replicas=5 | isr-n5-m2-none kafka-n5-m2-none raft-n5-group | isr-n5-m2-none",
        // At this rate, Raft's client reaches its in-flight limit, so Raft is measured with
        // "matched windows" too: every backend gets the same large replication window and client
        // in-flight limit.
        "ratePerSecond=1000 | isr-n3-m2-none kafka-n3-m2-none raft-n3-group | isr-n3-m2-none raft-n3-group"
      })
  void shouldPairTheDeployedDesignsWithinAHundredMinutes(
      String property, String cells, String matched) {
    String plan = rvi(0, "plan --preset designs-network -P " + property).replaceAll("\\s+", " ");

    assertThat(found("(\\S+)-1024 (?:and|under distance)", plan))
        .containsOnly(cells.split(" "))
        .hasSize(6 * cells.split(" ").length);
    assertThat(found("(\\S+)-1024 also with matched windows", plan))
        .containsOnly(matched.split(" "));
    assertThat(found("(under distance)", plan)).hasSize(6);
    assertThat(PlannedMinutes.of(plan).slow()).isLessThan(100);
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(one -> one.group(1)).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "roundTrips=0ms | from 0.1ms",
        "roundTrips=2ms,2000us | duplicate",
        "roundTrips=200ms | exceeds a fifth of failureDetection",
        "distanceFollower=50us | from 0.1ms",
        "distanceFollower=200ms | exceeds a fifth of failureDetection",
        "deployments=raft/none | is not in this run",
        "replicas=1 | distance skips one replica",
        "backend=etcd | etcd skips distance"
      })
  void shouldRefuseWhatItCannotMeasure(String property, String reason) {
    rvi(ExitCode.CONFIGURATION, "plan --preset distance -P " + property);

    assertThat(shell.errors()).contains(reason);
  }

  @Test
  @Tag("thorough")
  void shouldDelayEachTopicAndBaselineByItsOwnDistance() throws Exception {
    Path results = temp.resolve("results");
    rvi(
        0,
        "run --preset distance -P flush=none -P backend=isr -P topology=embedded -P repetitions=1 -P warmup=1s -P duration=1s -P roundTrips=60ms,0.5ms -P failureDetection=3s -P ratePerSecond=50"
            + " -P distanceFollower=50ms -P distanceMatchedWindows=true"
            + (" -P output=" + results + " -P work=" + temp.resolve("work")));
    rvi(0, "verify -o " + results);
    Bundle bundle = Bundle.open(new BundleShelf(results).directories().get(0));

    // Assert only the lower bounds that the injected delays imply, because those hold on a machine
    // of any speed.
    assertThat(DistanceFigures.of(run(bundle)))
        .satisfiesExactly(
            near -> assertMedianAbove(0.3, near, bundle),
            far -> assertMedianAbove(40, far, bundle),
            follower -> assertMedianAbove(50, follower, bundle),
            near -> assertMedianAbove(0.3, near, bundle),
            far -> assertMedianAbove(40, far, bundle),
            follower -> assertMedianAbove(50, follower, bundle));
    assertThat(DistanceFigures.of(run(bundle)).get(5).cell().settings())
        .containsEntry("replicationWindow", "8")
        .containsEntry("inFlight", "6");
    for (String subject : List.of("floor-n3-a2-none-1024", "floor-n3-a1-none-1024")) {
      assertThat(value(bundle, subject, "60ms.p50")).isGreaterThan(40);
      assertThat(value(bundle, subject, "0.5ms.p50")).isGreaterThan(0.3);
    }
    assertThat(bundle.validity()).isEqualTo(Validity.DEGRADED);
    assertThat(bundle.read("report/report.md")).contains("What does distance cost?");
    assertThat(bundle.read("report/report.html"))
        .contains("Baseline's median", "follows from the chosen jitter");
    String id = "rvi:" + bundle.digest().orElseThrow().substring(0, ResultId.HEX_DIGITS);
    assertThat(rvi(0, "cite -o " + results + " " + id + "#distance/isr-n3-none-1024/60ms.p50"))
        .contains("60 ms added to a round trip", "lognormal(30ms, 0.3) each way");
    String ratio = "#distance/floor-n3-a2-none-1024/60ms.p50.against-majority";
    assertThat(rvi(0, "cite -o " + results + " " + id + ratio))
        .contains("follows from the chosen jitter");
    rvi(0, "export " + bundle.directory() + " --format omb-strict --to " + temp.resolve("omb"));
  }

  private static RunData run(Bundle bundle) throws Exception {
    return new RunData(
        RunFiles.plan(bundle.read(RunFiles.PLAN)),
        RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class),
        bundle.directory());
  }

  /**
   * Asserts a lower bound on the median latency. The median is taken from the load's recorded
   * times, because the bundle withholds the figure if a machine stall saturates the load.
   */
  private static void assertMedianAbove(double ms, DistanceFigures row, Bundle bundle)
      throws Exception {
    LoadFinding load = row.byFork().values().iterator().next();
    double medianMs = load.p50().valueNs() / 1e6;
    String metric = (row.windows() == Windows.MATCHED ? "-matched" : "") + ".p50";
    FigureId id = new FigureId("distance", "isr-n3-none-1024", row.distance().label() + metric);

    assertThat(medianMs).isGreaterThan(ms);
    assertThat(bundle.figures())
        .filteredOn(figure -> figure.id().equals(id))
        .singleElement()
        .matches(figure -> Objects.equals(figure.value(), load.saturated() ? null : medianMs));
  }

  private static double value(Bundle bundle, String subject, String metric) throws Exception {
    return BundleFigures.value(bundle, "distance", subject, metric);
  }
}
