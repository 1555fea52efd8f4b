package io.rvi.bench.experiment.jmh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment.Nodes;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.report.NodeNetwork;
import io.rvi.bench.verify.RunVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests how JMH's JSON is turned into figures, tables, the scores file and the verdict. */
final class JmhResultsTest {
  private static final NodeNetwork LOOPBACK =
      new NodeNetwork(Nodes.LOCAL, Optional.empty(), Optional.empty());

  private static final Cell ISR = cell("isr");
  private static final Combination PAIRED =
      new Combination(
          "io.rvi.LatencyByReplicas.trial",
          Map.of(
              Combination.BACKENDS, "isr+raft", "ratePerSecond", "150", "settings", "linger=1ms"),
          List.of(ISR, cell("raft")),
          3);
  private static final Combination FAILURES =
      new Combination("io.rvi.FailuresTolerated.trial", Map.of("backend", "isr"), List.of(ISR), 2);
  private static final Combination APPENDS =
      new Combination("io.rvi.AppendLatency.append", Map.of("backend", "isr"), List.of(ISR), 1);

  @TempDir private Path bundle;

  @Test
  void shouldGiveTheMainFiguresOfOneForkWithTheirMarks() {
    Map<String, List<Double>> fork =
        Map.of(
            "isr.n3.p50", List.of(0.9),
            "isr.n3.p99", List.of(4.25),
            "isr.n3.floor.p50", List.of(0.5),
            "raft.n3.p50", List.of(2.5),
            "mark.raft.n3.p50.not-steady", List.of(1.0));

    assertThat(ForkFigures.lines(results(PAIRED, fork)))
        .containsExactly(
            "isr-n3-none-1024: median 0.900 ms, p99 4.25 ms",
            "raft-n3-none-1024: median 2.5 ms [NOT STEADY]");
    assertThat(ForkFigures.lines(results(FAILURES, Map.of("writesResumeAfter", List.of(2.0)))))
        .containsExactly("isr-n3-none-1024: crashes survived 2");
  }

  @Test
  void shouldShareOnlyTheCountsWithAnotherFlushClassAndSaySo() {
    Cell synced = new Cell("isr", 3, Flush.GROUP, 1024, ISR.topology(), ISR.settings(), false);
    Combination both =
        new Combination(FAILURES.benchmark(), FAILURES.params(), List.of(ISR, synced), 1);

    JmhResults results =
        results(both, Map.of("writesResumeAfter", List.of(2.0), "lost", List.of(0.0)));

    assertThat(results.scores())
        .map(score -> score.cited().id().toString())
        .containsExactlyInAnyOrder(
            "jmh/isr-n3-none-1024/FailuresTolerated.writesResumeAfter",
            "jmh/isr-n3-none-1024/FailuresTolerated.lost",
            "jmh/isr-n3-group-1024/FailuresTolerated.writesResumeAfter");
    assertThat(results.scores())
        .filteredOn(score -> score.cell().equals(synced))
        .allMatch(score -> score.method().contains("of isr-n3-none-1024"));
    assertThat(lines(results, false))
        .anyMatch(line -> line.equals("Crashes survived|2†|2†"))
        .anyMatch(line -> line.endsWith("those of isr were counted only without fsync."));
  }

  @Test
  void shouldGiveNoTimeToADesignThatMissedTheRateInOneFork() {
    JmhResults results =
        results(
            PAIRED,
            Map.of(
                "isr.n3.p50", List.of(0.9, 1.0, 1.1),
                "raft.n3.p50", List.of(2.0, 2.0),
                "mark.raft.n3.p50.saturated", List.of(1.0),
                "raft.n3.p50.against-isr", List.of(2.0, 2.0)));
    RunVerdict verdict = new RunVerdict();

    JmhAnalysis.judge(results, Losses.NONE, verdict);

    assertThat(results.scores())
        .filteredOn(score -> score.figure().value() != null)
        .map(score -> score.cited().id().cell())
        .containsExactly(ISR.name());
    assertThat(lines(results, false)).anyMatch(line -> line.endsWith("|rate missed"));
    assertThat(verdict.validity()).isEqualTo(Validity.DEGRADED);
    assertThat(verdict.reasons()).anyMatch(reason -> reason.contains("SATURATED"));
  }

