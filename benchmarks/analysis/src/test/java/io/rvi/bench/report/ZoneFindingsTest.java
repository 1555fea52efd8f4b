package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.experiments.deployment.analysis.DeploymentMetric;
import io.rvi.bench.report.internal.FigureIndex;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Validity;
import io.rvi.spi.ReplicationProtocol;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The conclusions of the deployment experiment follow its figures, all of which are made up. */
final class ZoneFindingsTest {
  private static final Row ISR = row("isr", "-m2", "group");
  private static final Row ISR_WITHOUT_FSYNC = row("isr", "-m2", "none");
  private static final Row KAFKA = row("kafka", "-m2", "none");
  private static final Row RAFT = row("raft", "", "group");

  private static final Map<String, Cell.Declaration> DECLARED =
      Map.of(
          "isr",
          new Cell.Declaration(ReplicationProtocol.IN_SYNC_SET, true),
          "kafka",
          new Cell.Declaration(
              ReplicationProtocol.IN_SYNC_SET, false, List.of(Cell.Trait.CONTROLLERS)),
          "raft",
          new Cell.Declaration(ReplicationProtocol.MAJORITY, false));

  private final List<Row> rows = new ArrayList<>();
  private final List<CitedFigure> figures = new ArrayList<>();
  private final List<String> reasons = new ArrayList<>();
  private final List<Conditions.Fact> facts = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    "800, 20, far longer on isr than on raft, Cause: the protocol.",
    "20, 800, far longer on raft than on isr, cannot tell protocol from implementation.",
    "800, 700, follower for 800 ms on isr, (5 trials each)."
  })
  void shouldCompareTheStallsOfFollowedPartitions(
      double isrMs, double raftMs, String comparison, String ending) {
    survives(ISR, isrMs);
    survives(RAFT, raftMs);

    assertThat(finding("lost a follower")).contains(comparison).endsWith(ending);
    assertThat(finding("lost their leader")).contains("1000 ms on isr").doesNotContain("Cause");
  }

  @Test
  void shouldNameNoCauseIfTheFlushClassDiffersToo() {
    survives(KAFKA, 800);
    survives(RAFT, 20);

    assertThat(finding("lost a follower"))
        .contains("far longer on kafka than on raft")
        .doesNotContain("Cause:", "cannot tell");
  }

  @Test
  void shouldNameTheCauseIfOnePairDiffersInNothingElse() {
    survives(KAFKA, 800);
    survives(ISR, 800);
    survives(RAFT, 20);

    assertThat(finding("lost a follower")).endsWith("Cause: the protocol.");
  }

  @ParameterizedTest
  @CsvSource({"zk:2181, 'the implementation, not the protocol.'", "own, no single cause."})
  void shouldBlameTheImplementationOnlyIfBothKeptTheirCoordinators(String zooKeeper, String cause) {
    survives(KAFKA, 4_000);
    survives(ISR_WITHOUT_FSYNC, 800);
    facts.add(new Conditions.Fact("zookeeper", zooKeeper));

    assertThat(finding("lost a follower")).endsWith(cause);
  }

  @Test
  void shouldNotRankABackendThatIsOnBothSides() {
    survives(ISR_WITHOUT_FSYNC, 20);
    survives(ISR, 800);
    survives(RAFT, 20);

    assertThat(finding("lost a follower")).doesNotContain("far longer", "Cause");
  }

  @ParameterizedTest
  @CsvSource({"isr, raft", "raft, isr"})
  void shouldSayWhichDesignLostRecords(String loser, String survivor) {
    survives(ISR, 800);
    survives(RAFT, 20);
    add(pick(loser), DeploymentMetric.RECORDS_LOST, 7, "records", false);

    assertThat(finding("survived"))
        .matches(loser + " \\([^)]*\\) lost 7 of 900 acknowledged records.*")
        .containsPattern(
            "\\. " + survivor + " \\([^)]*\\) survived the loss of a zone with no record lost");
  }

  @ParameterizedTest
  @CsvSource({"isr, raft", "raft, isr"})
  void shouldSayWhichDesignStopped(String stopped, String survivor) {
    survives(ISR, 800);
    survives(RAFT, 20);
    add(pick(stopped), DeploymentMetric.ZONE_LOSS_WORST, 10_000, "ms", true);

    assertThat(finding("survived"))
        .matches(stopped + " \\([^)]*\\) did not survive the loss of a zone.*")
        .containsPattern("\\. " + survivor + " \\([^)]*\\) survived");
  }

  @Test
  void shouldNotCallADesignASurvivorIfOneOfItsClustersFailed() {
    survives(ISR, 800);
    survives(RAFT, 20);
    reasons.add("deployment, " + RAFT.cell() + ": FAILED: replicas did not catch up");

    assertThat(finding("survived"))
        .startsWith("raft (group fsync) cannot be said to survive")
        .contains(". isr (min ISR 2, group fsync) survived");
  }

  @ParameterizedTest
  @CsvSource({"own, kafka", "zk:2181, isr and kafka"})
  void shouldSayWhoseCoordinatorsAZoneLossSpares(String zooKeeper, String spared) {
    survives(ISR, 800);
    survives(KAFKA, 800);
    facts.add(new Conditions.Fact("zookeeper", zooKeeper));

    assertThat(finding("survived"))
        .endsWith("The coordinators of " + spared + " were outside the zones and kept running.");
  }

  @Test
  void shouldFindEveryMetricInAReleasedBundle() throws IOException {
    FigureIndex book = new FigureIndex(SharedRuns.committed("20261229T040646Z-398d9547").figures());

    assertThat(DeploymentMetric.values())
        .allSatisfy(
            metric -> assertThat(metric.of(book, RAFT.cell())).as("%s", metric).isPresent());
  }

  private static Row pick(String backend) {
    return backend.equals(ISR.backend()) ? ISR : RAFT;
  }

  private static Row row(String backend, String minIsr, String flush) {
    Row sample = Samples.row(backend, 3, 1, null);
    return new Row(
        backend + "-n3" + minIsr + "-" + flush + "-1024",
        backend,
        3,
        flush,
        1_024,
        sample.topology(),
        sample.load(),
        sample.faults(),
        List.of());
  }

  private void survives(Row row, double followedMs) {
    rows.add(row);
    add(row, DeploymentMetric.ZONE_LOSS_LED, 1_000, "ms", false);
    add(row, DeploymentMetric.ZONE_LOSS_FOLLOWED, followedMs, "ms", false);
    add(row, DeploymentMetric.ZONE_LOSS_WORST, 5_000, "ms", false);
    add(row, DeploymentMetric.RECORDS_AT_RISK, 900, "records", false);
    add(row, DeploymentMetric.RECORDS_LOST, 0, "records", false);
  }

  private void add(Row row, DeploymentMetric metric, double value, String unit, boolean atLeast) {
    FigureId id = new FigureId("deployment", row.cell(), metric.metric());
    figures.removeIf(earlier -> earlier.id().equals(id));
    figures.add(new CitedFigure(id, value, null, null, atLeast, 5, unit, ""));
  }

  private Element page() {
    Validity validity = reasons.isEmpty() ? Validity.VALID : Validity.INVALID;
    Conditions conditions =
        new Conditions(
            new Conditions.Standing("id", "0123456789abcdef", validity, reasons),
            facts,
            "./rvi run");
    DecisionTable table = Samples.table(rows.toArray(Row[]::new));
    Map<String, Cell.Declaration> declared = new LinkedHashMap<>(DECLARED);
    declared.keySet().retainAll(rows.stream().map(Row::backend).toList());
    return Samples.page(Samples.declaring(Samples.data(table, figures, conditions), declared));
  }

  private String finding(String words) {
    return page().expectFirst(".findings li:contains(" + words + ")").text();
  }
}
