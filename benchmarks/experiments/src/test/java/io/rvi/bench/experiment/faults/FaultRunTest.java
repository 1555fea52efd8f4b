package io.rvi.bench.experiment.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.bench.fault.FaultSchedule;
import io.rvi.bench.history.Verdict;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.os.LabException;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Step;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.bench.trial.FindingsLog;
import io.rvi.bench.trial.Replacements;
import io.rvi.bench.trial.TrialContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which attempts at a fault schedule are replaced, and how often. */
@Tag("slow")
final class FaultRunTest {
  private final AtomicInteger started = new AtomicInteger();

  @TempDir private Path directory;

  /** Runs a trial that kills both followers, and harms its first clusters beforehand. */
  private FaultTrialFinding run(int harmed, Consumer<Cluster> harm) throws Exception {
    Cell cell = new Cell("memory", 3, Flush.NONE, 64, Topology.EMBEDDED, Map.of(), false);
    FaultSchedule schedule =
        FaultSchedule.parse(
            List.of(Map.of("fault", "kill", "at", "2s", "for", "100ms", "aim", "follower(2)")), 5);
    ClusterSpec spec = ClusterSpec.of(cell.backend(), cell.replicas(), Topology.EMBEDDED);
    FaultTrialPlan plan = new FaultTrialPlan(spec, schedule, Duration.ofMillis(2_200), 100, 64);
    Path history = directory.resolve(FaultRun.HISTORY);
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      lab.onStart(
          cluster -> {
            if (started.incrementAndGet() <= harmed) {
              harm.accept(cluster);
            }
          });
      TrialContext context =
          new TrialContext(
              lab,
              directory,
              UnaryOperator.identity(),
              (step, name) -> directory.resolve(name),
              5,
              new FindingsLog(),
              phase -> {});
      Replacements replacements =
          new Replacements(context, new Step.CellStep(cell, 0), "faults", cell, "");
      FaultTrial trial = new FaultTrial(plan, history, Duration.ofSeconds(1));
      return new FaultRun(lab).run(trial, why -> replacements.replace(why, history));
    }
  }

  private static void killANode(Cluster cluster) {
    cluster.kill(new NodeId(3));
  }

  private void killANodeUnderLoad(Cluster cluster) {
    BooleanSupplier isLoaded = () -> Files.exists(directory.resolve(FaultRun.HISTORY));
    Callable<Boolean> kill =
        () -> {
          boolean hasBegun = BoundedWait.until(isLoaded, Duration.ofMinutes(1));
          killANode(cluster);
          return hasBegun;
        };
    new Thread(new FutureTask<>(kill)).start();
  }

  @Test
  void shouldReplaceAClusterThatIsUnhealthyBeforeTheLoad() throws Exception {
    FaultTrialFinding finding = run(1, FaultRunTest::killANode);

    assertThat(started).hasValue(2);
    assertThat(finding.faults().voidBecause()).isEmpty();
    assertThat(finding.verdict().status()).isEqualTo(Verdict.Status.SAFE);
    assertThat(directory.resolve("void-1.json")).content().contains("unhealthy before the load");
  }

  @Test
  void shouldFailIfTheLastReplacementIsUnhealthyToo() {
    assertThatThrownBy(() -> run(Integer.MAX_VALUE, FaultRunTest::killANode))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("unhealthy before the load");

    assertThat(started).hasValue(1 + Replacements.MAX);
  }

  @Test
  void shouldStayVoidIfTheLastReplacementLosesANodeUnderLoadToo() throws Exception {
    FaultTrialFinding finding = run(Integer.MAX_VALUE, this::killANodeUnderLoad);

    assertThat(started).hasValue(1 + Replacements.MAX);
    assertThat(finding.faults().voidBecause()).isPresent();
    assertThat(finding.faults().events()).isEmpty();
  }
}