  @Test
  void shouldGiveThreeForksAnIntervalAndTwoNone() {
    Map<String, List<Double>> three =
        Map.of(
            "isr.n3.p50", List.of(0.9, 1.0, 1.1),
            "raft.n3.p50", List.of(2.0, 2.0, 2.0),
            "mark.raft.n3.p50.not-steady", List.of(1.0),
            "raft.n3.p50.against-isr", List.of(2.0, 2.0, 2.0));

    // The margin is Student's t for two degrees of freedom (4.303) times 0.1 / sqrt(3) = 0.248.
    assertThat(results(PAIRED, three).scores().get(0).cited().shortInterval())
        .isEqualTo("0.752 to 1.25");
    assertThat(results(PAIRED, Map.of("isr.n3.p50", List.of(0.9, 1.1))).scores())
        .singleElement()
        .matches(score -> !Figures.hasInterval(score.cited()));
  }

  @Test
  void shouldSummarizeAWorkloadAndMarkOnlyTheAffectedFigures() {
    Combination load =
        new Combination(
            "io.rvi.OpenLoopLatency.trial",
            Map.of(
                "ratePerSecond", "250", "seconds", "1", "consumers", "2", "settings", "linger=1ms"),
            List.of(ISR),
            1);
    Map<String, List<Double>> figures =
        Map.of(
            "p50",
            List.of(1.0),
            "end-to-end.p50",
            List.of(3.0),
            "mark.end-to-end.p50.cpu-starved",
            List.of(1.0));

    assertThat(table(load, figures))
        .contains(
            "OpenLoopLatency: median latency|1 ms†",
            "OpenLoopLatency: p50 time to a consumer|CPUs overloaded",
            "Load: 250 appends/s, 2 consumers, measured for 1 s, linger=1ms.",
            "There were too few operations for a p99.");
    assertThat(table(load, Map.of("floor.p50", List.of(1.0))))
        .contains("There were too few operations for a median or a p99.");
  }

  @Test
  void shouldNameRowsByTheValuesThatDifferAndKeepTheirIds() {
    JmhResults results = varied("a=1;linger=0.5ms", "a=1;linger=5ms", "a=1");

    assertThat(rows(results))
        .containsExactly(
            "OpenLoopLatency: median latency (linger=0.5ms)",
            "OpenLoopLatency: median latency (linger=5ms)",
            "OpenLoopLatency: median latency (no further setting)");
    assertThat(varied("linger=0ms", "linger=5ms").scores())
        .map(score -> score.cited().id().metric())
        .containsExactly(
            "OpenLoopLatency.p50.settings=348f4709", "OpenLoopLatency.p50.settings=b23e6a8d");
  }

  @Test
  void shouldKeepRowsApartWhoseSettingsDifferOnlyInTheirLastValue() {
    assertThat(rows(varied("linger=1ms;linger=1ms", "linger=1ms;linger=5ms", "linger=1ms")))
        .hasSize(3)
        .doesNotHaveDuplicates();
  }

  @Test
  void shouldShowABackendOnceThatRanForEachMinIsrUnlessItsCountsDiffer() {
    List<Combination> planned = new ArrayList<>();
    ArrayNode entries = Json.object().arrayNode();
    for (double least : List.of(1.0, 2.0)) {
      Map<String, String> settings = Map.of("settings", "isr:min.insync.replicas=" + (int) least);
      Combination one = new Combination(FAILURES.benchmark(), settings, List.of(cell("raft")), 5);
      planned.add(one);
      ObjectNode entry = entry(one, Map.of("outage", Collections.nCopies(5, least * 100)));
      ObjectNode counts = entry.withObject("/secondaryMetrics");
      metric(counts.putObject("writesResumeAfter"), "crashes", Collections.nCopies(5, 1.0));
      metric(counts.putObject("permanentLoss"), "crashes", Collections.nCopies(5, least));
      entries.add(entry);
    }

    assertThat(lines(new JmhResults(planned, entries), false))
        .containsOnlyOnce("Crashes survived|1", "Disk losses survived, worst case|1 or 2")
        .anyMatch(line -> line.startsWith("Stall: leader crash|100 ms"))
        .anyMatch(line -> line.contains("Min ISR does not affect raft"))
        .noneMatch(line -> line.contains("min.insync.replicas") || line.contains("200 ms"));
  }

