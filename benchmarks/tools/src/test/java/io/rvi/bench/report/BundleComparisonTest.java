package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.compare.BundlePair;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.stats.Comparison;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class BundleComparisonTest {
  private static final FigureId P50 =
      new FigureId("latency", "isr-n3-none-1024", "append.response.p50");

  private static Bundle slowed;

  @BeforeAll
  static void write(@TempDir Path temp) throws IOException {
    slowed = SampleRun.write(temp, 10, 1.2);
  }

  private static BundlePair.Row row(BundlePair comparison, FigureId id) throws IOException {
    return comparison.rows().stream().filter(row -> row.id().equals(id)).findFirst().orElseThrow();
  }

  @Test
  void shouldCallABundleOfSlowedCellsSlowerAndTheOtherWayRoundFaster() throws IOException {
    Bundle plain = SharedRuns.of(10);

    Comparison up = Objects.requireNonNull(row(new BundlePair(plain, slowed), P50).comparison());
    Comparison down = Objects.requireNonNull(row(new BundlePair(slowed, plain), P50).comparison());

    assertThat(up.verdict()).isEqualTo(Comparison.Verdict.SLOWER);
    assertThat(up.ratio().estimate()).isCloseTo(1.2, within(1e-3));
    assertThat(down.verdict()).isEqualTo(Comparison.Verdict.FASTER);
  }

  @Test
  void shouldCallABundleEquivalentToItself() throws IOException {
    Bundle plain = SharedRuns.of(10);

    Comparison same = Objects.requireNonNull(row(new BundlePair(plain, plain), P50).comparison());

    assertThat(same.verdict()).isEqualTo(Comparison.Verdict.EQUIVALENT);
    assertThat(same.a12()).isEqualTo(0.5);
  }

  @Test
  void shouldGiveNoVerdictOnCellsThatWereRepeatedTooSeldom() throws IOException {
    BundlePair comparison = new BundlePair(SharedRuns.of(4), slowed);

    assertThat(row(comparison, P50).ratio()).isNotNull();
    assertThat(comparison.rows()).allMatch(row -> row.comparison() == null);
  }

  @Test
  void shouldGiveNoVerdictOnFiguresThatAreNoLatencies() throws IOException {
    Bundle plain = SharedRuns.of(10);

    BundlePair comparison = new BundlePair(plain, plain);

    assertThat(comparison.rows())
        .filteredOn(row -> row.comparison() != null)
        .isNotEmpty()
        .allMatch(row -> row.id().metric().startsWith("append.response.p"));
  }
}
