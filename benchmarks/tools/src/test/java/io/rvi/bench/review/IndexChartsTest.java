package io.rvi.bench.review;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the charts at the top of the results page. */
final class IndexChartsTest {
  private static Map<String, String> charts(MadeUpRun run) {
    return new Review(List.of(run.published())).indexCharts();
  }

  private static MadeUpRun sweep(String step) {
    MadeUpRun run =
        new MadeUpRun('a').setting("rates", "1000,2000,4000,8000").setting("rateTime", step);
    for (int rate : List.of(1000, 2000, 8000)) {
      run.time(MadeUpRun.RAFT, "rate", rate + ".p50", 2)
          .time(MadeUpRun.RAFT, "rate", rate + ".p99", 9);
    }
    return run;
  }

  @ParameterizedTest
  @CsvSource({"reports/replicas.svg, 800", "reports/replicas-narrow.svg, 360"})
  void shouldDrawOnlyCrashesAndMedians(String file, String width) {
    Element svg =
        Jsoup.parse(charts(byReplicas('a', 3, 5)).getOrDefault(file, "")).expectFirst("svg");

    assertThat(charts(byReplicas('a', 3, 5)))
        .containsOnlyKeys("reports/replicas.svg", "reports/replicas-narrow.svg");
    assertThat(svg.attr("width")).isEqualTo(width);
    assertThat(svg.select("[data-id]").eachAttr("data-id"))
        .containsExactlyInAnyOrder(
            "tolerance/raft-n3-group-1024/writes-resume.measured",
            "tolerance/raft-n5-group-1024/writes-resume.measured",
            "latency/raft-n3-group-1024/append.response.p50",
            "latency/raft-n5-group-1024/append.response.p50");
  }

  @Test
  void shouldDrawOnlyTheMediansWithFsyncIfBothSettingsWereMeasured() {
    MadeUpRun run = new MadeUpRun('a');
    for (int replicas : List.of(3, 5)) {
      for (Flush flush : List.of(Flush.NONE, Flush.GROUP)) {
        run.latency(MadeUpRun.cell("raft", replicas, 0, flush), 8)
            .latency(MadeUpRun.cell("isr", replicas, 2, flush), 6);
      }
      run.latency(MadeUpRun.cell("kafka", replicas, 2, Flush.NONE), 7);
    }

    Element svg = Jsoup.parse(charts(run).getOrDefault("reports/replicas.svg", ""));

    assertThat(svg.select(".key").eachText())
        .containsExactly("Raft with fsync", "rvi's ISR with fsync");
  }

  @Test
  void shouldDrawTheMediansWithoutFsyncIfThoseWithItAreUnreliable() {
    MadeUpRun run = new MadeUpRun('a');
    for (int replicas : List.of(3, 5)) {
      Cell starved = MadeUpRun.cell("raft", replicas, 0, Flush.GROUP);
      run.time(starved, "latency", "append.response.p50", 9, Mark.CPU_STARVED)
          .latency(MadeUpRun.cell("isr", replicas, 2, Flush.GROUP), 7)
          .latency(MadeUpRun.cell("raft", replicas, 0, Flush.NONE), 8)
          .latency(MadeUpRun.cell("isr", replicas, 2, Flush.NONE), 6);
    }

    Element svg = Jsoup.parse(charts(run).getOrDefault("reports/replicas.svg", ""));

    assertThat(svg.select(".key").eachText())
        .containsExactly("Raft without fsync", "rvi's ISR without fsync");
  }

  @Test
  void shouldDashExactlyTheRatesWithoutFsync() {
    MadeUpRun run = sweep("30s");
    for (Flush flush : List.of(Flush.NONE, Flush.GROUP)) {
      run.time(MadeUpRun.cell("isr", 3, 2, flush), "rate", "1000.p50", 1);
    }
    run.time(MadeUpRun.cell("kafka", 3, 2, Flush.NONE), "rate", "1000.p50", 1);

    Element svg = Jsoup.parse(charts(run).getOrDefault("reports/rates.svg", ""));

    assertThat(svg.select(".key:has([stroke-dasharray~=\\d])").eachText())
        .containsExactlyInAnyOrder("rvi's ISR without fsync", "Kafka without fsync");
    assertThat(svg.select(".key:not(:has([stroke-dasharray~=\\d]))").eachText())
        .containsOnly("Raft with fsync", "rvi's ISR with fsync");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {"3 | rvi's ISR and Kafka", "2 | rvi's ISR"})
  void shouldNameKafkaBesideIsrOnlyIfItSurvivedAsManyCrashes(int ofKafka, String systems) {
    String metric = "writes-resume.measured";
    MadeUpRun run =
        byReplicas('a', 3, 5)
            .total(MadeUpRun.cell("isr", 5, 2, Flush.NONE), "tolerance", metric, 3, "crashes")
            .total(
                MadeUpRun.cell("kafka", 5, 2, Flush.NONE), "tolerance", metric, ofKafka, "crashes");

    Element svg = Jsoup.parse(charts(run).getOrDefault("reports/replicas.svg", ""));

    assertThat(svg.select(".key").eachText()).contains(systems + ", min.insync.replicas=2");
  }

