package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.bench.bundle.IntervalTimes;
import io.rvi.bench.finding.AuditMarks;
import io.rvi.bench.finding.FlawedBackends.LosesOneRecord;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RawFiles;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Step;
import io.rvi.bench.plan.Workload.Layout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the machinery of long loads on three rounds of 1,000 appends. */
@Tag("slow")
final class LongLoadTest {
  private static final LoadSpec LOAD_SPEC =
      Loads.withRounds(
          LoadSpec.builder(2_000).measured(Duration.ofMillis(1_500)).lossRecords(0).build(), 3);

  @TempDir private Path directory;
  private final OpenResources held = new OpenResources();
  private Lab lab;

  @BeforeEach
  void open() throws Exception {
    lab = held.add(Lab.open(directory.resolve("lab")));
  }

  @AfterEach
  void close() {
    held.close();
  }

  @Test
  void shouldCheckEveryRecordOfSeveralProducersAndPartitions() throws Exception {
    LoadTrial trial = trial("memory", new Layout(3, 2, 1));

    run(trial, 3);

    assertThat(trial.readLatencyBack().records())
        .isEqualTo(new LoadFinding.Records(trial.sent(), 0, 0, 0, ""));
    assertThat(trial.sent()).isPositive();
  }

  @Test
  void shouldReportOneRecordThatIsLostInTheMiddle() throws Exception {
    LoadTrial trial = trial(LosesOneRecord.NAME, Layout.SINGLE);

    run(trial, 3);

    LoadFinding.Records records = trial.readLatencyBack().records();
    assertThat(LosesOneRecord.OFFSET).isBetween(1_280L, 1_535L);
    assertThat(records.lost()).isEqualTo(1);
    assertThat(records.intact()).isEqualTo(trial.sent() - 256);
    assertThat(records.detail()).contains("offsets 1280 to 1535 of t-0");
  }

  @Test
  void shouldKeepTheRoundsOfALoadThatIsNotFinished() throws Exception {
    LoadTrial trial = trial("memory", Layout.SINGLE);
    RawFiles raw = (step, name) -> directory.resolve(name);
    Step step = new Step.CellStep(cell("memory"), 0);
    assertThat(trial.keepUnfinished(raw, step, "latency")).isEmpty();

    run(trial, 2);

    LoadFinding kept = trial.keepUnfinished(raw, step, "latency").orElseThrow();
    assertThat(kept.counts().total()).isEqualTo(2_000);
    assertThat(IntervalTimes.appends(directory.resolve("latency.hlog")).counts())
        .isEqualTo(kept.counts());
    assertThat(directory.resolve("latency.timeline.json")).isNotEmptyFile();
    long intact = Objects.requireNonNull(kept.audit()).records().intact();
    assertThat(intact).isBetween(trial.sent() - 256, trial.sent() - 1);
    assertThat(AuditMarks.checked(List.of(kept)).orElseThrow()).endsWith("read back intact");
  }

  private static void run(LoadTrial trial, int rounds) throws Exception {
    for (int i = 0; i < rounds; i++) {
      trial.latencyRound();
    }
  }

  private LoadTrial trial(String backend, Layout layout) throws Exception {
    Cluster cluster = held.add(lab.start(CellCluster.spec(cell(backend))));
    LogClient client = held.add(cluster.connect("load", Map.of()));
    Topics.create(client, "t", layout.partitions(), 3);
    TopicClients clients = held.add(new TopicClients(cluster, client, "t", layout, 64, 1));
    return held.add(LoadTrial.ofLongLoad(cluster, clients, cell(backend), LOAD_SPEC, 1));
  }

  private static Cell cell(String backend) {
    return new Cell(backend, 3, Flush.NONE, 64, Topology.EMBEDDED, Map.of(), false);
  }
}
