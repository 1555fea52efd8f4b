package io.rvi.bench.internal.trial;

import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.DurabilityFinding;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.FloorFinding;
import io.rvi.bench.experiment.OutageFinding;
import io.rvi.bench.experiment.RateFinding;
import io.rvi.bench.experiment.SlowFinding;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The lists of {@link Findings} while one thread fills them; any thread may take a snapshot. */
public final class FindingsLog {
  public final List<CellFinding> cells = new CopyOnWriteArrayList<>();
  public final List<FloorFinding> floors = new CopyOnWriteArrayList<>();
  public final List<OutageFinding> outages = new CopyOnWriteArrayList<>();
  public final List<DurabilityFinding> durability = new CopyOnWriteArrayList<>();
  public final List<SlowFinding> slow = new CopyOnWriteArrayList<>();
  public final List<RateFinding> rate = new CopyOnWriteArrayList<>();

  /** What was found so far. */
  public Findings snapshot(boolean complete) {
    return new Findings(cells, floors, outages, durability, slow, rate, complete);
  }

  /** A repetition has one finding, although its load and its crashes may be separate steps. */
  public void add(CellFinding later) {
    for (int i = 0; i < cells.size(); i++) {
      CellFinding earlier = cells.get(i);
      if (earlier.cell().equals(later.cell()) && earlier.fork() == later.fork()) {
        String failure =
            Stream.of(earlier, later)
                .map(CellFinding::failure)
                .filter(Objects::nonNull)
                .distinct()
                .reduce((first, second) -> first + "; " + second)
                .orElse(null);
        cells.set(
            i,
            new CellFinding(
                later.cell(),
                later.fork(),
                later.load() == null ? earlier.load() : later.load(),
                later.crash() == null ? earlier.crash() : later.crash(),
                later.loss() == null ? earlier.loss() : later.loss(),
                failure));
        return;
      }
    }
    cells.add(later);
  }
}