  @Test
  void shouldPutCountsOfOneForkBesideCitableLatenciesWithoutADagger() {
    Combination counts =
        new Combination(FAILURES.benchmark(), Map.of("backend", "isr"), List.of(ISR), 1);
    Combination latency = new Combination(PAIRED.benchmark(), PAIRED.params(), PAIRED.cells(), 5);
    ObjectNode counted = entry(counts, Map.of("outage", List.of(700.0)));
    metric(
        counted.withObject("/secondaryMetrics").putObject("writesResumeAfter"),
        "crashes",
        List.of(2.0));
    List<Double> fast = List.of(4.0, 4.1, 4.2, 4.1, 4.0);
    List<Double> slow = List.of(40.0, 41.0, 42.0, 41.0, 40.0);
    ObjectNode timed =
        entry(
            latency,
            Map.of(
                "isr.n3.p50", fast, "raft.n3.p50", fast, "isr.n3.p99", slow, "raft.n3.p99", fast));
    JmhResults results =
        new JmhResults(List.of(counts, latency), Json.object().arrayNode().add(counted).add(timed));
    NodeNetwork network = new NodeNetwork(Nodes.LOCAL, Optional.of("1.5ms"), Optional.empty());
    RunVerdict verdict = new RunVerdict();
    JmhAnalysis.judge(results, Losses.NONE, verdict);

    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
    assertThat(
            String.join(
                "\n",
                TextRenderer.render(
                    results.summary(
                        List.of(), false, true, network, Optional.of(Duration.ofMillis(15))),
                    200)))
        .containsSubsequence(
            "Crashes survived", "Median latency", "p99 latency", "a simulated round trip of 1.5ms")
        .containsPattern("p99 limit of 15 ms +missed +met")
        .doesNotContain("†", "Stall");
  }

  private static JmhResults varied(String... settings) {
    List<Combination> planned =
        Stream.of(settings)
            .map(
                one ->
                    new Combination(
                        "io.rvi.OpenLoopLatency.trial", Map.of("settings", one), List.of(ISR), 1))
            .toList();
    ArrayNode entries = Json.object().arrayNode();
    planned.forEach(one -> entries.add(entry(one, Map.of("p50", List.of(1.0)))));
    return new JmhResults(planned, entries);
  }

  private static List<String> rows(JmhResults results) {
    return TextRenderer.render(
            results.summary(List.of(), false, true, LOOPBACK, Optional.empty()), 200)
        .stream()
        .filter(line -> line.contains("median latency"))
        .map(line -> line.strip().replaceFirst(" {2,}.*", ""))
        .toList();
  }

