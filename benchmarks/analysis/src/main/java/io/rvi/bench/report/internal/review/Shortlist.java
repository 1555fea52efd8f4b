package io.rvi.bench.report.internal.review;

import io.rvi.bench.analysis.internal.Groups;
import io.rvi.bench.analysis.internal.model.Design;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.report.internal.ConditionsText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Picks the few designs that a review compares: for each backend and flush class, the smallest
 * cluster that survives both the required crashes and as many disk losses. From two failures on, it
 * adds the smaller cluster with min ISR 1, which gives up the disk losses.
 */
final class Shortlist {
  /** Other products follow rvi's own backends, and fsync precedes its absence. */
  private static final Comparator<Cell> ORDER =
      Comparator.comparing((Cell cell) -> cell.has(Cell.Trait.EXTERNAL))
          .thenComparing(Cell::backend)
          .thenComparing(Cell::replicas, Comparator.reverseOrder())
          .thenComparing(Cell::flush, Comparator.reverseOrder())
          .thenComparingInt(Cell::recordBytes)
          .thenComparingInt(cell -> Design.of(cell).window());

  private final List<Cell> cells;

  Shortlist(List<Source> sources) {
    List<Cell> all = new ArrayList<>();
    for (Source source : sources) {
      boolean hidesReferences = source.isPublished() && sources.size() > 1;
      source.cells().stream()
          .filter(cell -> !hidesReferences || !isReference(cell))
          .forEach(all::add);
    }
    cells =
        Groups.by(all, cell -> List.of(Design.of(cell), cell.recordBytes())).stream()
            .map(same -> same.get(0))
            .toList();
  }

  /** Key-value stores and unmodified Ratis are published to check our Raft, not to be chosen. */
  private static boolean isReference(Cell cell) {
    return cell.has(Cell.Trait.KEY_VALUE_STORE)
        || (cell.has(Cell.Trait.EXTERNAL) && Replication.of(cell) != Replication.IN_SYNC_SET);
  }

  /** The most failures that the largest cluster is sized for; at least 1. */
  int failuresMax() {
    return Math.max(1, (cells.stream().mapToInt(Cell::replicas).max().orElse(0) - 1) / 2);
  }

  /**
   * The designs for a number of failures.
   *
   * @param isMeasured whether a design with a replication window of its own has a latency to show;
   *     if not, it is only a copy of the design with the default window
   */
  List<Candidate> of(int failures, Predicate<Candidate> isMeasured) {
    List<Cell> chosen = new ArrayList<>();
    for (List<Cell> family : Groups.by(cells, Shortlist::family)) {
      List<Cell> balanced = family.stream().filter(Shortlist::isBalanced).toList();
      chosen.add(Collections.min(balanced.isEmpty() ? family : balanced, bySize(2 * failures + 1)));
      family.stream()
          .filter(cell -> failures > 1 && !isBalanced(cell) && cell.minInSync() == 1)
          .filter(cell -> cell.replicas() == failures + 1 && !chosen.contains(cell))
          .findFirst()
          .ifPresent(chosen::add);
    }
    List<Cell> shown =
        chosen.stream()
            .filter(cell -> !hasPlainTwin(cell, chosen) || isMeasured.test(new Candidate(cell, "")))
            .sorted(ORDER)
            .toList();
    return shown.stream().map(cell -> new Candidate(cell, distinction(cell, shown))).toList();
  }

  private static List<Object> family(Cell cell) {
    return List.of(cell.backend(), cell.flush(), cell.recordBytes(), Design.of(cell).window());
  }

  /** Whether every record is on a majority. */
  private static boolean isBalanced(Cell cell) {
    return Replication.of(cell) != Replication.IN_SYNC_SET
        || (cell.replicas() > 2 && cell.minInSync() == cell.replicas() / 2 + 1);
  }

  /** The smallest cluster that is large enough, or else the largest. */
  private static Comparator<Cell> bySize(int replicas) {
    return Comparator.comparing((Cell cell) -> cell.replicas() < replicas)
        .thenComparingInt(cell -> Math.abs(cell.replicas() - replicas))
        .thenComparingInt(Cell::minInSync);
  }

  private static boolean hasPlainTwin(Cell cell, List<Cell> others) {
    return Design.of(cell).window() > 0
        && others.stream()
            .filter(other -> Design.of(other).window() == 0)
            .anyMatch(new Candidate(cell, "")::failsLike);
  }

  /** What differs among the designs, apart from the backend and the flush class. */
  private static String distinction(Cell cell, List<Cell> all) {
    int window = Design.of(cell).window();
    return ConditionsText.join(
        varies(all, Cell::replicas) ? new Candidate(cell, "").size() : "",
        varies(all, Cell::recordBytes) ? cell.recordBytes() + " B" : "",
        window > 0 && varies(all, one -> Design.of(one).window()) ? "window " + window : "");
  }

  private static boolean varies(List<Cell> cells, Function<Cell, Object> setting) {
    return cells.stream().map(setting).distinct().count() > 1;
  }
}
