package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Origin;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.report.FirstScreen;
import io.rvi.bench.report.ReportData;
import io.rvi.bench.report.StoredReport;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.run.StoredSettings;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that every configuration key that can change a figure appears in the table printed by
 * {@code cite}.
 */
@Tag("slow")
final class StatedSettingsTest {
  /**
   * The id of a published bundle that contains latencies and stalls. These tests replace its
   * settings.
   */
  private static final String DESIGNS = "20261230T062655Z-fd431d2f";

  private static final List<String> EVERYTHING =
      List.of(
          "preset=standard",
          "replicas=3,5",
          "backend=isr,raft,ratis",
          "experiment=latency,tolerance,outage,slow,rate,durability,detection,deployment,distance");

  /**
   * The keys that only add or remove rows, columns or trials. Each key is listed with an example
   * value that has this effect.
   */
  private static final List<String> SELECTING =
      List.of(
          "backend=isr,raft",
          "replicas=3",
          "flush=group",
          "flushReplicas=3",
          "experiment=latency,tolerance",
          "repetitions=3",
          "p99=15ms",
          "latencyReplicas=3",
          "latencyRepetitions=6",
          "highRatePerSecond=900",
          "crashes=false",
          "minInSync=2",
          "colocatedReplicas=none",
          "outageTrials=7",
          "outageTrialsElsewhere=7",
          "outageReplicas=5",
          "outageFlush=every",
          "outageEvents=leader-kill",
          "outageEventsElsewhere=leader-kill",
          "outageMinorEvents=leader-stop",
          "slowDelays=7ms",
          "slowPause=70ms",
          "slowReplicas=5",
          "slowMatchedWindows=true",
          "rateReplicas=5",
          "rates=700,7000",
          "rateSteps=1",
          "durabilityTrials=7",
          "durabilityReplicas=5",
          "durabilityFlush=none",
          "durabilityEvents=leader",
          "detectionTimes=700ms",
          "detectionPauses=7",
          "detectionKills=7",
          "deployments=raft/group",
          "deploymentTrials=7",
          "roundTrips=7ms",
          "distanceFollower=7ms",
          "distanceMatchedWindows=true");

  /**
   * The keys that the tables report from the measured trials and cells, not from the configuration.
   * {@link #shouldStateTheLoadAsMeasured} tests these keys, and {@code PairedRunTest} the first.
   */
  private static final Set<String> AS_MEASURED =
      Set.of(
          "latencyInOneJvm",
          "recordBytes",
          "ratePerSecond",
          "outageRatePerSecond",
          "rateTime",
          "rateLatencyMax",
          "isr.min.insync.replicas");

  /** Keys that act only by setting other keys, or by permitting values of other keys. */
  private static final Set<String> INDIRECT = Set.of("preset", "allow");

  @Test
  void shouldStateEveryKeyThatCanAffectAFigure() throws IOException {
    ReportData run = StoredReport.summary(Bundle.open(Checkout.bundle(DESIGNS)));
    RunConfig config = read(List.of());
    String before = table(run, config, config.assignments());
    List<String> selecting = SELECTING.stream().map(text -> text.split("=", 2)[0]).toList();
    List<String> silent = new ArrayList<>();

    for (Assignment key : config.assignments()) {
      List<Assignment> changed = new ArrayList<>(config.assignments());
      changed.set(changed.indexOf(key), changed(key));
      if (table(run, config, changed).equals(before)) {
        silent.add(key.key());
      }
    }

    // Keys that hold paths are exempt, because they only select a machine and a disk. The table
    // describes that machine and that disk instead of their paths.
    assertThat(silent)
        .filteredOn(key -> !RunKeys.isPath(key) && !key.equals("topology"))
        .filteredOn(key -> !AS_MEASURED.contains(key) && !INDIRECT.contains(key))
        .isSubsetOf(selecting);
    assertThat(config.assignments().size() - silent.size()).isGreaterThan(80);
  }

  @Test
  void shouldLeaveOutOnlyKeysThatChangeNoLoadAndNoNode() {
    RunConfig usual = read(List.of());
    Plan plan = PlanDraft.plan(usual).plan();

    for (String text : SELECTING) {
      RunConfig config = read(List.of(text));
      Plan other = PlanDraft.plan(config).plan();

      assertThat(other.loadSpec()).as(text).isEqualTo(plan.loadSpec());
      assertThat(config.heapBytes()).as(text).isEqualTo(usual.heapBytes());
      for (String backend : config.grid().backends()) {
        assertThat(config.settingsOf(backend).given())
            .as(text)
            .isEqualTo(usual.settingsOf(backend).given());
      }
    }
  }

  @Test
  void shouldStateTheLoadAsMeasured() throws IOException {
    ReportData run = StoredReport.summary(Bundle.open(Checkout.bundle(DESIGNS)));
    RunConfig embedded =
        read(List.of("topology=embedded", "backend=isr,raft", "experiment=latency"));

    ReportData sweep =
        StoredReport.summary(Bundle.open(Checkout.bundle("20270101T201247Z-337b879f")));

    assertThat(new FirstScreen(List.of(), sweep).quotation(""))
        .contains("p99 limit 50ms in steps of 30s");
    assertThat(new FirstScreen(List.of(), run).quotation(""))
        .contains(
            "1024 B records",
            "Median latency (100 appends/s)",
            "100 appends/s during failures",
            "isr, min ISR 2")
        .doesNotContain("one JVM");
    assertThat(table(run, embedded, embedded.assignments())).contains("all nodes in one JVM");
  }

  @Test
  void shouldNotClaimThatLinksWereDelayedForEveryRow() throws IOException {
    ReportData run = StoredReport.summary(Bundle.open(Checkout.bundle(DESIGNS)));
    RunConfig config = read(List.of("roundTrip=4ms"));

    assertThat(table(run, config, config.assignments()))
        .contains("a simulated round trip of 4ms for latencies,");
  }

  private static Assignment changed(Assignment key) {
    String value =
        switch (key.text()) {
          case "true" -> "false";
          case "false" -> "true";
          case "0" -> "1";
          default -> key.text().matches("\\d+m?s") ? "17ms" : "17";
        };
    return new Assignment(key.key(), value, new Origin(Origin.Kind.FILE, "mine.yaml"), "", true);
  }

  private static RunConfig read(List<String> more) {
    List<String> keys = Stream.concat(EVERYTHING.stream(), more.stream()).toList();
    return new RunConfigReader(Lab.backends()).read(new ConfigSources(null, Map.of(), keys));
  }

  /** Returns the table that {@code cite} would print if the run had stored the given settings. */
  private static String table(ReportData run, RunConfig config, List<Assignment> settings) {
    Conditions conditions =
        new Conditions(
            run.conditions().standing(),
            RecordedSettings.of(Json.parse(StoredSettings.resolved(settings))),
            new RecordedEnvironment(Json.object()),
            new RecordedParity(Json.object()),
            "");
    List<Cell> cells =
        run.cells().stream()
            .map(
                cell ->
                    new Cell(
                        cell.backend(),
                        cell.replicas(),
                        cell.flush(),
                        cell.recordBytes(),
                        config.topology(),
                        cell.settings(),
                        cell.crashes(),
                        cell.declaration()))
            .toList();
    ReportData data =
        new ReportData(
            run.table(),
            run.figures(),
            run.meanings(),
            run.qualifiers(),
            "",
            conditions,
            false,
            Map.of(),
            List.of(),
            List.of(),
            run.rules(),
            run.declarations(),
            cells,
            List.of(),
            List.of(),
            List.of());
    return new FirstScreen(List.of(), data).quotation("");
  }
}
