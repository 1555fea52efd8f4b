package io.rvi.isr.protocol;

import org.jspecify.annotations.Nullable;

/** The outcome of a compare-and-set in ZooKeeper. */
public sealed interface WriteOutcome {
  /** The write was applied, and the znode now has {@code version}. */
  record Committed(int version) implements WriteOutcome {}

  /**
   * The write was not applied and never will be, for one of three reasons: the znode had a
   * different version, the znode did not exist, or a znode to be created already existed.
   *
   * @param current the state read after the rejection, which may be stale; null if the znode does
   *     not exist
   */
  record Rejected(@Nullable VersionedState current) implements WriteOutcome {}

  /**
   * The request was refused, or its response was lost. The write may have been applied, or may yet
   * be applied (pitfall Z2 in the package {@code io.rvi.isr.coordination}).
   */
  record Unknown() implements WriteOutcome {}

  /**
   * Nothing was written, because a newer controller exists. Only a controller's writes can have
   * this outcome.
   */
  record ControllerMoved() implements WriteOutcome {}
}
