package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.rvi.api.Flush;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.predict.Estimate;
import io.rvi.bench.predict.Extrapolation;
import io.rvi.bench.predict.LatencyModel;
import io.rvi.bench.predict.ModelledDesign;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.testing.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

@Tag("slow")
final class PredictCommandTest {
  private static final String STANDARD = Checkout.bundle("20261229T021101Z-02299a9a").toString();

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir Path temp;

  @Test
  void shouldAnswerTheExampleThatIsShipped() throws Exception {
    URL example = Objects.requireNonNull(getClass().getResource("/examples/predict.yaml"));

    assertThat(rvi("predict", Path.of(example.toURI()).toString()))
        .as(err.toString(UTF_8))
        .isEqualTo(ExitCode.FINE);

    assertThat(out.toString(UTF_8).lines().filter(line -> line.matches(" *[1-9]  .*")))
        .hasSize(18)
        .allSatisfy(line -> assertThat(line).containsAnyOf("isr m=1", "raft"));
    assertThat(out.toString(UTF_8)).doesNotContain("SATURATED", "NaN", "Model only", "marked");
    assertThat(err.toString(UTF_8)).isEmpty();
    assertThat(out.toString(UTF_8).lines())
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(120));
  }

  @Test
  void shouldLabelCustomQuorumsAsModelOnlyWithin120Columns() throws Exception {
    Path file =
        Files.writeString(
            temp.resolve("a.yaml"),
            "{replicas: 5, Write_Quorum: 2, witnesses: 1, ratePerSecond: 1e6, mttr: 500h,"
                + " leaderService: 50us}");

    assertThat(rvi("predict", file.toString())).isEqualTo(ExitCode.FINE);

    List<String> lines =
        out.toString(UTF_8).lines().dropWhile(line -> !line.startsWith("n ")).toList();
    assertThat(lines.get(1)).matches("5  isr m=1 dedicated +8 +SATURATED .* leader +4 +2 +0 .*");
    assertThat(lines.get(2)).matches("5  isr m=1 co-located +5 +SATURATED .* leader +4 +1 +0 .*");
    assertThat(lines.get(4)).startsWith("Model only");
    assertThat(lines.get(5)).matches("5  w=2 e=4 witness=1 +5 .* leader +1 +1 +1 .*");
    assertThat(lines).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(120));
    assertThat(out.toString(UTF_8)).contains("loses 15000000 records", "pageCacheAge 30s.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ratePerSecond: 19999", "ratePerSecond: 44341", "ratePerSecond: 2e6"})
  void shouldNotLetAnAssumedCapacityLimitTheLoad(String rate) throws Exception {
    JsonNode answer = Json.parse(predict("replicas: 3, " + rate, "--json"));

    // Raft's latency is the client's round trip of 0.2 ms plus one link's round trip of 0.5 ms.
    assertThat(answer.at("/designs/2/latency/p50Ms").asDouble()).isCloseTo(0.7, within(0.02));
    assertThat(answer.at("/designs/2/latency/rateMax").isNumber()).isTrue();
    assertThat(answer.path("assumedLimits")).contains(answer.at("/designs/2/latency/tightest"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          flush: none                | false
          flush: each                | false
          leaderService: 50us        | true
          linkBytesPerSecond: 10MiB  | true
          flush: each, fsync: 1ms    | true
          """)
  void shouldPrintOnlyACapacityThatWasGiven(String keys, boolean isGiven) throws Exception {
    String text = predict("replicas: 3, ratePerSecond: 44341, " + keys);

    assertThat(List.of("SATURATED", "max/s")).allMatch(word -> text.contains(word) == isGiven);
  }

  @ParameterizedTest
  @ValueSource(strings = {"900ms", "200ms", "{median: 100ms, sigma: 1}"})
  void shouldWarnOfLinksThatLookLikeFailures(String trip) throws Exception {
    predict("replicas: 3, linkRtt: " + trip);

    assertThat(err.toString(UTF_8)).contains("raise failureDetection");
  }

  @ParameterizedTest
  @ValueSource(strings = {"linkRtt: lognormal(4ms, 0.5)", "fsync: uniform(1ms, 2ms)"})
  void shouldNameItsOwnFormOfADistribution(String line) throws Exception {
    Path file = Files.writeString(temp.resolve("a.yaml"), line);

    assertThat(rvi("predict", file.toString())).isEqualTo(ExitCode.CONFIGURATION);
    assertThat(err.toString(UTF_8)).contains("{median: 4ms, sigma: 0.5}");
  }

  @Test
  void shouldAddForecastsToJsonAndKeepTheReleasedFiguresAsBounds() throws Exception {
    Path file =
        Files.writeString(
            temp.resolve("a.yaml"),
            "{replicas: 3, witnesses: 1, linkRtt: {median: 1ms, sigma: 1}}");

    assertThat(rvi("predict", file.toString(), "--json")).isEqualTo(ExitCode.FINE);

    JsonNode answer = Json.parse(out.toString(UTF_8));
    assertThat(answer.path("designs").values())
        .extracting(
            design -> design.path("design").asString(),
            design -> design.path("modelOnly").asBoolean(),
            design -> design.path("machines").asInt(),
            design -> design.at("/cost/stored").asInt())
        .containsExactly(
            tuple("ISR_DEDICATED", false, 6, 3),
            tuple("ISR_COLOCATED", false, 3, 3),
            tuple("RAFT", false, 3, 3),
            tuple("CUSTOM_QUORUMS", true, 3, 2));
    assertThat(answer.at("/designs/3/latency")).isEqualTo(answer.at("/outlooks/1/latency"));
    assertThat(answer.at("/designs/0/availability/minutesPerYear").asDouble())
        .isCloseTo(5.65, within(0.005));
    assertThat(answer.at("/designs/0/durability/yearlyLoss").asDouble())
        .isCloseTo(2e-4, within(1e-6));
    assertThat(answer.path("outlooks").size()).isEqualTo(2);
    assertThat(answer.at("/outlooks/0/availability/minutesPerYear").asDouble())
        .isCloseTo(7.19, within(0.005))
        .isEqualTo(answer.at("/designs/0/bounds/minutesPerYear").asDouble());
    assertThat(answer.at("/outlooks/0/durability/yearlyLossAtAck").asDouble())
        .isCloseTo(0.0198, within(1e-4))
        .isEqualTo(answer.at("/designs/0/bounds/yearlyLoss").asDouble());
    assertThat(answer.path("notes").toString()).contains("outlooks holds pessimistic bounds");
  }

  @Test
  void shouldAnswerAsJsonWithWhatItAssumed() throws Exception {
    Path file =
        Files.writeString(
            temp.resolve("a.yaml"),
            """
            replicas: 3
            minInSync: majority
            linkRtt: {median: 20ms, sigma: 0.3}
            """);

    assertThat(rvi("predict", file.toString(), "--json")).isEqualTo(ExitCode.FINE);

    JsonNode answer = Json.parse(out.toString(UTF_8));
    assertThat(answer.path("conditions").path("linkRtt.median").asString()).isEqualTo("20ms");
    assertThat(answer.path("assumed").toString()).contains("mttf 1000h").doesNotContain("linkRtt");
    JsonNode inSync = answer.path("outlooks").get(0);
    JsonNode majority = answer.path("outlooks").get(1);
    assertThat(inSync.path("protocol").asString()).isEqualTo("IN_SYNC_SET");
    assertThat(inSync.path("minInSync").asInt()).isEqualTo(2);
    assertThat(inSync.path("tolerance").path("writesResume").asInt()).isEqualTo(1);
    assertThat(inSync.path("latency").path("p50Ms").asDouble())
        .isGreaterThan(majority.path("latency").path("p50Ms").asDouble());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          roundTri: {median: 1ms}                      | roundTri.median: no such key; did you mean roundTrip.median?
          roundTrip: {median: 5}                       | roundTrip.median: "5" is not a duration with its unit
          roundTrip: {p50: 5}                          | roundTrip.p50: "5" is not a duration with its unit
          roundTrip: {p50: 5ms, p99: 1ms}              | roundTrip: quantiles must not decrease, but do at p99
          roundTrip: {p50: 5ms}                        | roundTrip: needs at least two quantiles
          roundTrip: {p50: 5ms, p101: 6ms}             | roundTrip.p101: a quantile is p0 to p100
          fsyncDelay: {p50: 5ms, p99: 6ms, sigma: 1}      | fsyncDelay: has quantiles and a median or sigma
          replicas: 10                               | replicas: "10": must be 1 to 9
          replicas: [1, 3], min.insync.replicas: 2             | min.insync.replicas: 2 exceeds replicas 1
          replicas: [3, 5], writeQuorum: 2, electionQuorum: 3 | electionQuorum: 3 and writeQuorum 2 need not intersect at replicas 5
          replicas: [3, 5], writeQuorum: 4           | writeQuorum: 4 exceeds replicas 3
          replicas: 3, electionQuorum: 0             | electionQuorum: "0": must be 1 to 9, majority or auto
          replicas: [2, 5], witnesses: 2             | witnesses: 2 leaves no full replica at replicas 2
          witnesses: -1                              | witnesses: "-1": must be 0 or more
          mttf: 3 weeks                              | mttf: "3 weeks" is not a duration with its unit (us, ms, s, min, h, d, y)
          mttf: 0h                                   | mttf: "0h": must be above 0
          commonShare: 2                             | commonShare: "2": must be 0.0 to 1.0
          commonShare: NaN                           | commonShare: "NaN": must be 0.0 to 1.0
          flush: always                              | flush: "always" is not one of none, group, each
          ratePerSecond: fast                        | ratePerSecond: "fast" is not a number
          """)
  void shouldNameTheKeyOfWhatItCannotRead(String line, String complaint) throws Exception {
    Path file = Files.writeString(temp.resolve("bad.yaml"), "{" + line + "}\n");

    assertThat(rvi("predict", file.toString())).isEqualTo(ExitCode.CONFIGURATION);

    assertThat(err.toString(UTF_8))
        .contains(complaint.replaceFirst(": ", " (file " + file + ", line 1): "))
        .hasLineCount(1);
    assertThat(out.toString(UTF_8)).isEmpty();
  }

  @Test
  void shouldMarkTheFiguresThatLieBeyondTheGivenQuantiles() throws Exception {
    String text =
        predict(
            "replicas: 5, ratePerSecond: 10, leaderService: 50us, linkRtt: {p50: 1ms, p99: 10ms}");

    // The p99 of the slowest of four followers depends on a link's p99.75, and the median of the
    // second fastest depends on a link's p39. Both lie outside the given quantiles.
    assertThat(text)
        .containsPattern("isr m=1 dedicated +8 +[\\d.]+ +>[\\d.]+ +20000")
        .containsPattern("raft +5 +<[\\d.]+ +[\\d.]+ +20000")
        .contains("Give p0 and p100", "roundTrip.p0 1ms", "roundTrip.p100 10ms");
    assertThat(text.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(120));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas: 2, linkRtt: {p50: 1ms, p99: 10ms}                    | ''
          replicas: 5, linkRtt: {min: 1ms, p99: 10ms, max: 90ms}         | ''
          replicas: 5, linkRtt: {p0: 1ms, p99: 10ms, p99.9: 80ms}        | ''
          replicas: 5, fsync: {p50: 1ms, p90: 10ms}                      | ''
          replicas: 1, flush: group, fsync: {p0: 1ms, p90: 10ms}         | P99 AT_LEAST
          replicas: 2, flush: group, fsync: {p50: 1ms, p100: 2ms}, linkRtt: {p0: 1us, p100: 1ms} | P50 AT_MOST
          replicas: 1, flush: each, fsync: {p50: 1ms, p99: 2ms}          | P50 AT_LEAST, P99 AT_LEAST, RATE_MAX EITHER_SIDE
          """)
  void shouldMarkOnlyWhatTheQuantilesLeaveOpen(String keys, String marks) throws Exception {
    JsonNode answer = Json.parse(predict("ratePerSecond: 10, " + keys, "--json"));

    assertThat(
            answer
                .path("beyondQuantiles")
                .valueStream()
                .filter(mark -> mark.path("design").asString().equals("RAFT"))
                .map(
                    mark -> mark.path("figure").asString() + " " + mark.path("relation").asString())
                .collect(Collectors.joining(", ")))
        .isEqualTo(marks);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas: 3, fsync: {p50: 8ms, p99: 30ms}   | flush is none, not group or each: fsyncDelay.p50, fsyncDelay.p99
          replicas: 3, flush: each, pageCacheAge: 5s  | flush is not none: pageCacheAge
          replicas: 3, commonShare: 0, commonMttr: 2h | commonShare is 0: commonMttr
          replicas: 1, linkRtt: 9ms, election: 1s     | a single replica has no links and no failover: roundTrip.median, election
          """)
  void shouldNoteTheKeysThatHaveNoEffect(String keys, String note) throws Exception {
    predict(keys);

    assertThat(err.toString(UTF_8).lines()).containsExactly("note: not used, because " + note);
  }

  @Test
  void shouldReadADataSheetAndListItsKeysInOrder() throws Exception {
    String common = "replicas: 3, flush: group, ";
    String typed = predict(common + "fsync: {p50: 1ms, Max: 20ms}, diskMttf: 2 years", "--json");

    assertThat(typed)
        .isEqualTo(predict(common + "diskMttf: 17532h, fsync: {p100: 20ms, p50: 1ms}", "--json"));
    assertThat(List.copyOf(Json.parse(typed).path("conditions").propertyNames())).isSorted();
  }

  @Test
  void shouldSayThatTheoryAloneNamesNoWinner() throws Exception {
    assertThat(predict("replicas: 3"))
        .startsWith("The waits")
        .contains("omit each implementation's own cost", "--from LatencyByReplicas")
        .contains("one can lose records under Raft")
        .doesNotContain("p50 ms");
  }

  @Test
  void shouldRankTheBackendsByTheirMeasuredOverheadWithinADataCentre() throws Exception {
    String text =
        predict(
            "replicas: [3, 7], ratePerSecond: 100, linkRtt: {median: 500us, sigma: 0.21}",
            "--from",
            STANDARD);

    assertThat(text.lines().limit(3).map(line -> line.split(" +", -1)[1]))
        .containsExactly("backend", "isr", "raft");
    assertThat(text).contains("rvi:25d3670868ee (VALID", "for n = 7.").doesNotContain("p50 wait");
    assertThat(text.replaceAll("\\s+", " ")).contains("modified by rvi, on gRPC) on AMD EPYC");
    assertThat(text.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(120));
  }

  @Test
  void shouldAgreeWithTheFittedModelAndLeaveTheoryAsItIs() throws Exception {
    String keys =
        "replicas: 3, ratePerSecond: 100, clientRtt: 29us, linkRtt: {median: 20ms, sigma: 0.21}";
    JsonNode theory = Json.parse(predict(keys, "--json"));
    JsonNode answer = Json.parse(predict(keys, "--json", "--from", STANDARD));
    LatencyModel model = LatencyModel.fit(Bundle.open(Path.of(STANDARD))).orElseThrow();

    assertThat(answer.path("designs")).isEqualTo(theory.path("designs"));
    assertThat(answer.at("/fitted/latencies").findValuesAsString("backend"))
        .containsExactly("raft", "isr");
    assertThat(answer.at("/fitted/systems/0/transport").asString()).isEqualTo("gRPC");
    for (JsonNode row : answer.at("/fitted/latencies")) {
      ModelledDesign design =
          new ModelledDesign(row.path("backend").asString(), 3, 1, Flush.NONE, 0);
      Estimate estimate = new Extrapolation(model).latency(design, 20, 0).orElseThrow();
      assertThat(row.path("p50Ms").asDouble()).isCloseTo(estimate.p50Ms(), within(0.001));
      assertThat(row.path("p99Ms").asDouble()).isCloseTo(estimate.p99Ms(), within(0.001));
    }
  }

  @Test
  void shouldMarkALowerBoundAndRefuseABundleWithoutTheOverhead() throws Exception {
    assertThat(predict("replicas: 3, linkRtt: 20ms", "--from", STANDARD))
        .containsPattern("3  raft +>[\\d.]+ +>[\\d.]+ ")
        .contains("> marks a lower bound");

    String file = Files.writeString(temp.resolve("b.yaml"), "{replicas: 7}").toString();
    assertThat(rvi("predict", file, "--from", STANDARD)).isEqualTo(ExitCode.USAGE);
    assertThat(rvi("predict", file, "--from", "../results/20270103T131855Z-278e7827"))
        .isEqualTo(ExitCode.USAGE);
    assertThat(err.toString(UTF_8))
        .contains("-P replicas=7 -P flush=none", "use --from LatencyByReplicas");
  }

  @ParameterizedTest
  @CsvSource({
    "'replicas: 3, minInSync: 2', 1, 0",
    "'replicas: 3, minInSync: 1', 0, 0",
    "'replicas: 4, minInSync: 3', 2, 1",
    "'replicas: 5, minInSync: 3', 2, 0",
    "'replicas: 3, minInSync: 1, flush: group', 3, 3"
  })
  void shouldCountThePowerLossesThatLoseNoRecord(String keys, int isr, int raft) throws Exception {
    assertThat(Json.parse(predict(keys, "--json")).path("designs").values())
        .extracting(design -> design.required("powerLossesTolerated").asInt())
        .containsExactly(isr, isr, raft);
  }

  private String predict(String keys, String... options) throws Exception {
    Path file = Files.writeString(temp.resolve("a.yaml"), "{" + keys + "}");
    out.reset();
    Stream<String> command = Stream.concat(Stream.of("predict", "" + file), Stream.of(options));
    assertThat(rvi(command.toArray(String[]::new))).as(err.toString(UTF_8)).isZero();
    return out.toString(UTF_8);
  }

  @Test
  void shouldAskForTheFile() {
    assertThat(rvi("predict")).isEqualTo(ExitCode.USAGE);
    assertThat(rvi("predict", "/nonexistent.yaml")).isEqualTo(ExitCode.CONFIGURATION);
    assertThat(err.toString(UTF_8)).contains("/nonexistent.yaml: no such file");
  }

  private int rvi(String... arguments) {
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false,
            false,
            120);
    return new Cli(new Context(terminal, Map.of(), List.of())).run(List.of(arguments));
  }
}
