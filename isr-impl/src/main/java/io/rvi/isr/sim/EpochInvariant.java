package io.rvi.isr.sim;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.OffsetAndEpoch;
import java.util.List;

/**
 * Checks invariant G17: the entries of a replica's epoch history are increasing and agree with its
 * log.
 */
final class EpochInvariant {
  private EpochInvariant() {}

  /** Checks the end of an epoch history against the end of its log: G17. */
  static void checkLastEpoch(NodeId node, List<OffsetAndEpoch> epochs, SimDisk disk) {
    OffsetAndEpoch last = epochs.isEmpty() ? null : epochs.get(epochs.size() - 1);
    OffsetAndEpoch before = epochs.size() < 2 ? null : epochs.get(epochs.size() - 2);
    boolean grows =
        last == null
            || before == null
            || (last.epoch() > before.epoch() && last.offset() > before.offset());
    long ofLastRecord = -1;
    for (OffsetAndEpoch entry : epochs) {
      ofLastRecord = entry.offset() < disk.end() ? entry.epoch() : ofLastRecord;
    }
    boolean agrees = disk.batches().isEmpty() || disk.last().epoch() == ofLastRecord;
    if (!grows || !agrees || (last != null && last.offset() > disk.end())) {
      throw new InvariantViolation("G17 EpochHistory", node + " " + epochs + " of " + disk);
    }
  }

  /** Checks an epoch history against its log: G17. */
  static void checkEpochs(NodeId node, List<OffsetAndEpoch> epochs, SimDisk disk) {
    long lastEpoch = -1;
    long lastStart = -1;
    for (OffsetAndEpoch entry : epochs) {
      boolean grows = entry.epoch() > lastEpoch && entry.offset() > lastStart;
      if (!grows || entry.offset() > disk.end()) {
        throw new InvariantViolation("G17 EpochHistory", node + " " + epochs + " of " + disk);
      }
      lastEpoch = entry.epoch();
      lastStart = entry.offset();
    }
    for (SimBatch batch : disk.batches()) {
      long epoch = -1;
      for (OffsetAndEpoch entry : epochs) {
        epoch = entry.offset() <= batch.baseOffset() ? entry.epoch() : epoch;
      }
      if (epoch != batch.epoch() && batch.baseOffset() >= disk.epochsFrom()) {
        throw new InvariantViolation("G17 EpochHistory", node + " " + epochs + " of " + disk);
      }
    }
  }
}
