package io.rvi.bench.finding;

import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.WarmUpCurve;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Builds {@code LoadFinding}s for tests, with chosen defects such as a late sender. */
public final class SampleLoads {
  private static final long MEDIAN_NS = 1_000_000;

  private SampleLoads() {}

  /**
   * Returns a steady load with a p50 of 1 ms and a p99 of 10 ms. The arguments say how much of each
   * percentile is due to the sender being late.
   */
  public static LoadFinding late(long p50Ns, long p99Ns) {
    return load(p50Ns, p99Ns, false, null);
  }

  /**
   * A load without sender lateness. The arguments say whether its latency and throughput warm-ups
   * became steady.
   */
  public static LoadFinding warmed(boolean latency, boolean throughput) {
    return with(
        late(0, 0), Map.of("warmUp", curve(latency), "throughputWarmUp", curve(throughput)));
  }

  static LoadFinding load(
      long p50LateNs, long p99LateNs, boolean drifted, @Nullable LoadConditions conditions) {
    Percentile p50 = new Percentile(0.5, MEDIAN_NS, false, true, 3_000, MEDIAN_NS - p50LateNs);
    Percentile p99 =
        new Percentile(0.99, 10 * MEDIAN_NS, false, true, 3_000, 10 * MEDIAN_NS - p99LateNs);
    Percentile p999 = new Percentile(0.999, 20 * MEDIAN_NS, false, false, 3_000, 10 * MEDIAN_NS);
    OutcomeCounts counts = new OutcomeCounts(Map.of(Outcome.COMMITTED, 3_000L));
    return LoadFinding.builder(p50, p99, p999)
        .targetPerSecond(500)
        .achievedPerSecond(500)
        .serviceP50Ns(MEDIAN_NS)
        .latenessP99Ns(p99LateNs)
        .counts(counts)
        .senderLate(p50.senderLate() || p99.senderLate())
        .unsteady(drifted)
        .throughputPerSecond(12_345)
        .throughputCounts(counts)
        .conditions(conditions)
        .warmUp(curve(true))
        .throughputWarmUp(curve(true))
        .build();
  }

  private static WarmUpCurve curve(boolean steady) {
    return new WarmUpCurve(
        List.of(new WarmUpCurve.Window("open loop", 40_000, 20_000, MEDIAN_NS, 0)), steady);
  }

  /** Builds a finding from the result of an open loop, without a throughput load. */
  public static LoadFinding of(LoadResult load) {
    return LoadFinding.builder(load.percentile(0.5), load.percentile(0.99), load.percentile(0.999))
        .targetPerSecond(load.plan().arrivals().ratePerSecond())
        .achievedPerSecond(load.achievedPerSecond())
        .serviceP50Ns(load.service(Outcome.COMMITTED).getValueAtPercentile(50))
        .latenessP99Ns(load.latenessNs(0.99))
        .counts(load.counts())
        .saturated(load.saturated())
        .senderLate(load.senderLate())
        .unsteady(!load.steady())
        .build();
  }

  /** Returns a copy of a finding in which the named record components are replaced. */
  public static LoadFinding with(LoadFinding load, Map<String, ?> changes) {
    ObjectNode tree = JsonMapper.shared().valueToTree(load);
    tree.setAll(JsonMapper.shared().<ObjectNode>valueToTree(changes));
    return JsonMapper.shared().treeToValue(tree, LoadFinding.class);
  }
}
