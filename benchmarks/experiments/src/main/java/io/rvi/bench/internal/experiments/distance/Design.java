package io.rvi.bench.internal.experiments.distance;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.result.FigureId;
import io.rvi.spi.CommonSettings;
import java.util.Comparator;

/** A cell with one kind of windows, and the ids of its figures. */
public record Design(String cell, String backend, Flush flush, Windows windows) {
  /** A ratio has the later of two designs as its numerator. */
  static final Comparator<Design> ORDER =
      Comparator.comparing(Design::cell).thenComparing(Design::windows);

  /** The design of a plan's cell. */
  public static Design of(Cell cell, Windows windows) {
    return new Design(cell.name(), cell.backend(), cell.flush(), windows);
  }

  /** The same cell with other windows. */
  public Design with(Windows others) {
    return new Design(cell, backend, flush, others);
  }

  /** Such as {@code isr-n3-none-1024, matched windows}. */
  public String name() {
    return ConditionsText.join(cell, windows.words());
  }

  /** What ids and problems call its load at a distance. */
  String part(Distance distance) {
    return distance.label() + windows.suffix();
  }

  /** Its paired median over another design's. */
  FigureId ratio(Distance distance, Design under) {
    return id(distance, "p50." + against(under));
  }

  /** The share of a faster design's lead that matching this design's windows removes. */
  FigureId windowShare(Distance distance, Design ahead) {
    return id(distance, "p50.window-share." + against(ahead));
  }

  private String against(Design other) {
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
