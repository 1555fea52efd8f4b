package io.rvi.bench.internal.tools.review;

import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.model.internal.Sizing;
import io.rvi.bench.model.internal.Survival;
import java.util.ArrayList;
import java.util.List;

/**
 * The risks that remain for a cluster placed in the reader's zones, including risks that the reader
 * did not ask about.
 *
 * <p>For example, {@code --zones 3 --survive crashes=2} spreads ISR's replicas over the zones as
 * 2+1+1, with min ISR 2. A record may then have only two copies, both in the same zone.
 */
record Risk(Sizing sizing, Survival wanted) {
  boolean survivesZone() {
    return sizing.keepsWritingWithoutZone(wanted.zones())
        && sizing.keepsRecordsWithoutZone(wanted.zones());
  }

  String words() {
    List<String> parts = new ArrayList<>();
    if (wanted.zones() > 1) {
      parts.add(zone());
    }
    parts.add(losses());
    if (sizing.copies() > 1 && wanted.disks() > sizing.machineFailures()) {
      parts.add(outage());
    }
    return String.join("; ", parts);
  }

  private String zone() {
    return "without the fullest zone, writes "
        + (sizing.keepsWritingWithoutZone(wanted.zones()) ? "continue" : "stop")
        + " and records "
        + (sizing.keepsRecordsWithoutZone(wanted.zones()) ? "survive" : "can be lost");
  }

  private String losses() {
    if (sizing.copies() == 1) {
      return "a record may have one copy, so one disk "
          + (sizing.fsync() ? "" : "or power ")
          + "loss can lose it";
    }
    return sizing.fsync()
        ? sizing.copies() + " disk losses can lose records"
        : sizing.copies()
            + " disk or power losses can lose records (Kafka: 1 power loss if all nodes fail)";
  }

  /**
   * Describes how many disk losses stop writes. A quorum that has lost its disks does not recover
   * by itself.
   */
  private String outage() {
    boolean isRaft = Family.of(sizing) == Family.RAFT;
    int voters = isRaft ? sizing.replicas() : sizing.coordinators();
    int needed = 2 * wanted.disks() + 1;
    if (voters >= needed) {
      return "writes stop after "
          + Figures.count(sizing.machineFailures() + 1, "disk loss", "disk losses");
    }
    return (voters + 1) / 2
        + " can stop writes until a forced recovery ("
        + needed
        + (isRaft ? " replicas keep writing)" : " controllers avoid it)");
  }
}