  @Test
  void shouldGiveTheScoresTheSimulatedDiskUnlessThePlanPredatesIt() throws IOException {
    ObjectNode plan = ((ObjectNode) Json.parse(plan(APPENDS))).put("fsyncDelay", "5ms");
    ObjectNode entry = timed("avgt", "ms/op", 6);

    assertThat(new JmhExperiment().files(store(plan.toString(), entry)).values())
        .map(file -> Json.parse(file).at("/0/params/fsyncDelay").asString())
        .containsExactly("5ms", "5ms");
    plan.put("version", 3).remove(List.of("fsyncDelay", "coldJvms"));
    assertThat(new JmhExperiment().files(store(plan.toString(), entry)).values())
        .hasSize(2)
        .noneMatch(file -> file.contains("fsyncDelay"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "avgt | 3 | , measured in 5 iterations of 400 ms after 3 warm-up iterations of 2 s.",
        "avgt | 0 | , measured in 5 iterations of 400 ms.",
        "ss   | 3 | ."
      })
  void shouldStateTheIterationsThatJmhTimed(String mode, int warmUps, String ending)
      throws IOException {
    ObjectNode entry =
        timed(mode, "us/op", 5)
            .put("measurementIterations", 5)
            .put("measurementTime", "400 ms")
            .put("warmupIterations", warmUps)
            .put("warmupTime", "2 s");

    assertThat(
            TextRenderer.render(
                new JmhExperiment().tables(store(plan(APPENDS), entry)).get(0).blocks(), 200))
        .contains("Load: closed loop" + ending);
  }

  @Test
  void shouldSummarizeTheLossesOfAllTrials() {
    assertThat(table(FAILURES, Map.of("lost", List.of(3.0, 4.0))))
        .anyMatch(line -> line.contains("lost in FailuresTolerated: 7 on isr"));
  }

  @Test
  void shouldMakeEachMainFigureAPrimaryScore() {
    JmhResults results =
        results(PAIRED, Map.of("raft.n3.p50", List.of(1.9, 2.0, 2.1), "warmup", List.of(9.0)));

    JsonNode entries = Json.parse(ScoresFile.json(results.scores(), Map.of()));

    assertThat(entries).hasSize(1);
    JsonNode entry = entries.get(0);
    assertThat(entry.path("benchmark").asString()).isEqualTo("io.rvi.LatencyByReplicas_p50.trial");
    assertThat(entry.path("params").toString())
        .isEqualTo(
            "{\"backend\":\"raft\",\"jmhMode\":\"ss\",\"ratePerSecond\":\"150\",\"replicas\":\"3\",\"settings\":\"linger:1ms\"}");
    assertThat(entry.at("/primaryMetric/score").asDouble()).isEqualTo(2.0);
    assertThat(entry.at("/primaryMetric/scoreError").asDouble()).isCloseTo(0.248, within(0.001));
    assertThat(entry.at("/primaryMetric/scoreUnit").asString()).isEqualTo("ms");
    assertThat(entry.at("/primaryMetric/rawData").toString()).isEqualTo("[[1.9],[2.0],[2.1]]");
  }

  @Test
  void shouldTakeTheLeastToleranceUnlessATrialIsUndecided() {
    assertThat(
            table(
                FAILURES,
                Map.of("writesResumeAfter", List.of(2.0, 1.0), "permanentLoss", List.of(0.0, 0.0))))
        .contains("Crashes survived|1", "Disk losses survived, worst case|0");
    assertThat(
            table(
                FAILURES,
                Map.of("writesResumeAfter", List.of(2.0), "undecided", List.of(0.0, 1.0))))
        .contains("The crashes survived by isr with 3 replicas are undecided.")
        .noneMatch(line -> line.startsWith("Crashes survived"));
  }

  @Test
  void shouldTellVariedParametersApartInIds() {
    List<Combination> both =
        Stream.of("linger=1ms", "linger=2ms")
            .map(
                text ->
                    new Combination(
                        "io.rvi.Failover.event",
                        Map.of("event", "LEADER_KILL", "settings", text),
                        List.of(ISR),
                        1))
            .toList();
    ArrayNode json = Json.object().arrayNode();
    both.forEach(one -> json.add(entry(one, Map.of("outage", List.of(600.0)))));

    assertThat(new JmhResults(both, json).scores())
        .map(score -> score.cited().id().metric())
        .hasSize(2)
        .doesNotHaveDuplicates()
        .allMatch(metric -> metric.startsWith("Failover.outage.event=LEADER_KILL.settings="));
  }

  @ParameterizedTest
  @CsvSource({"1, †", "2, ''"})
  void shouldCiteFailoverFromTwoForksBesideItsGapWithoutAFailure(int forks, String sign) {
    List<Combination> both =
        Stream.of("NONE", "LEADER_KILL")
            .map(
                event ->
                    new Combination(
                        "io.rvi.Failover.event", Map.of("event", event), List.of(ISR), forks))
            .toList();
    ArrayNode json = Json.object().arrayNode();
    for (Combination one : both) {
      ObjectNode entry = entry(one, Map.of("outage", Collections.nCopies(forks, 600.0)));
      for (JsonNode fork : entry.at("/secondaryMetrics/outage/rawData")) {
        Collections.nCopies(9, 600.0).forEach(((ArrayNode) fork)::add);
      }
      json.add(entry);
    }

    assertThat(lines(new JmhResults(both, json), false))
        .containsSubsequence(
            "Failover: longest gap without a failure (event=NONE)|600 ms" + sign,
            "Failover: stall (event=LEADER_KILL)|600 ms" + sign)
        .noneMatch(line -> line.contains("No gap without a failure"));
  }

  @ParameterizedTest
  @CsvSource({
    "PROCESSES, 5, false, ''",
    "EMBEDDED, 5, false, all nodes in one JVM",
    "PROCESSES, 5, true, measured on cold JVMs",
    "PROCESSES, 6, false, the run is invalid"
  })
  void shouldApplyTheWholeCitingRuleWithoutABundle(
      Topology topology, int planned, boolean isCold, String reason) {
    Cell cell = new Cell("isr", 3, Flush.NONE, 1024, topology, Map.of(), false);
    Combination load =
        new Combination("io.rvi.OpenLoopLatency.trial", Map.of(), List.of(cell), planned);

    assertThat(lines(results(load, Map.of("p50", Collections.nCopies(5, 1.0))), isCold))
        .filteredOn(line -> line.startsWith("†"))
        .isEqualTo(reason.isEmpty() ? List.of() : List.of("† Not citable: " + reason + "."));
  }

  @Test
  void shouldJudgeLostRecordsUnsafeAndAMissingForkInvalid() throws IOException {
    assertThat(judge(List.of(0.0, 0.0)).problems()).isEmpty();
    assertThat(judge(List.of(0.0, 4.0)).failure()).contains(Severity.UNSAFE);
    assertThat(judge(List.of(0.0)).reasons())
        .containsExactly("isr-n3-none-1024 under FailuresTolerated: FAILED: 1 of 2 forks");
  }

  @ParameterizedTest
  @CsvSource({
    "violations, 1, UNSAFE",
    "unexplainedLoss, 1, UNSAFE",
    "unavailable, 1, INVALID",
    "isr.n3.unpaired, 1, DEGRADED",
    "writesResumeAfter, 1, CONTRADICTED",
    "permanentLoss, 1, CONTRADICTED",
    "writesResumeAfter, 2,",
    "violations, 0,"
  })
  void shouldJudgeATrialAsARunDoes(String label, double value, @Nullable Severity severity)
      throws IOException {
    assertThat(judge(Map.of("lost", List.of(0.0, 0.0), label, List.of(value, value))).problems())
        .map(Problem::severity)
        .isEqualTo(Stream.ofNullable(severity).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "avgt, ms/op, 0.612, 612, us",
    "avgt, ns/op, 612000, 612, us",
    "ss, min/op, 0.001, 60000, us",
    "thrpt, ops/ms, 24, 24000, ops/s",
    "thrpt, ops/hr, 7200, 2, ops/s"
  })
  void shouldGiveFiguresFixedUnitsAndLeaveTheScoresFileAsPrinted(
      String mode, String printed, double value, double fixed, String unit) throws IOException {
    ObjectNode entry = timed(mode, printed, value);
    RunData run = store(plan(APPENDS), entry);

    assertThat(JmhResults.of(run).scores())
        .map(score -> tuple(score.figure().value(), score.figure().unit()))
        .containsExactly(tuple(fixed, unit));
    assertThat(
            Json.parse(new JmhExperiment().files(run).getOrDefault(ScoresFile.NAME, ""))
                .at("/0/primaryMetric/score")
                .asDouble())
        .isEqualTo(value);
  }

  @Test
  void shouldConvertSamplesButNotTheirCounts() throws IOException {
    ObjectNode entry = timed("sample", "ms/op", 2);
    ObjectNode primary = (ObjectNode) entry.path("primaryMetric");
    primary.remove("rawData");
    primary.set("rawDataHistogram", Json.parse("[[[[1.0, 3], [5.0, 1]]]]"));
    primary.putObject("scorePercentiles").put("50.0", 1.0).put("99.0", 5.0);

    assertThat(JmhResults.of(store(plan(APPENDS), entry)).scores())
        .map(score -> score.figure().value())
        .containsExactly(1000.0, 5000.0, 2000.0);
  }

  @Test
  void shouldKeepTheUnitsOfABundleWhosePlanHasVersionOne() throws IOException {
    ObjectNode old = (ObjectNode) Json.parse(plan(APPENDS));
    old.put("version", 1).remove(List.of("conditions", "changedParameters"));

    RunData run = store(old.toString(), timed("avgt", "ms/op", 0.612));

    assertThat(JmhResults.of(run).scores())
        .map(score -> tuple(score.figure().value(), score.figure().unit()))
        .containsExactly(tuple(0.612, "ms"));
  }

  @Test
  void shouldGiveTheVisualizerLargeNumbersAndShortLabels() {
    JmhResults results =
        results(
            PAIRED,
            Map.of(
                "raft.n3.p99", List.of(1.86, 1.86, 1.86), "raft.n3.p50.against-isr", List.of(1.4)));

    JsonNode entries =
        Json.parse(VisualizerFile.json(results, List.of("settings", "backends"), Map.of()));

    assertThat(entries.findValuesAsString("scoreUnit")).containsExactly("us", "%");
    assertThat(entries.findValuesAsString("score")).containsExactly("1860.0", "140.0");
    assertThat(entries.at("/0/primaryMetric/rawData").toString())
        .isEqualTo("[[1860.0],[1860.0],[1860.0]]");
    assertThat(entries.at("/0/params").toString())
        .isEqualTo("{\"replicas\":\"3\",\"backend\":\"raft\",\"settings\":\"linger:1ms\"}");
  }

  @Test
  void shouldCountAForkThatLacksAnIterationAsFailed() {
    ObjectNode entry = timed("avgt", "us/op", 5).put("measurementIterations", 2);
    RunVerdict verdict = new RunVerdict();

    JmhAnalysis.judge(
        new JmhResults(List.of(APPENDS), Json.object().arrayNode().add(entry)),
        Losses.NONE,
        verdict);

    assertThat(verdict.failure()).contains(Severity.INVALID);
  }

  @Test
  void shouldBlameANotedLossOnItsCellAlone() {
    JmhResults results = results(PAIRED, Map.of("warmup", List.of(1.0, 1.0, 1.0)));
    String directory = Combination.directory(PAIRED.benchmark(), PAIRED.params());
    List<String> cells = List.of(Losses.name(directory, ISR.name()), Losses.name("Other-1", "any"));
    RunVerdict verdict = new RunVerdict();

    JmhAnalysis.judge(results, new Losses(Losses.VERSION, cells), verdict);

    assertThat(verdict.problems())
        .map(problem -> tuple(problem.severity(), problem.scope().cell()))
        .containsExactly(tuple(Severity.UNSAFE, ISR.name()), tuple(Severity.UNSAFE, ""));
  }

  /** Builds the result of one fork of {@link #APPENDS}, with a score that JMH measured itself. */
  private static ObjectNode timed(String mode, String unit, double value) {
    ObjectNode entry = entry(APPENDS, Map.of("warmup", List.of(1.0))).put("mode", mode);
    metric(entry.putObject("primaryMetric"), unit, List.of(value));
    return entry;
  }

  private RunVerdict judge(List<Double> lost) throws IOException {
    return judge(Map.of("lost", lost));
  }

  private RunVerdict judge(Map<String, List<Double>> secondary) throws IOException {
    RunVerdict verdict = new RunVerdict();
    new JmhExperiment().judge(store(plan(FAILURES), entry(FAILURES, secondary)), verdict);
    return verdict;
  }

  private static String plan(Combination combination) {
    return RunFiles.write(
        new JmhPlan(JmhPlan.VERSION, List.of(combination), List.of(), List.of(), "", false));
  }

  private RunData store(String asked, ObjectNode entry) throws IOException {
    Files.writeString(
        Files.createDirectories(bundle.resolve("config")).resolve(JmhPlan.FILE), asked);
    Files.writeString(
        Files.createDirectories(bundle.resolve("raw")).resolve(JmhPlan.FILE), "[" + entry + "]");
    LoadSpec loadSpec = LoadSpec.builder(1).lossRecords(0).build();
    Plan plan = Plans.of("jmh", 1, 1, loadSpec, List.of(), null);
    return new RunData(plan, new Findings(List.of(), List.of(), List.of(), true), bundle);
  }

  private static List<String> table(Combination combination, Map<String, List<Double>> secondary) {
    return lines(results(combination, secondary), false);
  }

  private static List<String> lines(JmhResults results, boolean isCold) {
    return TextRenderer.render(
            results.summary(List.of("consumers"), isCold, true, LOOPBACK, Optional.empty()), 200)
        .stream()
        .map(line -> line.strip().replaceAll(" {2,}", "|"))
        .toList();
  }

  private static JmhResults results(Combination combination, Map<String, List<Double>> secondary) {
    return new JmhResults(
        List.of(combination), Json.object().arrayNode().add(entry(combination, secondary)));
  }

  /** Builds a JMH result entry. Each secondary result has one value per fork that reported it. */
  private static ObjectNode entry(Combination combination, Map<String, List<Double>> secondary) {
    ObjectNode entry = Json.object().put("benchmark", combination.benchmark()).put("mode", "ss");
    combination.params().forEach(entry.putObject("params").put("dataDir", "/home/ann")::put);
    int forks = secondary.values().stream().mapToInt(List::size).max().orElseThrow();
    metric(entry.putObject("primaryMetric"), "s/op", Collections.nCopies(forks, 30.0));
    ObjectNode metrics = entry.putObject("secondaryMetrics");
    secondary.forEach(
        (label, values) ->
            metric(
                metrics.putObject(label),
                label.contains("against") ? "x" : combination.equals(FAILURES) ? "records" : "ms",
                values));
    return entry;
  }

  private static void metric(ObjectNode metric, String unit, List<Double> values) {
    metric
        .put("score", values.stream().mapToDouble(one -> one).average().orElseThrow())
        .put("scoreUnit", unit);
    ArrayNode forks = metric.putArray("rawData");
    values.forEach(value -> forks.addArray().add(value));
  }

  private static Cell cell(String backend) {
    return new Cell(backend, 3, Flush.NONE, 1024, Topology.PROCESSES, Map.of(), false);
  }
}
