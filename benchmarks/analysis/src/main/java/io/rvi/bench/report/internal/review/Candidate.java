package io.rvi.bench.report.internal.review;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.internal.model.Design;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.report.internal.Figures;

/**
 * A design that a review judges.
 *
 * @param cell one of those that ran it
 * @param distinction tells it from other designs of the review with the same title; may be empty
 */
record Candidate(Cell cell, String distinction) {
  /** The backend and the flush class. */
  String title() {
    return Words.backend(cell.backend())
        + switch (cell.flush()) {
          case NONE -> " without fsync";
          case GROUP -> " with fsync";
          case EACH -> " with an fsync per request";
        };
  }

  String name() {
    return title() + (distinction.isEmpty() ? "" : " (" + distinction + ")");
  }

  Design design() {
    return Design.of(cell);
  }

  /** Whether a cell of any bundle ran this design. */
  boolean is(Cell other) {
    return failsLike(other) && Design.of(other).window() == design().window();
  }

  /** Whether a cell differs at most in its replication window, on which safety does not depend. */
  boolean failsLike(Cell other) {
    return isTwin(other) && other.minInSync() == cell.minInSync();
  }

  /**
   * Whether a cell differs at most in min ISR, which has no effect while all replicas are in sync.
   */
  boolean writesLike(Cell other) {
    return isTwin(other) && Design.of(other).window() == design().window();
  }

  private boolean isTwin(Cell other) {
    return other.backend().equals(cell.backend())
        && other.replicas() == cell.replicas()
        && other.flush() == cell.flush()
        && other.recordBytes() == cell.recordBytes();
  }

  boolean syncs() {
    return cell.flush() != Flush.NONE;
  }

  boolean usesInSyncSet() {
    return Replication.of(cell) == Replication.IN_SYNC_SET;
  }

  /** Such as {@code 3 replicas, min ISR 2}. */
  String size() {
    return Figures.count(cell.replicas(), "replica", "replicas")
        + (usesInSyncSet() ? ", min ISR " + cell.minInSync() : "");
  }
}
