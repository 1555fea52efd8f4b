package io.rvi.bench.review;

import io.rvi.api.Flush;
import io.rvi.bench.model.Protocol;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.plan.Cell;

/** A protocol, with the backends whose measurements are evidence for it. */
enum Family {
  RAFT(Protocol.MAJORITY, "raft", "Raft", "raft"),
  ISR(Protocol.IN_SYNC_SET, "isr", "ISR", "kafka");

  final Protocol protocol;

  /** The protocol's name in JSON, which is also the name of rvi's own backend for it. */
  final String key;

  final String title;

  /** The name of the backend that is closest to what a reader would deploy. */
  final String product;

  Family(Protocol protocol, String key, String title, String product) {
    this.protocol = protocol;
    this.key = key;
    this.title = title;
    this.product = product;
  }

  static Family of(Sizing sizing) {
    return sizing.protocol() == Protocol.MAJORITY ? RAFT : ISR;
  }

  static boolean syncs(Cell cell) {
    return cell.flush() != Flush.NONE;
  }

  /** Whether a cell ran one of rvi's own backends. */
  static boolean isOwn(Cell cell) {
    return cell.backend().equals(RAFT.key) || cell.backend().equals(ISR.key);
  }

  /** Whether a cell has the protocol, replicas and min ISR of a sizing. */
  static boolean hasSize(Cell cell, Sizing sizing) {
    return of(sizing).includes(cell)
        && cell.replicas() == sizing.replicas()
        && (of(sizing) == RAFT || cell.minInSync() == sizing.copies());
  }

  boolean includes(Cell cell) {
    return cell.backend().equals(key) || isProduct(cell);
  }

  boolean isProduct(Cell cell) {
    return cell.backend().equals(product);
  }
}
