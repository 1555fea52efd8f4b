package io.rvi.bench.model;

/**
 * The failures that a cluster must survive, one scenario at a time.
 *
 * @param crashes machines that may be down at once while writes continue
 * @param disks disks that may be destroyed without the loss of an acknowledged record
 * @param zones the number of zones that the machines are spread over
 */
public record Survival(int crashes, int disks, int zones, ZoneLoss zoneLoss, PowerLoss powerLoss) {
  /**
   * The zone failure that a cluster must survive. The loss of a zone must neither stop writes nor
   * destroy all copies of a record.
   */
  public enum ZoneLoss {
    NONE,
    ZONE,
    /** Writes must also continue if one more machine crashes while the zone is down. */
    ZONE_AND_CRASH
  }

  /** The power loss that every acknowledged record must survive. */
  public enum PowerLoss {
    NONE,
    /** One replica loses power while the others are down. */
    ONE,
    ALL
  }

  /** The default requirement: survive one crash or one disk loss, in a single zone. */
  public static final Survival USUAL = new Survival(1, 1, 1, ZoneLoss.NONE, PowerLoss.NONE);

  public Survival {
    if (crashes < 0 || disks < 0 || zones < 1) {
      throw new IllegalArgumentException("counts cannot be negative, and there must be a zone");
    }
  }

  /** Whether the loss of a zone is among the failures. */
  public boolean losesZone() {
    return zoneLoss != ZoneLoss.NONE;
  }

  /**
   * Returns how many servers can be down at once if the given number of servers is spread evenly
   * over the zones.
   */
  public int down(int servers) {
    return Math.max(crashes, inLostZone(servers) + (zoneLoss == ZoneLoss.ZONE_AND_CRASH ? 1 : 0));
  }

  /**
   * Returns how many replicas can be destroyed at once if the given number of replicas is spread
   * evenly over the zones.
   */
  public int destroyed(int replicas) {
    return Math.max(disks, inLostZone(replicas));
  }

  private int inLostZone(int servers) {
    return losesZone() ? (servers + zones - 1) / zones : 0;
  }
}
