package io.rvi.bench.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which changes of the kernel's counters are a burst of write-back. */
final class PageCacheTest {
  @Test
  void shouldReadOnlyItsOwnCounters() {
    assertThat(counters(5, 2, 70)).isEqualTo(new PageCache(7, 70));
    assertThat(PageCache.parse(List.of("nr_dirty 5"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "a burst, 100, 950, 900",
    "steady fsyncs, 1000, 5000, 0",
    "a deleted file, 100, 0, 0",
    "more dirty pages, 2000, 10, 0"
  })
  void shouldCountOnlyWriteBackThatShrinksTheDirtyPages(
      String what, long dirty, long written, long pages) {
    assertThat(new PageCache(dirty, written).burstBytesSince(new PageCache(1_000, 0)))
        .as(what)
        .isEqualTo(pages * 4_096);
  }

  @Test
  void shouldCountABurstThatASlowDiskFinishesLater() {
    PageCache before = counters(1_000, 0, 0);
    PageCache begun = counters(0, 900, 100);
    PageCache ended = counters(0, 0, 1_000);

    assertThat(begun.burstBytesSince(before)).isEqualTo(100 * 4_096);
    assertThat(ended.burstBytesSince(begun)).isEqualTo(900 * 4_096);
  }

  private static PageCache counters(long dirty, long inFlight, long written) {
    return PageCache.parse(
            List.of(
                "nr_dirty_threshold 9",
                "nr_writeback_temp 3",
                "nr_dirty " + dirty,
                "nr_writeback " + inFlight,
                "nr_written " + written))
        .orElseThrow();
  }
}