  @Test
  void shouldDrawTheLowestCountsOfACommandThatComparedSettings() {
    String score = "FailuresTolerated.writesResumeAfter.settings=";
    MadeUpRun counts =
        new MadeUpRun('b')
            .total(MadeUpRun.cell("isr", 5, 1, Flush.NONE), "jmh", score + "1a", 4, "crashes")
            .total(MadeUpRun.cell("isr", 5, 2, Flush.NONE), "jmh", score + "2b", 3, "crashes")
            .total(MadeUpRun.cell("raft", 5, 0, Flush.NONE), "jmh", score + "1a", 2, "crashes")
            .total(MadeUpRun.cell("raft", 5, 0, Flush.NONE), "jmh", score + "2b", 1, "crashes");
    MadeUpRun times =
        new MadeUpRun('a')
            .latency(MadeUpRun.RAFT, 8)
            .latency(MadeUpRun.cell("raft", 5, 0, Flush.GROUP), 9);

    assertThat(
            new Review(List.of(times.published(), counts.published()))
                .indexCharts()
                .get("reports/replicas.svg"))
        .contains("isr-n5-none-1024/" + score + "1a", "isr-n5-m2-none-1024/" + score + "2b")
        .contains("raft-n5-none-1024/" + score + "2b")
        .doesNotContain("raft-n5-none-1024/" + score + "1a");
  }

  @Test
  void shouldGiveEachFsyncSettingItsOwnTable() {
    MadeUpRun run = new MadeUpRun('a');
    for (int replicas : List.of(3, 5)) {
      Cell synced = MadeUpRun.cell("raft", replicas, 0, Flush.GROUP);
      Cell unsynced = MadeUpRun.cell("raft", replicas, 0, Flush.NONE);
      run.latency(unsynced, 6).time(unsynced, "floor", "floor.response.p50", 1);
      run.latency(synced, 8).time(synced, "floor", "floor.response.p50", 2);
      run.latency(MadeUpRun.cell("kafka", replicas, 2, Flush.NONE), 10);
    }

    List<Block.Matrix> tables = new ReplicaTable(new Library(List.of(run.published()))).tables();

    assertThat(tables).hasSize(3);
    assertThat(tables.get(1).rows()).as("one row for each measured count").hasSize(2);
    assertThat(firstRow(tables.get(1)))
        .containsExactly(
            "latency/raft-n3-group-1024/append.response.p50",
            "floor/raft-n3-group-1024/floor.response.p50");
    assertThat(firstRow(tables.get(2)))
        .containsExactly(
            "latency/raft-n3-none-1024/append.response.p50",
            "latency/kafka-n3-m2-none-1024/append.response.p50",
            "floor/raft-n3-none-1024/floor.response.p50");
  }

  private static List<String> firstRow(Block.Matrix table) {
    return table.rows().get(0).stream()
        .flatMap(Sentence::resultIds)
        .map(id -> ResultId.parse(id).figure().toString())
        .toList();
  }

  @Test
  void shouldDrawTheRunWithTheMostReplicaCountsInEitherOrder() {
    Source few = byReplicas('a', 1, 3).published();
    Source many = byReplicas('b', 2, 4, 5).published();

    for (List<Source> sources : List.of(List.of(few, many), List.of(many, few))) {
      assertThat(new Review(sources).indexCharts().get("reports/replicas.svg"))
          .contains("latency/raft-n4-group-1024/append.response.p50")
          .doesNotContain("latency/raft-n3-");
    }
  }

  @Test
  void shouldDrawTheRunWithTheShorterRoundTripInEitherOrder() {
    Source distant = byReplicas('a', 1, 3).setting("roundTrip", "1ms").published();
    Source near = byReplicas('b', 2, 4).published();

    for (List<Source> sources : List.of(List.of(distant, near), List.of(near, distant))) {
      assertThat(new Review(sources).indexCharts().get("reports/replicas.svg"))
          .contains("latency/raft-n4-group-1024/append.response.p50")
          .doesNotContain("latency/raft-n3-");
    }
  }

  private static MadeUpRun byReplicas(char digit, int... counts) {
    MadeUpRun run = new MadeUpRun(digit);
    for (int replicas : counts) {
      Cell raft = MadeUpRun.cell("raft", replicas, 0, Flush.GROUP);
      run.latency(raft, 8)
          .total(
              raft,
              "tolerance",
              "writes-resume.measured",
              Math.floorDiv(replicas - 1, 2),
              "crashes");
    }
    return run;
  }

  @Test
  void shouldDrawNothingForOneReplicaCount() {
    assertThat(charts(new MadeUpRun('a').latency(MadeUpRun.RAFT, 8))).isEmpty();
  }

  @Test
  void shouldEndALineBeforeTheFirstRateWithoutALatency() {
    assertThat(charts(sweep("30s")).get("reports/rates.svg"))
        .contains("rate/raft-n3-group-1024/2000.p50", "rate/raft-n3-group-1024/2000.p99")
        .doesNotContain("8000.p50");
  }

  @Test
  void shouldNotDrawAPublishedSweepInMemory() {
    assertThat(charts(sweep("30s").withDataInMemory())).isEmpty();
  }

  @Test
  void shouldNotDrawASweepWhoseStepsAreTooShortForACapacity() {
    assertThat(charts(sweep("10s"))).isEmpty();
  }
}
