package io.rvi.bench.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.LogBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests whole runs of the preset {@code brief} on in-memory backends. */
@Tag("slow")
final class BriefRunTest {
  private static final String BRIEF =
      "run --preset brief -P flush=group -P backendPath=backends.jar -P warmup=100ms"
          + " -P latencyRounds=5 -P failureDetection=100ms -P resumeMax=1s";

  private static final String CELL = "memory-n3-group-1024";

  @TempDir Path temp;
  private Rvi rvi;

  @BeforeEach
  void packBackends() throws IOException {
    Rvi.jar(
        temp.resolve("backends.jar"),
        LogBackend.class,
        RecoveringBackends.Boastful.class,
        RecoveringBackends.Forgetful.class);
    rvi = new Rvi(temp, List.of());
  }

  private Bundle verified() throws IOException {
    Bundle bundle = rvi.bundle();
    assertThat(bundle.verify()).isEmpty();
    assertThat(new Rederivation(bundle).verify()).isEmpty();
    return bundle;
  }

  private static List<Integer> counts(Bundle bundle, String backend) throws IOException {
    return RunFiles.read(bundle.read(RunFiles.TABLE), DecisionTable.class).rows().stream()
        .filter(row -> row.backend().equals(backend))
        .map(DecisionTable.Row::faults)
        .map(faults -> Objects.requireNonNull(faults.writesResume().measured()))
        .toList();
  }

