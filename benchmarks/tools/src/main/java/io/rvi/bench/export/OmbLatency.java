package io.rvi.bench.export;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.load.LoadInterval;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields of the OpenMessaging Benchmark for one kind of latency.
 *
 * @param histogram the times of all samples
 * @param unitsPerUs how many of the histogram's units make a microsecond
 */
record OmbLatency(List<Times> samples, Times all, Histogram histogram, int unitsPerUs) {
  private static final double US_PER_MS = 1_000;
  private static final int NS_PER_US = 1_000;

  /** A distribution in microseconds, which gives 0 if it is empty. */
  record Times(double mean, DoubleToLongFunction atPercentile) {
    /**
     * Gives what a histogram with these buckets would give, without scanning its 262,144 or more
     * buckets for each value.
     */
    static Times of(long[] sortedUs, Histogram buckets) {
      return new Times(
          LongStream.of(sortedUs).map(buckets::medianEquivalentValue).average().orElse(0),
          percentile -> {
            int rank = (int) Math.ceil(Math.nextDown(percentile) * sortedUs.length / 100);
            return rank == 0 ? 0 : buckets.highestEquivalentValue(sortedUs[rank - 1]);
          });
    }

    static Times of(Histogram ns) {
      return new Times(
          ns.getMean() / NS_PER_US, level -> ns.getValueAtPercentile(level) / NS_PER_US);
    }
  }

  /** Takes each sample's single times in microseconds. */
  static OmbLatency ofTimes(Stream<LongStream.Builder> times) {
    List<long[]> samples = times.map(one -> one.build().sorted().toArray()).toList();
    long[] allUs = samples.stream().flatMapToLong(LongStream::of).sorted().toArray();
    Histogram all = new Histogram(5);
    LongStream.of(allUs).forEach(all::recordValue);
    return new OmbLatency(
        samples.stream().map(one -> Times.of(one, all)).toList(), Times.of(allUs, all), all, 1);
  }

  /** Takes each sample's histogram of nanoseconds. */
  static OmbLatency ofHistograms(List<Histogram> samples) {
    Histogram all = LoadInterval.histogram();
    samples.forEach(all::add);
    return new OmbLatency(samples.stream().map(Times::of).toList(), Times.of(all), all, NS_PER_US);
  }

  /** Adds lists with one entry per sample, and aggregates over all samples. */
  void addTo(ObjectNode root, String name, boolean isMs) {
    samples.forEach(
        sample ->
            statistics(sample, isMs)
                .properties()
                .forEach(one -> root.withArrayProperty(name + one.getKey()).add(one.getValue())));
    String aggregated = "aggregated" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
    for (Map.Entry<String, JsonNode> one : statistics(all, isMs).properties()) {
      root.withArrayProperty(name + one.getKey()); // Create the list even if there are no samples.
      root.set(aggregated + one.getKey(), one.getValue());
    }
    ObjectNode quantiles = root.putObject(aggregated + "Quantiles");
    for (HistogramIterationValue value : histogram.percentiles(100)) {
      String level = Double.toString(value.getPercentileLevelIteratedTo());
      put(quantiles, level, value.getValueIteratedTo() / unitsPerUs, isMs);
    }
  }

  private static ObjectNode statistics(Times times, boolean isMs) {
    ObjectNode node = Json.object().put("Avg", times.mean() / (isMs ? US_PER_MS : 1));
    for (String percentile : List.of("50", "75", "95", "99", "99.9", "99.99", "99.999")) {
      long us = times.atPercentile().applyAsLong(Double.parseDouble(percentile));
      put(node, percentile.replace(".", "") + "pct", us, isMs);
    }
    put(node, "Max", times.atPercentile().applyAsLong(100), isMs);
    return node;
  }

  private static void put(ObjectNode node, String name, long us, boolean isMs) {
    if (isMs) {
      node.put(name, us / US_PER_MS);
    } else {
      node.put(name, us);
    }
  }
}
