package io.rvi.bench.model;

import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The size of a cluster whose coordinators share the replicas' machines. Write availability is
 * assessed from a healthy cluster. Durability is assessed for the worst case, in which a record is
 * on the fewest replicas that may acknowledge it.
 *
 * @param copies the fewest copies of an acknowledged record: min ISR, or a majority
 * @param coordinators ZooKeeper servers or Kafka controllers; 0 for a majority protocol
 */
public record Sizing(Protocol protocol, int replicas, int copies, boolean fsync, int coordinators) {
  /**
   * Returns the smallest cluster that survives the given failures. The result is empty if a zone
   * loss must be survived with fewer than three zones, because the largest zone then has at least
   * half of the voters.
   */
  public static Optional<Sizing> smallest(Protocol protocol, Survival wanted) {
    if (wanted.losesZone() && wanted.zones() < 3) {
      return Optional.empty();
    }
    IntPredicate keepsMajority = n -> Tolerance.ofMajority(n).writesResume() >= wanted.down(n);
    if (protocol == Protocol.MAJORITY) {
      int replicas =
          least(
              keepsMajority.and(
                  n -> Tolerance.ofMajority(n).permanentLoss() >= wanted.destroyed(n)));
      // A majority protocol always needs fsync, because a voter that forgets what it acknowledged
      // can help to elect a leader that lacks those records.
      return Optional.of(new Sizing(protocol, replicas, replicas / 2 + 1, true, 0));
    }
    int replicas = least(n -> n - wanted.down(n) > wanted.destroyed(n));
    // Even a power loss on one replica requires fsync, because Kafka can elect that replica if all
    // the others were down.
    boolean fsync = wanted.powerLoss() != Survival.PowerLoss.NONE;
    return Optional.of(
        new Sizing(
            protocol, replicas, wanted.destroyed(replicas) + 1, fsync, least(keepsMajority)));
  }

  /**
   * Finds the smallest sufficient server count. One always exists, because the fraction of servers
   * in any one zone tends to a third or less as the count grows.
   */
  private static int least(IntPredicate isEnough) {
    return IntStream.iterate(1, n -> n + 1).filter(isEnough).findFirst().orElseThrow();
  }

  /**
   * Spreads servers evenly over the zones, and returns the number of servers in each zone. Zones
   * without a server are omitted.
   */
  public static List<Integer> placement(int servers, int zones) {
    return IntStream.range(0, Math.min(servers, zones))
        .mapToObj(zone -> (servers - zone + zones - 1) / zones)
        .toList();
  }

  /** Whether this cluster survives the given failures. */
  public boolean survives(Survival wanted) {
    int voters = protocol == Protocol.MAJORITY ? replicas : coordinators;
    return replicas - wanted.down(replicas) >= copies
        && Tolerance.ofMajority(voters).writesResume() >= wanted.down(voters)
        && copies > wanted.destroyed(replicas)
        && (fsync || wanted.powerLoss() == Survival.PowerLoss.NONE);
  }

  /** Returns the number of machines. Each runs at most one replica and one coordinator. */
  public int machines() {
    return Math.max(replicas, coordinators);
  }

  /**
   * Whether writes continue after the loss of the zone with the most servers, given the number of
   * zones.
   */
  public boolean keepsWritingWithoutZone(int zones) {
    return crashesWithoutZone(zones) >= 0;
  }

  /**
   * Returns how many more machines may fail without stopping writes, while the zone with the most
   * servers is down. The result is negative if the loss of that zone already stops them.
   */
  public int crashesWithoutZone(int zones) {
    int voters = protocol == Protocol.MAJORITY ? replicas : coordinators;
    return Math.min(
        replicas - placement(replicas, zones).get(0) - copies,
        Tolerance.ofMajority(voters).writesResume() - placement(voters, zones).get(0));
  }

  /**
   * Whether every acknowledged record has a copy outside the zone with the most replicas, given the
   * number of zones.
   */
  public boolean keepsRecordsWithoutZone(int zones) {
    return copies > placement(replicas, zones).get(0);
  }

  /** Returns how many arbitrary machines may fail without stopping writes. */
  public int machineFailures() {
    int voters = protocol == Protocol.MAJORITY ? replicas : coordinators;
    return Math.min(replicas - copies, Tolerance.ofMajority(voters).writesResume());
  }
}