  private static List<CrashFinding> crashes(Bundle bundle) throws IOException {
    return RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class).cells().stream()
        .map(CellFinding::crash)
        .map(Objects::requireNonNull)
        .toList();
  }

  @Test
  @Tag("thorough")
  void shouldMeasureEachRecordSizeAndCompareBackendsOnlyAtTheSameSize() throws Exception {
    rvi.run(
        0,
        BRIEF
            + " -P backend=boastful,memory -P boastful.memory.replication=in-sync"
            + " -P replicas=3 -P recordBytes=100B,4KiB -P warmupMax=0ms -P lossRecords=0"
            + " -P latencyBaseline=true -P ratePerSecond=10 -P duration=6s");

    Bundle bundle = verified();
    assertThat(counts(bundle, "memory")).containsExactly(1, 1);
    assertThat(bundle.figures())
        .filteredOn(figure -> figure.value() != null)
        .map(figure -> figure.id().toString())
        .contains(
            "ratio/memory-n3-group-100/p50.against-boastful.within-run",
            "ratio/memory-n3-group-4096/p50.against-boastful.within-run",
            "ratio/memory-n3-group-4096/p50.against-baseline.within-run");
    // The terminal wraps the headings if overloaded CPUs widen the cells, and Markdown does not.
    assertThat(rvi.run(0, "cite latest"))
        .containsPattern("min ISR 1, 4096 B [ |]+memory, 100 B [ |]+memory, 4096 B")
        .doesNotContain("Baseline");
    assertThat(rvi.run(0, "cite --all latest")).contains("| Baseline");
  }

  @Test
  void shouldCountEveryCellAndTakeTheMedianOfThreeLeaderStalls() throws Exception {
    String output =
        rvi.run(0, BRIEF + " -P backend=boastful,memory -P boastful.memory.replication=in-sync");

    Bundle bundle = verified();
    assertThat(counts(bundle, "boastful")).containsExactly(0, 1, 2, 4);
    assertThat(counts(bundle, "memory")).containsExactly(0, 0, 1, 2);
    assertThat(crashes(bundle))
        .allSatisfy(crash -> assertThat(crash.kills().get(0).leader()).isTrue())
        .allSatisfy(crash -> assertThat(crash.audit().atRisk()).isPositive())
        .allSatisfy(
            crash -> assertThat(crash.follower() != null).isEqualTo(crash.writesResume() > 0))
        .allSatisfy(
            crash -> assertThat(crash.healthyGapNs() != null).isEqualTo(crash.writesResume() > 0))
        .extracting(crash -> crash.kills().size())
        .containsExactlyInAnyOrder(1, 1, 2, 2, 3, 3, 5, 5);
    assertMedianOfThreeStalls(bundle);
    assertThat(bundle.reasons()).noneMatch(reason -> reason.contains(Mark.ONE_JVM.label()));
    assertThat(output)
        .containsSubsequence(
            "2 steps",
            "halts nodes in one JVM",
            "2/2] crashes: 0 of",
            "Crashes survived",
            "Disk losses survived",
            "Median latency",
            "Report: ")
        .containsOnlyOnce("Median latency (")
        .containsPattern("Next, for real kills.* run --preset quick .*-P backend=boastful,memory");
    String key = "rvi:" + bundle.digest().orElseThrow().substring(0, ResultId.HEX_DIGITS);
    assertThat(rvi.run(0, "cite " + key))
        .containsPattern("\\| Longest gap without a failure \\| 3 \\| [\\d.]+ ms\\S*† \\|")
        .contains("| Median latency", "crashes simulated in one JVM", "† Not citable");
    assertThat(rvi.run(0, "cite --all " + key)).doesNotContain("| Baseline");
    assertThat(rvi.run(0, "cite " + key + "#outage/" + CELL + "/leader-kill"))
        .contains("nodes halted in one JVM", "preview (do not cite)");
    assertThat(rvi.run(0, "cite " + key + "#tolerance/" + CELL + "/writes-resume.measured"))
        .contains("nodes halted in one JVM")
        .doesNotContain("preview", "PREVIEW");
  }

  private static void assertMedianOfThreeStalls(Bundle bundle) throws IOException {
    List<Long> stallsNs =
        RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class).cells().stream()
            .filter(found -> found.cell().equals(CELL))
            .flatMap(found -> Objects.requireNonNull(found.crash()).allKills().stream())
            .filter(kill -> kill.leader() && kill.downAfter() == 1)
            .map(kill -> Objects.requireNonNull(kill.outageNs()))
            .sorted()
            .toList();
    assertThat(stallsNs).hasSize(3);
    assertThat(RunFiles.read(bundle.read(RunFiles.TABLE), DecisionTable.class).rows())
        .filteredOn(row -> row.cell().equals(CELL))
        .extracting(row -> row.faults().outage())
        .containsExactly(Figure.of(stallsNs.get(1) / 1e6, "ms", 3));
  }

  @Test
  @Tag("thorough")
  void shouldPrintNoTableAfterASmokeRun() throws Exception {
    String output =
        rvi.run(
            0,
            BRIEF.replace("brief", "smoke")
                + " -P topology=embedded -P backend=memory -P replicas=1 -P duration=1s -P saturation=0s");

    assertThat(counts(verified(), "memory")).containsExactly(0);
    assertThat(output)
        .contains("2 steps", "\n\nThe installation works.\nNext")
        .doesNotContain("halts nodes", "Median latency", "Crashes survived");
  }

  @Test
  @Tag("thorough")
  void shouldExitWithFiveAndTheTrueCountsIfABackendToleratesLessThanItDeclares() throws Exception {
    rvi.run(5, BRIEF + " -P backend=boastful -P replicas=1,2,3 -P lossRecords=0");

    Bundle bundle = verified();
    assertThat(counts(bundle, "boastful")).containsExactly(0, 0, 1);
    assertThat(crashes(bundle))
        .extracting(crash -> crash.allTrials().size())
        .containsExactlyInAnyOrder(1, 2, 2);
  }

  @Test
  void shouldExitWithFourIfABackendDropsARecord() throws Exception {
    String output =
        rvi.run(
            4,
            BRIEF
                + " -P backend=forgetful -P forgetful.memory.replication=in-sync -P replicas=2,3");

    assertThat(crashes(verified())).hasSize(2).noneMatch(crash -> crash.audit().clean());
    assertThat(output).containsPattern("Next, .* show results/");
  }
}
