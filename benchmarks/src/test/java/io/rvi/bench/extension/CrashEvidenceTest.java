package io.rvi.bench.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.testing.Reports;
import io.rvi.spi.LogBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests whole runs of {@code tolerance} on two replicas. The backends declare ISR replication, so
 * theory predicts that one crash is tolerated.
 */
@Tag("slow")
@Tag("thorough")
final class CrashEvidenceTest {
  private static final Map<String, Future<Run>> RUNS = new ConcurrentHashMap<>();

  private record Run(String output, Bundle bundle) {
    CrashFinding crash() throws IOException {
      return Objects.requireNonNull(
          RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class).cells().get(0).crash());
    }

    DecisionTable.Faults faults() throws IOException {
      return RunFiles.read(bundle.read(RunFiles.TABLE), DecisionTable.class).rows().get(0).faults();
    }
  }

  /** Starts all runs at once, because they spend most of their time waiting. */
  @BeforeAll
  static void startRuns(@TempDir Path temp) throws IOException {
    start(temp, "sluggish", 0, "-P sluggish.memory.replication=in-sync -P resumeMax=3s");
    start(temp, "boastful", 5, "-P resumeMax=1s");
    start(temp, "lagging", 0, "-P lagging.memory.replication=in-sync");
  }

  private static void start(Path temp, String backend, int exitCode, String options)
      throws IOException {
    Path directory = Files.createDirectory(temp.resolve(backend));
    Rvi.jar(
        directory.resolve("backends.jar"),
        LogBackend.class,
        RecoveringBackends.Sluggish.class,
        RecoveringBackends.Boastful.class,
        RecoveringBackends.Lagging.class);
    Rvi rvi = new Rvi(directory, List.of());
    String command =
        "run -P backendPath=backends.jar -P topology=embedded -P experiment=tolerance -P replicas=2"
            + " -P lossRecords=0 -P failureDetection=100ms -P backend="
            + backend
            + " "
            + options;
    FutureTask<Run> run = new FutureTask<>(() -> new Run(rvi.run(exitCode, command), rvi.bundle()));
    RUNS.put(backend, run);
    new Thread(run, backend).start();
  }

  private static Run verified(String backend) throws Exception {
    Run run = Objects.requireNonNull(RUNS.get(backend)).get();
    assertThat(run.bundle().verify()).isEmpty();
    assertThat(new Rederivation(run.bundle()).verify()).isEmpty();
    return run;
  }

  @Test
  void shouldCountASlowRecoveryAsAnOutage() throws Exception {
    Run run = verified("sluggish");

    assertThat(run.faults().writesResume()).isEqualTo(new DecisionTable.Tolerance(1, 1, 1, ""));
    assertThat(run.crash().earlier()).isNull();
    // The backend's recovery timer sets this lower bound, so the check does not depend on the
    // machine's speed.
    long recoveryNs = RecoveringBackends.RECOVERY.minusMillis(100).toNanos();
    assertThat(run.crash().kills().get(0).outageNs()).isGreaterThan(recoveryNs);
    assertThat(Objects.requireNonNull(run.crash().follower()).outageNs()).isGreaterThan(recoveryNs);
  }

  @Test
  void shouldContradictADeclaredProtocolWithTwoTrials() throws Exception {
    Run run = verified("boastful");

    assertThat(run.faults().writesResume()).isEqualTo(new DecisionTable.Tolerance(1, 0, 1, ""));
    assertThat(run.crash().allTrials())
        .extracting(CrashFinding::writesResume)
        .containsExactly(0, 0);
    assertThat(run.bundle().read("derived/tolerance-trials.csv"))
        .contains("f00/crash-trial1.history", "f00/crash.history");
  }

  @Test
  void shouldInjectNoFaultAndGiveNoNumberIfTheClusterDoesNotKeepUp() throws Exception {
    Run run = verified("lagging");

    assertThat(run.faults().writesResume().undecided()).isTrue();
    assertThat(run.crash().allTrials())
        .allSatisfy(trial -> assertThat(trial.kills()).isEmpty())
        .allSatisfy(trial -> assertThat(trial.follower()).isNull())
        .extracting(CrashFinding::ratePerSecond)
        .containsExactly(150.0, 20.0);
    assertThat(run.bundle().validity()).isEqualTo(Validity.DEGRADED);
    assertThat(run.bundle().read("derived/claims.json")).doesNotContain("REFUTED");
    assertThat(Reports.markdown(run.bundle())).contains("undecided");
    assertThat(run.bundle().reasons())
        .anyMatch(reason -> reason.matches(".*lagging-n2.*undecided.*"));
    assertThat(run.output()).doesNotContainPattern("Crashes survived +\\d");
  }
}
