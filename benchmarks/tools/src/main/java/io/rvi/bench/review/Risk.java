package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.model.Survival;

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

  /** Says which failures stop writes, and which lose records. */
  String words() {
    return stop() + zone() + " " + losses() + outage();
  }

  private String stop() {
    int machines = sizing.machineFailures() + 1;
    return (machines == 1 ? "Any crash" : machines + " crashes") + " can stop writes.";
  }

  private String zone() {
    if (wanted.zones() == 1) {
      return "";
    }
    int spare = sizing.crashesWithoutZone(wanted.zones());
    if (spare < 0) {
      return " So can a zone loss.";
    }
    // With one machine in each zone, a zone loss is just one of the crashes.
    return sizing.machines() <= wanted.zones()
        ? ""
        : " So can a zone plus " + Figures.count(spare + 1, "crash", "crashes") + ".";
  }

  private String losses() {
    boolean hasZoneRisk = wanted.zones() > 1 && !sizing.keepsRecordsWithoutZone(wanted.zones());
    return (hasZoneRisk ? "A zone loss or " : "")
        + sizing.copies()
        + (sizing.fsync() ? " disk" : " disk or power")
        + (sizing.copies() == 1 ? " loss" : " losses")
        + " can lose records."
        + (sizing.fsync() || sizing.copies() == 1
            ? ""
            : " So can 1 power loss under Kafka, if all nodes are down.");
  }

  /** A quorum that has lost its disks does not recover by itself. */
  private String outage() {
    boolean isRaft = Family.of(sizing) == Family.RAFT;
    int voters = isRaft ? sizing.replicas() : sizing.coordinators();
    int needed = 2 * wanted.disks() + 1;
    return sizing.copies() == 1 || voters >= needed
        ? ""
        : (" Writing after " + Figures.count(wanted.disks(), "disk loss", "disk losses"))
            + (" needs " + needed)
            + (isRaft ? " replicas." : " controllers.");
  }
}
