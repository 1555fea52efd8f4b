package io.rvi.bench.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.VoidAttempt;
import io.rvi.bench.experiment.durability.DurabilityRun;
import io.rvi.bench.experiment.outage.OutageCluster;
import io.rvi.bench.fault.FaultOutcome;
import io.rvi.bench.fault.FaultRunner;
import io.rvi.bench.fault.FaultSchedule;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.FlawedBackends;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.history.AppendOutcome;
import io.rvi.bench.history.HistoryEvent;
import io.rvi.bench.history.HistoryWriter;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.bench.trial.FindingsLog;
import io.rvi.bench.trial.Replacements;
import io.rvi.bench.trial.TrialContext;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.bench.verify.VoidAttempts;
import io.rvi.spi.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests on real clusters which trials are replaced, and that a real stop is still reported. */
@Tag("slow")
final class VoidTrialsTest {
  private static final LoadSpec LOAD_SPEC =
      LoadSpec.builder(1).resumeMax(Duration.ofSeconds(1)).lossRecords(0).build();
  private static final Cell ISR = cell("isr", 3);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path directory;

  private static Cell cell(String backend, int replicas) {
    return new Cell(backend, replicas, Flush.NONE, 128, Topology.EMBEDDED, Map.of(), false);
  }

  private Path raw(Step step, String name) throws IOException {
    return Files.createDirectories(directory.resolve(RawCheck.directory(step.name(), step.fork())))
        .resolve(name);
  }

  private TrialContext context(Lab lab, UnaryOperator<ClusterSpec> tuning) {
    return new TrialContext(lab, directory, tuning, this::raw, 5, new FindingsLog(), phase -> {});
  }

  private RunData run() {
    Plan plan = Plans.of("test", 1, 1, LOAD_SPEC, List.of(), null);
    return new RunData(plan, new Findings(List.of(), List.of(), List.of(), true), directory);
  }

  /** Runs a trial whose first clusters refuse appends once the followers have been killed. */
  private DurabilityFinding durability(int refusing) throws Exception {
    return durability(refusing, cluster -> {});
  }

