package io.rvi.bench.predict;

import static io.rvi.bench.testing.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.testing.Checkout;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests the latency model. Its errors come from the fit that {@code predict --from
 * LatencyByReplicas} uses, compared with the published run over delayed links.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class LatencyModelTest {
  private static final ModelledDesign ISR = new ModelledDesign("isr", 3, 1, Flush.NONE, 0);

  /** This run is superseded, but only it shares a machine with the run over delayed links. */
  private static final String FITTED = "20270103T055124Z-71e485e1";

  private final Bundle distance;
  private final LatencyModel model;
  private final LatencyModel jmh;
  private final Extrapolation extrapolation;
  private final List<ModelError> errors;

  LatencyModelTest() throws BundleException {
    distance = published("20270103T131855Z-278e7827");
    model = LatencyModel.fit(published("20261229T021101Z-02299a9a")).orElseThrow();
    jmh = LatencyModel.fit(published(FITTED)).orElseThrow();
    extrapolation = new Extrapolation(model);
    errors = errors(jmh, distance, "2", "20");
  }

  private static List<ModelError> errors(LatencyModel fit, Bundle run, String... roundTripsMs)
      throws BundleException {
    Plan plan = RunFiles.plan(run.read(RunFiles.PLAN));
    FigureIndex figures = new FigureIndex(run.figures());
    // Like predict, keep the overheads and compute the waits for the other run's rate.
    Extrapolation fitted =
        new Extrapolation(
            new LatencyModel(fit.bundle(), plan.loadSpec().ratePerSecond(), fit.overheads()));
    List<ModelError> found = new ArrayList<>();
    for (Cell cell : plan.extras().stream().map(Plan.Extra::cell).distinct().toList()) {
      for (String ms : roundTripsMs) {
        double tripMs = Double.parseDouble(ms);
        found.add(
            new ModelError(
                new Observation(
                    cell,
                    tripMs,
                    measured(figures, cell, ms + "ms.p50"),
                    measured(figures, cell, ms + "ms.p99")),
                fitted
                    .latency(ModelledDesign.of(cell), tripMs, fitted.measuredFsyncMs())
                    .orElseThrow()));
      }
    }
    return found;
  }

  private static double measured(FigureIndex figures, Cell cell, String metric) {
    return Objects.requireNonNull(
        figures.measured("distance", cell.name(), metric).orElseThrow().value());
  }

  @Test
  void shouldBeWithinThirtyPercentOfEveryMeasuredMedian() {
    assertThat(errors)
        .filteredOn(one -> !one.modelled().atLeast())
        .hasSize(5)
        .allSatisfy(one -> assertThat(one.ofP50()).isBetween(-0.3, 0.3));
  }

  @Test
  void shouldStayBelowTheMeasurementWhereItGivesALowerBound() {
    assertThat(errors)
        .filteredOn(one -> one.modelled().atLeast())
        .singleElement()
        .satisfies(one -> assertThat(Math.max(one.ofP50(), one.ofP99())).isNegative());
  }

  @Test
  void shouldNameTheMeasuredWinnerAtEveryDistance() {
    assertSameWinners(errors, 2);
  }

  /** This pair of superseded runs adds a round trip below 2 ms, where the error is largest. */
  @Test
  void shouldAlsoHoldOverShortLinksOnAnotherMachine() throws BundleException {
    List<ModelError> apart =
        errors(model, published("20261228T180013Z-21d4c0a3"), "0.5", "2", "20");

    assertThat(apart).hasSize(6).allSatisfy(one -> assertThat(one.ofP50()).isBetween(-0.3, 0.3));
    assertSameWinners(apart, 3);
  }

  private static void assertSameWinners(List<ModelError> found, int distances) {
    assertThat(Groups.by(found, one -> one.measured().roundTripMs()))
        .hasSize(distances)
        .allSatisfy(
            all ->
                assertThat(Collections.min(all, Comparator.comparing(a -> a.modelled().p50Ms())))
                    .isEqualTo(
                        Collections.min(all, Comparator.comparing(a -> a.measured().p50Ms()))));
  }

  @Test
  void shouldHaveTheErrorsThatTheManualPublishes() throws Exception {
    String page = Files.readString(ROOT.resolve("benchmarks/tools/README.md"));
    List<String> rows =
        errors.stream()
            .sorted(
                Comparator.comparingDouble((ModelError one) -> one.measured().roundTripMs())
                    .thenComparing(one -> one.measured().cell().backend()))
            .map(LatencyModelTest::row)
            .toList();

    assertThat(page).contains(FITTED, key(distance));
    assertThat(page.lines().filter(line -> line.matches("\\| [\\d.]+ ms \\|.*")))
        .containsExactlyElementsOf(rows);
    double worst = errors.stream().mapToDouble(ModelError::ofP99).max().orElseThrow();
    assertThat(Files.readString(ROOT.resolve("docs/reference/predict.md")))
        .contains("up to " + Math.round(100 * worst) + "% too high");
  }

  private static String row(ModelError one) {
    String bound = one.modelled().atLeast() ? ">" : "";
    return String.format(
        Locale.ROOT,
        "| %s ms | `%s` | %s | %s | %+.0f%% | %s | %s | %+.0f%% |",
        BigDecimal.valueOf(one.measured().roundTripMs()).stripTrailingZeros().toPlainString(),
        one.measured().cell().backend(),
        bound + threeDigits(one.modelled().p50Ms()),
        threeDigits(one.measured().p50Ms()),
        100 * one.ofP50(),
        bound + threeDigits(one.modelled().p99Ms()),
        threeDigits(one.measured().p99Ms()),
        100 * one.ofP99());
  }

  @Test
  void shouldReproduceItsBundleOnThatBundlesHardware() {
    assertThat(model.overheads()).hasSize(20);
    for (Overhead one : model.overheads().stream().filter(o -> o.cell().replicas() == 3).toList()) {
      Estimate estimate =
          extrapolation
              .latency(ModelledDesign.of(one.cell()), 0, extrapolation.measuredFsyncMs())
              .orElseThrow();

      assertThat(estimate.p50Ms())
          .isCloseTo(Objects.requireNonNull(one.measuredP50().value()), withinPercentage(2));
      assertThat(estimate.p99Ms())
          .isCloseTo(Objects.requireNonNull(one.measuredP99().value()), withinPercentage(2));
    }
  }

  @Test
  void shouldReproduceAJmhBundleOnThatBundlesHardware() throws BundleException {
    Extrapolation fitted = new Extrapolation(jmh);

    assertThat(jmh.ratePerSecond()).isEqualTo(200);
    // Five designs ran at each of four replica counts.
    assertThat(jmh.overheads())
        .hasSize(20)
        .allSatisfy(
            one ->
                assertThat(
                        fitted
                            .latency(ModelledDesign.of(one.cell()), 0, fitted.measuredFsyncMs())
                            .orElseThrow()
                            .p50Ms())
                    .isCloseTo(
                        Objects.requireNonNull(one.measuredP50().value()), withinPercentage(2)));
  }

  @Test
  void shouldDependOnTheWindowButNotOnMinIsr() {
    Estimate oneFetch = extrapolation.latency(ISR, 20, 0).orElseThrow();

    assertThat(extrapolation.latency(new ModelledDesign("isr", 3, 2, Flush.NONE, 0), 20, 0))
        .contains(oneFetch);
    // Expect the overhead plus the round trip to the slower of two followers. The median of the
    // slower round trip is the p71 of a single link.
    assertThat(
            extrapolation
                .latency(new ModelledDesign("isr", 3, 1, Flush.NONE, 8), 20, 0)
                .orElseThrow()
                .p50Ms())
        .isCloseTo(20 * Math.exp(0.545 * 0.21) + 0.55, withinPercentage(1))
        .isLessThan(oneFetch.p50Ms() - 10);
  }

  @Test
  void shouldGiveOnlyALowerBoundOnceAWindowIsFull() throws BundleException {
    Extrapolation products =
        new Extrapolation(LatencyModel.fit(published("20261229T061925Z-f856886d")).orElseThrow());
    ModelledDesign kafka = new ModelledDesign("kafka", 3, 2, Flush.NONE, 0);

    assertThat(extrapolation.latency(ISR, 20, 0).orElseThrow().atLeast()).isFalse();
    assertThat(extrapolation.latency(ISR, 40, 0).orElseThrow().atLeast()).isTrue();
    assertThat(products.latency(kafka, 2, 0).orElseThrow().atLeast()).isFalse();
    assertThat(products.latency(kafka, 20, 0).orElseThrow().atLeast()).isTrue();
  }

  @Test
  void shouldInventNothingForWhatWasNotMeasured() throws BundleException {
    assertThat(extrapolation.latency(new ModelledDesign("isr", 7, 1, Flush.NONE, 0), 1, 1))
        .isEmpty();
    assertThat(extrapolation.latency(new ModelledDesign("isr", 3, 1, Flush.EACH, 0), 1, 1))
        .isEmpty();
    assertThat(extrapolation.latency(new ModelledDesign("kafka", 3, 1, Flush.NONE, 0), 1, 1))
        .isEmpty();
    assertThat(LatencyModel.fit(distance)).isEmpty();
    // No model can be fitted to this bundle, because its latencies were measured over delayed
    // links.
    assertThat(LatencyModel.fit(published("20261220T125532Z-5922653b"))).isEmpty();
  }

  @Test
  void shouldAddASlowerDisksTimeOnlyToADesignThatWaitsForIt() {
    ModelledDesign synced = new ModelledDesign("raft", 1, 1, Flush.GROUP, 0);
    double added =
        extrapolation.latency(synced, 0, 1).orElseThrow().p50Ms()
            - extrapolation.latency(synced, 0, 0.5).orElseThrow().p50Ms();

    // Latency grows by slightly more than the fsync time does, because more appends arrive while an
    // earlier fsync is still running.
    assertThat(added).isBetween(0.5, 0.6);
    assertThat(extrapolation.latency(ISR, 1, 10)).isEqualTo(extrapolation.latency(ISR, 1, 1));
  }

  private static String threeDigits(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(3)).toPlainString();
  }

  private static String key(Bundle bundle) {
    return "rvi:" + bundle.digest().orElseThrow().substring(0, 12);
  }

  private static Bundle published(String id) throws BundleException {
    return Bundle.open(Checkout.bundle(id)).checkingReads();
  }
}
