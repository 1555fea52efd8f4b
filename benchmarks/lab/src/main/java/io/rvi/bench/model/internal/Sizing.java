package io.rvi.bench.model.internal;

import io.rvi.bench.model.Protocol;
import io.rvi.bench.model.Tolerance;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The size of a cluster whose coordinators share the replicas' machines. Writes are judged from a
 * healthy cluster, and records in the worst case, on the fewest replicas that may acknowledge.
 *
 * @param copies the fewest copies of an acknowledged record: min ISR, or a majority
 * @param coordinators ZooKeeper servers or Kafka controllers; 0 for a majority protocol
 */
public record Sizing(Protocol protocol, int replicas, int copies, boolean fsync, int coordinators) {
  /**
   * The smallest cluster that survives some failures. There is none if one of fewer than three
   * zones may be lost, because the fuller zone holds at least half of any set of voters.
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
      // A voter that forgets what it acknowledged can elect a leader that lacks those records.
      return Optional.of(new Sizing(protocol, replicas, replicas / 2 + 1, true, 0));
    }
    int replicas = least(n -> n - wanted.down(n) > wanted.destroyed(n));
    // Kafka can elect a replica that lost power if all others were down, so one is enough.
    boolean fsync = wanted.powerLoss() != Survival.PowerLoss.NONE;
    return Optional.of(
        new Sizing(
            protocol, replicas, wanted.destroyed(replicas) + 1, fsync, least(keepsMajority)));
  }

  /** The search ends because a zone's share of the servers approaches a third or less. */
  private static int least(IntPredicate isEnough) {
    return IntStream.iterate(1, n -> n + 1).filter(isEnough).findFirst().orElseThrow();
  }

  /** How many servers each zone gets. Zones that get none are left out. */
  public static List<Integer> placement(int servers, int zones) {
    return IntStream.range(0, Math.min(servers, zones))
        .mapToObj(zone -> (servers - zone + zones - 1) / zones)
        .toList();
  }

  /** Each machine runs at most one replica and one coordinator. */
  public int machines() {
    return Math.max(replicas, coordinators);
  }

  /** How many machines, whichever they are, may fail before writes stop. */
  public int machineFailures() {
    int voters = protocol == Protocol.MAJORITY ? replicas : coordinators;
    return Math.min(replicas - copies, Tolerance.ofMajority(voters).writesResume());
  }
}
