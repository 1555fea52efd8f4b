package io.rvi.bench.analysis;

import io.rvi.bench.plan.Workload.Layout;
import java.time.Duration;

/**
 * Describes the load in a file of recorded operations, for {@code export}.
 *
 * @param warmUp the initial period to leave out
 * @param measured the duration after the warm-up; zero to derive it from the operations
 * @param isMain whether this is the cell's main load, whose exported files are named after only the
 *     cell and the repetition; those of other loads also include the name of the recorded file
 * @param group the number of appends in each operation
 */
public record ExportedLoad(
    Duration warmUp, Duration measured, Layout layout, boolean isMain, int group) {
  /** A load with one producer and no warm-up, so every operation is measured. */
  public static final ExportedLoad WHOLE = whole(Layout.SINGLE);

  /** Creates a load in which each operation is a single append. */
  public ExportedLoad(Duration warmUp, Duration measured, Layout layout, boolean isMain) {
    this(warmUp, measured, layout, isMain, 1);
  }

  /** A load without a warm-up or consumers. */
  public static ExportedLoad whole(Layout layout) {
    return new ExportedLoad(
        Duration.ZERO,
        Duration.ZERO,
        new Layout(layout.partitions(), layout.producers(), 0),
        false);
  }
}
