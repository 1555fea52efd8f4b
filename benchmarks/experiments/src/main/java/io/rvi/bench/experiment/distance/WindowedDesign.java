package io.rvi.bench.experiment.distance;

import io.rvi.api.Flush;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.report.ConditionsText;
import io.rvi.spi.CommonSettings;
import java.util.Comparator;

/**
 * A cell together with its windows, which limit the requests in flight. The windows are either as
 * configured or matched, which means widened to limits that are chosen in the same way for every
 * backend. A design also builds the ids of its figures.
 */
public record WindowedDesign(String cell, String backend, Flush flush, Windows windows) {
  /** The order of designs. In a ratio of two designs, the later one is the numerator. */
  static final Comparator<WindowedDesign> ORDER =
      Comparator.comparing(WindowedDesign::cell).thenComparing(WindowedDesign::windows);

  /** Returns the design that combines a planned cell with the given windows. */
  public static WindowedDesign of(Cell cell, Windows windows) {
    return new WindowedDesign(cell.name(), cell.backend(), cell.flush(), windows);
  }

  /** Returns the design with the same cell and the given windows. */
  public WindowedDesign with(Windows others) {
    return new WindowedDesign(cell, backend, flush, others);
  }

  /** Returns the display name, such as {@code isr-n3-none-1024, matched windows}. */
  public String name() {
    return ConditionsText.join(cell, windows.words());
  }

  /** Names this design's load at the given distance, for figure ids and problem reports. */
  String part(Distance distance) {
    return distance.label() + windows.suffix();
  }

  /** Returns the id of the paired ratio of this design's median to the median of {@code under}. */
  FigureId ratio(Distance distance, WindowedDesign under) {
    return id(distance, "p50." + against(under));
  }

  /**
   * Returns the id of the figure that says how much of a faster design's lead disappears when this
   * design gets matched windows.
   */
  FigureId windowShare(Distance distance, WindowedDesign ahead) {
    return id(distance, "p50.window-share." + against(ahead));
  }

  private String against(WindowedDesign other) {
    String otherFlush = CommonSettings.FLUSH.type().writer().apply(other.flush);
    return "against-"
        + other.backend
        + (other.flush == flush ? "" : "-flush-" + otherFlush)
        + other.windows.suffix();
  }

  private FigureId id(Distance distance, String metric) {
    return new FigureId(Distance.NAME, cell, part(distance) + "." + metric);
  }
}
