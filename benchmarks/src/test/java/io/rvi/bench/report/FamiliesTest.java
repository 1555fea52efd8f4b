package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.experiment.Cell.Declaration;
import io.rvi.bench.experiment.Cell.Trait;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Validity;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;

/** The report on two protocol families, from made-up figures. */
final class FamiliesTest {
  private static final List<String> NAMES = List.of("isr", "kafka", "raft", "etcd", "zookeeper");

  private final List<CitedFigure> figures = new ArrayList<>();

  /** Takes a value for each of {@link #NAMES}; a negative one is a lower bound. */
  private void add(String experiment, String metric, double... values) {
    for (int i = 0; i < values.length; i++) {
      FigureId id = new FigureId(experiment, NAMES.get(i) + "-n3-none-1024", metric);
      figures.add(new CitedFigure(id, Math.abs(values[i]), null, null, values[i] < 0, 5, "ms", ""));
    }
  }

  private ReportData data() {
    DecisionTable table =
        Samples.table(
            NAMES.stream()
                .map(
                    name ->
                        name.equals("isr") || name.equals("kafka")
                            ? Samples.row(name, 3, 2, 2)
                            : Samples.row(name, 3, 1, 1))
                .toArray(Row[]::new));
    List<CitedFigure> all = new ArrayList<>(DecisionFigures.of(table));
    all.addAll(figures);
    Conditions.Standing standing =
        new Conditions.Standing("id", "0123456789abcdef", Validity.VALID, List.of());
    return Samples.declaring(
        Samples.data(table, all, new Conditions(standing, List.of(), "./rvi run")),
        Map.of(
            "isr",
            new Declaration(ReplicationProtocol.IN_SYNC_SET, true),
            "kafka",
            new Declaration(
                ReplicationProtocol.IN_SYNC_SET, false, List.of(Trait.EXTERNAL, Trait.CONTROLLERS)),
            "raft",
            new Declaration(ReplicationProtocol.MAJORITY, false),
            "etcd",
            new Declaration(
                ReplicationProtocol.MAJORITY,
                false,
                List.of(Trait.EXTERNAL, Trait.KEY_VALUE_STORE)),
            "zookeeper",
            new Declaration(
                ReplicationProtocol.MAJORITY,
                false,
                List.of(Trait.EXTERNAL, Trait.KEY_VALUE_STORE))));
  }

  /** The items under the heading that starts with some words. */
  private List<String> items(String heading) {
    String report = Samples.file(data(), ReportFiles.MARKDOWN);
    return report
        .substring(report.indexOf("# " + heading))
        .lines()
        .skip(1)
        .takeWhile(line -> !line.startsWith("#"))
        .filter(line -> line.startsWith("- "))
        .toList();
  }

  @Test
  void shouldTellFindingsOfAFamilyFromThoseOfAnImplementation() {
    add("latency", "append.response.p50", 0.3, 1.2, 1.0, 1.1, 1.25);

    assertThat(items("Holds across"))
        .anyMatch(
            item ->
                item.contains(
                    "Crashes tolerated: higher for the in-sync set family (isr and kafka)"))
        .anyMatch(item -> item.contains("Median latency: the majority backends agree"))
        .noneMatch(
            item ->
                item.contains("Median latency: the in-sync set")
                    || item.contains("Median latency: higher"));
    assertThat(items("Belongs to"))
        .filteredOn(item -> item.contains("Median latency"))
        .singleElement()
        .asString()
        .contains("the in-sync set backends differ", "for isr", "for kafka");
  }

  @Test
  void shouldListOnlyOutagesThatDifferByMoreThan30Percent() {
    add("outage", "none.p50", 10, 10, 10, 10, 10);
    add("outage", "leader-kill.p50", 700, 909, 600, 790, 650);
    add("outage", "follower-kill.p50", 650, 600, 9, 19, 12);

    assertThat(items("Outages that differ"))
        .singleElement()
        .asString()
        .contains("leader-kill", "for etcd", "for raft", "a ratio of 1.32");
    assertThat(items("Holds across"))
        .anyMatch(item -> item.contains("follower-kill: no majority backend stalled"))
        .anyMatch(item -> item.contains("follower-kill: higher for the in-sync set family"));
  }

  @Test
  void shouldDrawNoAgreementFromALowerBound() {
    add("outage", "leader-kill.p50", -5000, -5000, 600, 610, -5000);

    assertThat(items("Holds across")).noneMatch(item -> item.contains("leader-kill"));
    assertThat(items("Outages that differ"))
        .hasSize(3)
        .anyMatch(item -> item.contains("only a lower bound"))
        .anyMatch(item -> item.contains("a ratio of at least 8.33"));
  }

  @Test
  void shouldNameStoresControllersProductsAndSkippedWork() {
    Element page =
        Samples.page(
            data()
                .withBackends(
                    """
        {"backends": {"etcd": {"product": "etcd 3.4.23"}}, "notes": ["etcd skips <b>slow</b>"]}
        """));

    assertThat(page.text())
        .contains(
            "Key-value stores used as a log: etcd and zookeeper",
            "3 + 3 controllers",
            "etcd 3.4.23",
            "etcd skips <b>slow</b>");
  }

  @Test
  void shouldLeaveTheSectionOutWithOneBackendPerFamily() {
    ReportData data =
        Samples.declaring(
            data(),
            Map.of(
                "isr",
                new Declaration(ReplicationProtocol.IN_SYNC_SET, true),
                "raft",
                new Declaration(ReplicationProtocol.MAJORITY, false)));

    assertThat(Samples.page(data).select("#families")).isEmpty();
    assertThat(Samples.page(data()).select("#families")).hasSize(1);
  }

  @Test
  void shouldStateTheConditionsOfCrashesTolerated() {
    assertThat(items("Holds across"))
        .filteredOn(item -> item.contains("Crashes tolerated") && item.contains("in-sync set"))
        .hasSize(2)
        .allMatch(
            item ->
                item.contains(
                    "min ISR 1, ZooKeeper or controllers kept running on extra machines"));
    assertThat(Samples.page(data()).select("table").text())
        .contains(
            "min ISR 1, ZooKeeper kept running on extra machines",
            "min ISR 1, controllers kept running on extra machines");
  }

  @Test
  void shouldNameWhoStalledInsteadOfAgreeingOnDifferentGaps() {
    add("outage", "none.p50", 10, 10, 25, 2);
    add("outage", "follower-kill.p50", 650, 600, 40, 10);

    assertThat(items("Holds across"))
        .noneMatch(item -> item.contains("follower-kill: the majority backends agree"));
    assertThat(items("Outages that differ"))
        .singleElement()
        .asString()
        .contains("a ratio of 4.00; only etcd stalled");
  }

  @Test
  void shouldNotAgreeWhenOnlyTheMembersThatDidNotStallDiffer() {
    add("outage", "none.p50", 10, 10, 10, 2, 10);
    add("outage", "follower-kill.p50", 650, 600, 10, 12.5, 15);

    assertThat(items("Outages that differ"))
        .singleElement()
        .asString()
        .contains("majority backends differ", "only etcd stalled");
  }

  @Test
  void shouldSayThatCrashTrialsRanOneController() {
    assertThat(Samples.page(data()).text())
        .contains("controllers are counted as three machines, and these trials ran one");
  }
}