  private DurabilityFinding durability(int refusing, Consumer<Cluster> onStart) throws Exception {
    AtomicInteger started = new AtomicInteger();
    UnaryOperator<ClusterSpec> tuning =
        spec -> {
          Map<String, String> settings = new TreeMap<>(spec.settings());
          if (started.incrementAndGet() <= refusing) {
            settings.putAll(Map.of(Cell.MIN_IN_SYNC, "3", "request.deadline", "10s"));
          }
          return spec.withSettings(settings);
        };
    DurabilityEvent event = DurabilityEvent.UNCLEAN_ELECTION;
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      lab.onStart(onStart);
      return new DurabilityRun(
              context(lab, tuning),
              new Step.DurabilityStep(ISR, event, 0),
              new DurabilityPlan(List.of(ISR), List.of(event), 1, 10, null),
              Duration.ofSeconds(20))
          .run();
    }
  }

  @Test
  void shouldReplaceATrialThatIsVoidBeforeItsFaultAndKeepItsHistory() throws Exception {
    DurabilityFinding finding = durability(1);

    assertThat(finding.failure()).isNull();
    assertThat(VoidAttempts.of(run()).replaced())
        .singleElement()
        .satisfies(
            attempt -> {
              assertThat(attempt.reason()).contains("an append before unclean-election");
              assertThat(Objects.requireNonNull(attempt.audit()).acked()).isEqualTo(10);
            });
    RunReport report = new RunReport(run());
    assertThat(report.check()).isEmpty();
    assertThat(TextRenderer.render(List.copyOf(report.tables()), 200))
        .contains("1 attempt was void before its fault, and was replaced.");
  }

  @Test
  void shouldReplaceATrialAtMostTwice() throws Exception {
    DurabilityFinding finding = durability(3);

    assertThat(finding.failure()).contains("an append before unclean-election");
    assertThat(VoidAttempts.of(run()).byFile().values())
        .map(VoidAttempt::replaced)
        .containsExactly(true, true, false);
  }

  @Test
  void shouldNotReplaceADurabilityTrialWithAnUnreadableDisk() throws Exception {
    CompletableFuture<Cluster> first = new CompletableFuture<>();
    FutureTask<Path> removal = new FutureTask<>(() -> removeAStoppedDisk(first.get()));
    new Thread(removal).start();

    DurabilityFinding finding = durability(1, first::complete);

    assertThat(removal.get()).exists();
    assertThat(finding.failure()).contains("an append before unclean-election");
    assertThat(VoidAttempts.of(run()).byFile().values())
        .map(VoidAttempt::replaced)
        .containsExactly(false);
  }

  private Path removeAStoppedDisk(Cluster cluster) throws Exception {
    Predicate<NodeId> isDown = node -> cluster.status(node).state() == NodeStatus.State.STOPPED;
    assertThat(BoundedWait.until(() -> cluster.nodes().stream().anyMatch(isDown), PATIENCE))
        .isTrue();
    NodeId node = cluster.nodes().stream().filter(isDown).findFirst().orElseThrow();
    return Files.move(cluster.dataDir(node), directory.resolve("removed"));
  }

  /** Writes the history of one acknowledged record, followed by these events. */
  private Path oneRecord(Step step, HistoryEvent... scans) throws IOException {
    Path history = raw(step, "history");
    try (HistoryWriter writer =
        new HistoryWriter(history, new HistoryEvent.Begun("log", List.of("n1")))) {
      writer.record(new HistoryEvent.Append(0, 0, 7, 1, 1, 2, AppendOutcome.COMMITTED, 0));
      List.of(scans).forEach(writer::record);
    }
    return history;
  }

  @Test
  void shouldNotReplaceAVoidAttemptWhoseRecordsWereNotReadBack() throws Exception {
    Step step = new Step.CellStep(ISR, 0);
    Path history = oneRecord(step);

    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      Replacements replacements =
          new Replacements(context(lab, UnaryOperator.identity()), step, "faults", ISR, "");
      assertThat(replacements.replace("the cluster is unhealthy", history)).isFalse();
    }

    assertThat(history).exists();
  }

  @Test
  void shouldNotReplaceAVoidAttemptThatLostARecord() throws Exception {
    Step step = new Step.CellStep(ISR, 0);
    Path history =
        oneRecord(
            step,
            new HistoryEvent.ScanBegun(0, HistoryEvent.ScanKind.OFFLINE, "n1", 0, 3),
            new HistoryEvent.ScanEnded(0, ""));

    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      Replacements replacements =
          new Replacements(context(lab, UnaryOperator.identity()), step, "durability", ISR, "all");
      assertThat(replacements.replace("an append timed out", history)).isFalse();
      assertThat(replacements.replaceAfterReadingDisks("an append timed out", history)).isFalse();
    }

    assertThat(RunVerdict.of(run(), "test", false).failure()).contains(Severity.UNSAFE);
  }

  private OutageCluster outages(Lab lab, Cell cell) throws Exception {
    return OutageCluster.start(
        lab,
        cell,
        UnaryOperator.identity(),
        100,
        LOAD_SPEC.resumeMax(),
        directory.resolve("log"),
        5);
  }

  @Test
  void shouldReplaceAnOutageThatFindsNoTarget() throws Exception {
    Cell cell = cell("raft", 1);
    try (Lab lab = Lab.open(directory.resolve("lab"));
        OutageCluster session = outages(lab, cell)) {
      TrialContext context = context(lab, UnaryOperator.identity());
      Replacements replacements =
          new Replacements(context, new Step.CellStep(cell, 0), "outage", cell, "follower-kill");

      OutageFinding.Trial trial = session.trial(OutageEvent.FOLLOWER_KILL, replacements::replace);

      assertThat(trial.voidBecause()).contains("cannot aim");
    }
    assertThat(VoidAttempts.of(run()).replaced()).hasSize(Replacements.MAX);
  }

  @Test
  void shouldReportWritesThatStopAndNotReplaceTheirTrial() throws Exception {
    List<String> offered = new ArrayList<>();
    try (Lab lab = Lab.open(directory.resolve("lab"));
        OutageCluster session = outages(lab, cell("raft", 2))) {
      OutageFinding.Trial healthy = session.trial(OutageEvent.NONE, offered::add);
      OutageFinding.Trial stopped = session.trial(OutageEvent.FOLLOWER_KILL, offered::add);

      assertThat(Objects.requireNonNull(healthy.gap()).ended()).isTrue();
      assertThat(Objects.requireNonNull(stopped.gap()).ended()).isFalse();
    }
    assertThat(offered).isEmpty();
  }

  @Test
  @Tag("thorough")
  void shouldVoidARollingRestartWhoseNodesAreTooSlowToShowAStop() throws Exception {
    OutageFinding.Trial trial = rollingRestart(FlawedBackends.StallsAfterAStop.NAME);

    assertThat(trial.voidBecause()).startsWith("undecided");
    assertThat(trial.gap()).isNull();
  }

  @Test
  void shouldReportWritesThatStopInARollingRestart() throws Exception {
    OutageFinding.Trial trial = rollingRestart(FlawedBackends.RejectsAfterAStop.NAME);

    assertThat(trial.voidBecause()).isNull();
    assertThat(Objects.requireNonNull(trial.gap()).ended()).isFalse();
  }

  private OutageFinding.Trial rollingRestart(String backend) throws Exception {
    Map<String, String> settings = Map.of("failureDetection", "100ms");
    Cell cell = new Cell(backend, 3, Flush.NONE, 128, Topology.EMBEDDED, settings, false);
    try (Lab lab = Lab.open(directory.resolve("lab"));
        OutageCluster session =
            OutageCluster.load(
                lab.start(CellCluster.spec(cell)),
                cell,
                100,
                Duration.ZERO,
                directory.resolve("log"),
                5)) {
      return session.trial(OutageEvent.ROLLING_RESTART);
    }
  }

  @Test
  void shouldTellWhetherAScheduleWasVoidBeforeItsFirstFault() throws Exception {
    Cell cell = cell("raft", 1);
    try (Lab lab = Lab.open(directory.resolve("lab"));
        OutageCluster session = outages(lab, cell)) {
      Cluster cluster = session.loaded().cluster();
      Map<String, String> none = Map.of("fault", "none", "at", "0s", "for", "1ms");
      Map<String, String> kill =
          Map.of("fault", "kill", "at", "1s", "for", "1s", "aim", "follower");

      assertThat(isVoidBeforeFaults(cluster, List.of(kill))).isTrue();
      assertThat(isVoidBeforeFaults(cluster, List.of(none, kill))).isFalse();
    }
  }

  private static boolean isVoidBeforeFaults(Cluster cluster, List<Map<String, String>> faults) {
    FaultRunner runner = new FaultRunner(cluster, OutageCluster.TOPIC, Duration.ofSeconds(30));
    FaultOutcome outcome = runner.run(FaultSchedule.parse(faults, 5), System.nanoTime());
    assertThat(outcome.voidBecause().orElseThrow()).contains("cannot aim");
    return runner.isVoidBeforeFaults();
  }
}
