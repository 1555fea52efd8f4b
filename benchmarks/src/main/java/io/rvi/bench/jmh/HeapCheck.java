package io.rvi.bench.jmh;

import static io.rvi.bench.jmh.ExpectedTime.number;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Workload;
import io.rvi.bench.internal.engine.LogHeap;
import io.rvi.bench.internal.engine.PlannedLoad;
import io.rvi.bench.internal.engine.PlannedLoad.Phase;
import io.rvi.bench.internal.engine.PlannedLoad.Unpaced;
import io.rvi.bench.internal.experiments.jmh.Combination;
import io.rvi.bench.internal.figures.Groups;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** Warns of benchmarks whose logs would exhaust the heap of a node. */
final class HeapCheck {
  private HeapCheck() {}

  /**
   * Returns a warning if the log of any load would exhaust a heap. The warning describes the
   * largest such load. A fork is assumed to have the same heap size as this JVM.
   */
  static Optional<String> warning(JmhOptions options, Selection selection) {
    long ownBytes = Runtime.getRuntime().maxMemory();
    long nodeBytes = (long) JvmSpec.DEFAULT.heapMiB() << 20;
    return heaps(options, selection).stream()
        .filter(heap -> heap.bytes() > (heap.load().isEmbedded() ? ownBytes : nodeBytes))
        .max(Comparator.comparingDouble(LogHeap::bytes))
        .map(
            heap ->
                heap.warning(
                    heap.load().isEmbedded()
                        ? "give the forks that much with -jvmArgs"
                        : "use rvi run, which can raise nodeHeap"));
  }

  /** Returns the logs that the forks of all selected benchmarks append to. */
  static List<LogHeap> heaps(JmhOptions options, Selection selection) {
    List<LogHeap> heaps = new ArrayList<>();
    for (BenchmarkListEntry entry : selection.entries()) {
      for (Combination one : Combinations.of(options, entry)) {
        heaps(options, entry, one).forEach(heaps::add);
      }
    }
    return heaps;
  }

  /** Returns the log of each backend that one fork appends to. */
  static Stream<LogHeap> heaps(JmhOptions options, BenchmarkListEntry entry, Combination one) {
    return Groups.by(one.cells(), Cell::backend).stream()
        .flatMap(cells -> load(options, entry, one, cells).stream())
        .map(load -> heap(load, one));
  }

  /**
   * Returns the append load that a benchmark puts on the given cells, or empty if the benchmark
   * only reads or injects faults.
   */
  private static Optional<PlannedLoad> load(
      JmhOptions options, BenchmarkListEntry entry, Combination one, List<Cell> cells) {
    boolean isEmbedded = cells.get(0).topology() == Topology.EMBEDDED;
    if (List.of(AppendLatency.class.getName(), AppendThroughput.class.getName())
        .contains(entry.getUserClassQName())) {
      WarmUpLimits limits =
          new WarmUpLimits(Duration.ZERO, Duration.ofSeconds(number(one, "warmUpMaxSeconds")));
      double warmUp = ExpectedTime.warmUp(cells.get(0), limits);
      Unpaced all = new Unpaced(warmUp, ExpectedTime.afterWarmUp(options, entry, cells.get(0)));
      return Optional.of(new PlannedLoad(cells, List.of(), all, isEmbedded, "-i, -r, -wi or -w"));
    }
    int seconds = number(one, "seconds");
    if (seconds == 0 || "read".equals(one.params().get("operation"))) {
      return Optional.empty();
    }
    int rate = number(one, "ratePerSecond");
    WarmUpLimits limits = JmhWarmUp.limits(number(one, "warmUpSeconds"));
    double warmUp = ExpectedTime.warmUp(cells.get(0), limits);
    Unpaced priming = Unpaced.ofWarmUp(limits, warmUp, cells.size());
    String keys = "seconds or warmUpSeconds";
    if (rate == 0) {
      return Optional.of(
          new PlannedLoad(cells, List.of(), priming.plus(seconds), isEmbedded, keys));
    }
    Shape shape =
        Shape.builder(rate).warmUp(limits.min()).measured(Duration.ofSeconds(seconds)).build();
    Phase paced = Phase.of(shape, warmUp / cells.size() + seconds);
    return Optional.of(
        new PlannedLoad(cells, List.of(paced), priming, isEmbedded, "ratePerSecond, " + keys));
  }

  private static LogHeap heap(PlannedLoad load, Combination one) {
    return new LogHeap(
        load,
        new Workload.Layout(
            Math.max(1, number(one, "partitions")), Math.max(1, number(one, "producers")), 0),
        Settings.resolve(Lab.backend(load.backend()).settings(), load.cells().get(0).settings()));
  }
}
