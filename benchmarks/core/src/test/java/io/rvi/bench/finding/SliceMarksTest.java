package io.rvi.bench.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.NoisyHost;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.OperationLines;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the warnings about latency trends and tails, using synthetic series and series from a
 * published run.
 */
final class SliceMarksTest {
  /**
   * The raw files of a run of the {@code standard} preset on a shared host. It has ten repetitions
   * of 20 warm cells, each measured in nine rounds.
   */
  private static final String RECORDED = "20261226T083233Z-a03e4f2d";

  private static final long LEAD_IN_NS = 630_000_000;
  private static final int RUNS = 400;
  private static final long MS = 1_000_000;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 6, 10})
  void shouldMarkUnderFivePercentOfSteadyButNoisyRuns(int repetitions) {
    assertThat(marked(repetitions, round -> 1)).isLessThan(RUNS * 5 / 100);
  }

  @Test
  void shouldMarkAWarmUpThatGoesOnDuringTheMeasurement() {
    assertThat(marked(6, round -> 1 + 1.5 * Math.exp(-round / 12.0)))
        .isGreaterThan(RUNS * 95 / 100);
  }

  private static long marked(int repetitions, IntToDoubleFunction trueMs) {
    Random random = new Random(43);
    return IntStream.range(0, RUNS)
        .filter(
            run ->
                SliceMarks.shareTrend(
                    Stream.generate(() -> new NoisyHost(random, 30).load(trueMs))
                        .limit(repetitions)
                        .toList()))
        .count();
  }

  @Test
  @Tag("slow")
  void shouldMarkUnderFivePercentOfRecordedWarmLoads() throws IOException {
    Random random = new Random(43);
    List<Boolean> marked = new ArrayList<>();
    for (String cell : cells(1, 2, 3, 4, 5)) {
      List<Slices> repetitions = new ArrayList<>();
      for (int fork = 0; fork < 10; fork++) {
        repetitions.add(
            recordedLoad(
                Checkout.bundle(RECORDED)
                    .resolve("raw/" + RunData.place(cell, fork) + "latency.csv.gz")));
      }
      for (int draw = 0; draw < 50; draw++) {
        Collections.shuffle(repetitions, random);
        marked.add(SliceMarks.shareTrend(repetitions.subList(0, 6)));
      }
    }
    assertThat(Collections.frequency(marked, true)).isLessThan(marked.size() * 5 / 100);
  }

  /**
   * In each repetition of the recorded run, the flush setting ({@code none} or {@code group}) that
   * came first was measured on cold JVMs.
   */
  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  @Tag("slow")
  void shouldMarkRecordedWarmUpCurves(String backend) throws IOException {
    List<Slices> curves = new ArrayList<>();
    for (int fork = 0; fork < 6; fork++) {
      String cell = backend + "-n5-" + ((fork + 1) / 2 % 2 == 0 ? "none" : "group") + "-1024";
      List<WarmUpCurve.Window> windows =
          RunFiles.read(
                  Files.readString(
                      Checkout.bundle(RECORDED)
                          .resolve("raw/" + RunData.place(cell, fork) + "warm-up.json")),
                  WarmUpCurve.class)
              .windows();
      curves.add(
          new Slices(
              0,
              windows.stream()
                  .filter(window -> window.load().equals("priming"))
                  .limit(30)
                  .map(window -> new Slices.Slice(window.operations(), window.p50Ns(), List.of()))
                  .toList(),
              null));
    }
    assertThat(SliceMarks.shareTrend(curves)).isTrue();
  }

  private static List<String> cells(int... replicas) {
    return Stream.of("isr-n%d-none", "isr-n%d-group", "raft-n%d-none", "raft-n%d-group")
        .flatMap(
            form ->
                Arrays.stream(replicas)
                    .mapToObj(n -> form.replace("%d", Integer.toString(n)) + "-1024"))
        .toList();
  }

  private static Slices recordedLoad(Path file) throws IOException {
    LongStream.Builder times = LongStream.builder();
    OperationLines.read(
        file,
        line -> {
          if (line.intendedNs() >= LEAD_IN_NS) {
            times.add(line.endedNs() - line.intendedNs());
          }
        });
    return cut(times.build().toArray(), 9);
  }

  private static Slices cut(long[] timesNs, int count) {
    return new Slices(
        0,
        IntStream.range(0, count)
            .mapToObj(
                i ->
                    SliceMarks.slice(
                        Arrays.copyOfRange(
                            timesNs, i * timesNs.length / count, (i + 1) * timesNs.length / count)))
            .toList(),
        null);
  }

  @Test
  void shouldSayWhenOneHiccupDecidesATailButNotWhenStallsRecur() {
    Random random = new Random(43);
    long[] quiet =
        LongStream.generate(() -> Math.round(MS * Math.exp(0.5 * random.nextGaussian())))
            .limit(3_600)
            .toArray();
    long[] once = quiet.clone();
    for (int i = 0; i < 45; i++) {
      once[1_000 + i] += (45L - i) * 10 * MS;
    }
    long[] often = quiet.clone();
    for (int i = 0; i < often.length; i += 70) {
      often[i] += 40 * MS;
    }

    assertThat(isFromFewSlices(once, 0.99)).isTrue();
    assertThat(isFromFewSlices(once, 0.9)).isFalse();
    assertThat(isFromFewSlices(often, 0.99)).isFalse();
    assertThat(isFromFewSlices(quiet, 0.99)).isFalse();
  }

  private static boolean isFromFewSlices(long[] timesNs, double quantile) {
    long valueNs =
        Arrays.stream(timesNs).sorted().toArray()[(int) Math.ceil(quantile * timesNs.length) - 1];
    return SliceMarks.isFromFewSlices(List.of(cut(timesNs, 180)), quantile, valueNs);
  }

  @Test
  void shouldLeaveOneSlicedLoadsDriftUnmarked() {
    LoadFinding drifted = SampleLoads.with(SampleLoads.late(0, 0), Map.of("unsteady", true));
    LoadFinding sliced =
        SampleLoads.with(
            drifted, Map.of("slices", new NoisyHost(new Random(1), 30).load(round -> 30 - round)));

    assertThat(drifted.marks(drifted.p50())).containsExactly(Mark.NOT_STEADY);
    assertThat(sliced.marks(sliced.p50())).isEmpty();
    assertThat(
            new LoadFigures(1, true, 6)
                .percentile(Collections.nCopies(3, sliced), LoadFinding::p50)
                .marks())
        .containsExactly(Mark.NOT_STEADY);
  }

  @ParameterizedTest
  @CsvSource({
    "30, 70, 0, 0.001, true",
    "10, 90, 0, 0.001, false",
    "10, 90, 0, 0.08, true",
    "3, 3, 0, 0.001, false",
    "0, 100, 1, 0, true"
  })
  void shouldRelateStealToBusyTimeAndMarkThrottling(
      long stolen, long busy, long throttled, double shareOfAll, boolean isStarved) {
    LoadConditions.Steal steal =
        new LoadConditions.Steal(
            shareOfAll, 0, new LoadConditions.Ticks(stolen, busy, throttled, null), null);
    LoadConditions seen =
        new LoadConditions(1_000, true, null, null, 0L, List.of(), null, 64, null, steal);

    assertThat(ConditionMarks.warnings(seen))
        .extracting(Warning::mark)
        .isEqualTo(isStarved ? List.of(Mark.CPU_STARVED) : List.of());
  }
}
