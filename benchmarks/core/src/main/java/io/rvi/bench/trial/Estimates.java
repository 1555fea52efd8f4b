package io.rvi.bench.trial;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Replication;
import java.time.Duration;
import java.util.List;

/** Typical durations on an idle two-core machine, in seconds. */
public final class Estimates {
  /** The fixed part of the time to start a cluster. Each server adds {@link #SERVER_S}. */
  private static final double CLUSTER_S = 0.5;

  public static final double SERVER_S = 0.5;

  /** The time to read all records back and close the cluster. */
  public static final double READ_BACK_S = 1;

  /** The time that each record and each byte add to the read-back of a long load. */
  private static final double READ_RECORD_S = 1e-6;

  private static final double READ_BYTE_S = 4e-9;

  /** The time to run the checks and read the counters before and after one slice of a load. */
  public static final double SLICE_S = 0.05;

  /**
   * The same in a shared JVM, which has more threads to read, and some of whose slices are
   * repeated.
   */
  public static final double SHARED_SLICE_S = 0.13;

  /** The extra observation time for a fault that takes a while to be detected. */
  public static final double UNNOTICED_S = 0.6;

  /**
   * The time to catch up after a network partition or pause. A killed node takes longer, because it
   * must first start a JVM.
   */
  public static final double HEAL_S = 0.3;

  public static final double RESTART_S = 1.6;

  /** The time to warm up one JVM (a node or the client) until it is steady. */
  public record WarmUpPace(double typicalS, double fastS, double slowS) {
    private WarmUpPace plus(WarmUpPace other) {
      return new WarmUpPace(typicalS + other.typicalS, fastS + other.fastS, slowS + other.slowS);
    }

    /** Priming sends one append at a time, so each fsync delays it. */
    private WarmUpPace withFsync() {
      return new WarmUpPace(typicalS, fastS, FSYNC_SLOWDOWN * slowS);
    }
  }

  private static final double FSYNC_SLOWDOWN = 1.4;
  private static final WarmUpPace IN_SYNC_PACE = new WarmUpPace(7, 7, 16);
  private static final WarmUpPace MAJORITY_PACE = new WarmUpPace(45, 14, 45);
  private static final WarmUpPace EXTERNAL_PACE = new WarmUpPace(40, 14, 40);

  private static final double SERVER_JVM_S = 10;
  private static final double PARTITIONS_SLOWDOWN = 1.5;
  private static final double ONE_JVM_S = 30;
  private static final double MAJORITY_ONE_JVM_S = 60;

  /**
   * The start time per server for a backend like Kafka, whose servers first format their
   * directories and then register.
   */
  private static final double BROKER_S = 3.5;

  private static final double BROKER_RESTART_S = 5;

  /**
   * The start time per server for a backend like MySQL, whose servers start slowly and join their
   * group one at a time.
   */
  private static final double MEMBER_S = 6;

  /** The time to warm up for one more load spec until it is steady. */
  private static final double FURTHER_LOAD_S = 30;

  /** The failure detection time that was in effect when the trial durations were measured. */
  private static final double USUAL_DETECTION_S = 0.6;

  private Estimates() {}

  /**
   * The time to start a cluster, including {@code coordinators} ZooKeeper servers or controllers if
   * the backend uses them.
   */
  public static double start(Cell cell, int coordinators) {
    boolean hasService = cell.declaration().zooKeeper() || cell.has(Cell.Trait.CONTROLLERS);
    return CLUSTER_S + server(cell) * (cell.replicas() + (hasService ? coordinators : 0));
  }

  /** The time that each server adds to the start of a cluster. */
  public static double server(Cell cell) {
    if (cell.has(Cell.Trait.NO_FIXED_MEMBERSHIP)) {
      return MEMBER_S;
    }
    return cell.has(Cell.Trait.CONTROLLERS) ? BROKER_S : SERVER_S;
  }

  /** The time to restart a node and let it catch up. */
  public static double restart(Cell cell) {
    if (cell.has(Cell.Trait.NO_FIXED_MEMBERSHIP)) {
      return MEMBER_S;
    }
    return cell.has(Cell.Trait.CONTROLLERS) ? BROKER_RESTART_S : RESTART_S;
  }

  /** The part of the cell's failure detection time that the other estimates do not include. */
  public static double extraDetection(Cell cell) {
    double included = cell.has(Cell.Trait.FIXED_DETECTION) ? 0 : USUAL_DETECTION_S;
    return Math.max(0, seconds(CellSettings.failureDetection(cell)) - included);
  }

  /** The time to warm up a fresh cluster. */
  public static double warmUp(LoadSpec loadSpec, Cell cell) {
    int jvms = 1 + (cell.has(Cell.Trait.NATIVE) ? 0 : cell.replicas());
    return within(loadSpec.warmUpLimits(), pace(cell).typicalS() * jvms);
  }

  /** The time to warm up one JVM of each cell. There must be at least one cell. */
  public static WarmUpPace pace(List<Cell> cells) {
    return cells.stream()
        .map(cell -> cell.flush() == Flush.NONE ? pace(cell) : pace(cell).withFsync())
        .reduce(WarmUpPace::plus)
        .orElseThrow();
  }

  private static WarmUpPace pace(Cell cell) {
    if (cell.has(Cell.Trait.EXTERNAL)) {
      return EXTERNAL_PACE;
    }
    return Replication.of(cell) == Replication.MAJORITY ? MAJORITY_PACE : IN_SYNC_PACE;
  }

  /** The part of {@link #warmUp} that lower JIT thresholds shorten. */
  public static double scalableWarmUp(LoadSpec loadSpec, Cell cell) {
    return cell.topology() == Topology.EMBEDDED || cell.has(Cell.Trait.NATIVE)
        ? 0
        : warmUp(loadSpec, cell) - seconds(loadSpec.warmUpLimits().min());
  }

  /**
   * The time to warm up a fresh cluster whose nodes all run in the client's JVM, which compiles
   * their code only once.
   */
  public static double warmUpInOneJvm(LoadSpec loadSpec, Cell cell) {
    return within(
        loadSpec.warmUpLimits(),
        Replication.of(cell) == Replication.MAJORITY ? MAJORITY_ONE_JVM_S : ONE_JVM_S);
  }

  /**
   * The time to warm up the client and one server JVM, however many nodes share it. Each design of
   * several partitions has a cluster of its own, whose idle work slows the compilers down.
   */
  public static double warmUpInServerJvm(LoadSpec loadSpec, Cell cell) {
    double seconds = SERVER_JVM_S + 2 * pace(cell).typicalS();
    boolean isSpread = Layouts.of(loadSpec).partitions() > 1;
    return within(loadSpec.warmUpLimits(), (isSpread ? PARTITIONS_SLOWDOWN : 1) * seconds);
  }

  /** The time to warm up an already warm cluster for another load. */
  public static double furtherWarmUp(LoadSpec loadSpec) {
    return within(loadSpec.warmUpLimits().forFurtherLoad(), FURTHER_LOAD_S);
  }

  /** The time to read back every record of a long load, if retention deletes none. */
  public static double readBack(LoadSpec loadSpec, Cell cell) {
    return Loads.appends(loadSpec) * (READ_RECORD_S + cell.recordBytes() * READ_BYTE_S);
  }

  /** Converts a duration to seconds. */
  public static double seconds(Duration duration) {
    return duration.toMillis() / 1_000.0;
  }

  private static double within(WarmUpLimits limits, double likely) {
    return Math.max(seconds(limits.min()), Math.min(likely, seconds(limits.max())));
  }
}
