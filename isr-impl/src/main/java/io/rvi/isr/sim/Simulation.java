package io.rvi.isr.sim;

import io.rvi.isr.protocol.ReplicationRules;
import io.rvi.isr.protocol.TruncationStrategy;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The simulator's entry point. It runs walks, which are seeded random runs of the replication
 * protocol. Walks are independent and run on all cores, but the report does not depend on the
 * number of cores.
 */
public final class Simulation {
  // The number of walks that run before their results are searched for the first violation.
  private static final int BATCH = 512;

  private final Options options;

  /** Creates a simulation. */
  public Simulation(Options options) {
    this.options = Objects.requireNonNull(options, "options");
  }

  /**
   * What to simulate.
   *
   * @param seed the seed of the first walk; later walks use consecutive seeds
   * @param replicas the replica counts, each from 1 to 7; a walk's seed selects one
   * @param faults the kinds of faults that may happen
   * @param truncation how followers truncate
   * @param rules the rules of the protocol
   */
  public record Options(
      long seed,
      int walks,
      List<Integer> replicas,
      Set<Fault> faults,
      TruncationStrategy truncation,
      ReplicationRules rules) {
    /** Checks the ranges and copies the collections. */
    public Options {
      if (walks < 1) {
        throw new IllegalArgumentException("walks is 1 or more, not " + walks);
      }
      replicas = List.copyOf(replicas);
      boolean inRange = replicas.stream().allMatch(number -> number >= 1 && number <= 7);
      if (!inRange || replicas.isEmpty()) {
        throw new IllegalArgumentException("replicas is 1 to 7, not " + replicas);
      }
      faults = Set.copyOf(faults);
    }

    /** Options with all kinds of faults and the current rules. */
    public static Options of(long seed, int walks, List<Integer> replicas) {
      return new Options(
          seed,
          walks,
          replicas,
          EnumSet.allOf(Fault.class),
          TruncationStrategy.LEADER_EPOCH,
          ReplicationRules.CURRENT);
    }

    int replicasOf(long walkSeed) {
      return replicas.get((int) Long.remainderUnsigned(walkSeed, replicas.size()));
    }
  }

  /**
   * The totals of a simulation.
   *
   * @param walks the number of walks, up to and including the first one that failed
   * @param steps the number of events
   * @param acknowledged the number of acknowledged batches
   * @param reads the number of answered reads
   * @param uncleanElections the number of unclean elections
   * @param lost the number of acknowledged records that were lost with unclean elections enabled
   * @param failure the first violation, or null
   */
  public record Report(
      int walks,
      long steps,
      long acknowledged,
      long reads,
      long uncleanElections,
      long lost,
      @Nullable Failure failure) {
    private static final Report NOTHING = new Report(0, 0, 0, 0, 0, 0, null);

    private Report plus(Walk.Result result, @Nullable Failure ended) {
      return new Report(
          walks + 1,
          steps + result.steps(),
          acknowledged + result.acknowledged(),
          reads + result.reads(),
          uncleanElections + result.uncleanElections(),
          lost + result.lost(),
          ended);
    }
  }

  /**
   * An invariant violation that a walk found.
   *
   * @param seed the walk's seed, which reproduces it exactly
   * @param replicas the walk's replica count
   * @param step the event at which the violation was found
   * @param invariant the number and name of the invariant
   * @param trace the events up to the violation, one per line
   */
  public record Failure(
      long seed, int replicas, long step, String invariant, String message, List<String> trace) {
    public Failure {
      trace = List.copyOf(trace);
    }

    /** Returns a copy with an empty trace. */
    public Failure withoutTrace() {
      return new Failure(seed, replicas, step, invariant, message, List.of());
    }
  }

  /**
   * The result of shrinking a failed walk: the shortest known scenario that violates the same
   * invariant. It depends only on the walk's seed, so repeating the walk finds it again.
   *
   * @param setting the configuration, including how unreliable the network and ZooKeeper were
   * @param faults the faults that were needed, one per line
   */
  public record Shortest(String setting, List<String> faults, Failure failure) {
    public Shortest {
      faults = List.copyOf(faults);
    }
  }

  /** Runs walks until one fails or all have finished. */
  public Report run() {
    Report report = Report.NOTHING;
    while (report.walks < options.walks) {
      int count = Math.min(BATCH, options.walks - report.walks);
      for (Walk.Result result : walk(report.walks, count)) {
        boolean violated = result.violation() != null;
        report = report.plus(result, violated ? replay(options.seed + report.walks) : null);
        if (violated) {
          return report;
        }
      }
    }
    return report;
  }

  /**
   * Runs consecutive walks in parallel and returns their results. Walks after the first violation
   * may be skipped.
   */
  private List<Walk.Result> walk(int first, int count) {
    AtomicInteger violated = new AtomicInteger(count);
    return IntStream.range(0, count)
        .parallel()
        .filter(i -> i < violated.get())
        .mapToObj(
            i -> {
              Walk.Result result = Walk.of(scenario(options.seed + first + i), false);
              if (result.violation() != null) {
                violated.accumulateAndGet(i, Math::min);
              }
              return result;
            })
        .toList();
  }

  /** Repeats one seed's walk with tracing. Returns null if nothing is violated. */
  public @Nullable Failure replay(long seed) {
    return tell(scenario(seed));
  }

  /**
   * Shrinks a failed walk by searching for the shortest scenario that violates the same invariant.
   */
  public Shortest shrink(Failure failure) {
    Scenario shortest = Shrinker.shrink(scenario(failure.seed), failure.invariant);
    return new Shortest(
        shortest.describe(),
        shortest.plan().faults().stream().map(FaultPlan.Planned::toString).toList(),
        Objects.requireNonNull(tell(shortest), "a shrunk scenario violates"));
  }

  private static @Nullable Failure tell(Scenario scenario) {
    Walk.Result result = Walk.of(scenario, true);
    InvariantViolation violation = result.violation();
    return violation == null
        ? null
        : new Failure(
            scenario.seed(),
            scenario.replicas(),
            result.steps(),
            violation.invariant(),
            Objects.requireNonNullElse(violation.getMessage(), ""),
            result.trace());
  }

  private Scenario scenario(long seed) {
    return Scenario.draw(seed, options.replicasOf(seed), options);
  }
}
