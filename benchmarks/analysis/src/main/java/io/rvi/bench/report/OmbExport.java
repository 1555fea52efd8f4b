package io.rvi.bench.report;

import io.rvi.bench.analysis.internal.raw.OperationLines;
import io.rvi.bench.experiment.Workload.Layout;
import io.rvi.bench.result.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The latency part of one repetition under the field names of the OpenMessaging Benchmark's result
 * files, for the tools that read them.
 *
 * <p>As there: {@code publishLatency*} is the time from the actual send, in milliseconds; {@code
 * publishDelayLatency*} how much later than intended a record was sent, in microseconds; lists have
 * one entry for each {@value #INTERVAL_S} s. Without consumers their fields are 0, because the
 * chart script fails on empty lists. Warm-up is left out. Records that were not committed are in
 * {@code publishErrorRate} and in no latency: the headline figures of a bundle count them, this
 * format cannot.
 */
final class OmbExport {
  /** Of a sample, as in the original. */
  static final int INTERVAL_S = 10;

  private static final long INTERVAL_NS = INTERVAL_S * 1_000_000_000L;
  private static final double US_PER_MS = 1_000;

  private OmbExport() {}

  /**
   * What a file is about.
   *
   * @param driver the backend
   * @param recordBytes payload bytes of a record
   * @param warmUpNs what was meant to start before this is left out
   * @param measuredNs how long the part after it is
   * @param group the appends in each operation
   */
  record Subject(
      String workload,
      String driver,
      int recordBytes,
      Layout layout,
      long warmUpNs,
      long measuredNs,
      int group) {
    /** Seconds of a sample: the last one may be short. */
    double seconds(long sample) {
      return Math.min(INTERVAL_NS, Math.max(1, measuredNs - sample * INTERVAL_NS)) / 1e9;
    }
  }

  /** Counts and times of one interval, or of all. */
  private static final class Sample {
    private final Histogram publishUs = new Histogram(5);
    private final Histogram delayUs = new Histogram(5);
    private final Histogram endToEndUs = new Histogram(5);
    private long errors;
    private long backlog;

    void add(OperationLines.Line line) {
      delayUs.recordValue(Math.max(0, (line.sentNs() - line.intendedNs()) / 1_000));
      if (line.isCommitted()) {
        publishUs.recordValue(Math.max(0, (line.endedNs() - line.sentNs()) / 1_000));
      } else {
        errors++;
      }
    }
  }

  /**
   * The JSON text.
   *
   * @param file gzipped CSV of operations
   * @param receipts the same operations timed to their receipt; read only if there are consumers
   * @throws IOException when it cannot be read or a line is of another form
   */
  static String json(Path file, Path receipts, Subject subject, boolean isStrict)
      throws IOException {
    Sample all = new Sample();
    NavigableMap<Long, Sample> samples = new TreeMap<>();
    OperationLines.read(
        file,
        line -> {
          if (line.intendedNs() >= subject.warmUpNs()) {
            all.add(line);
            samples
                .computeIfAbsent(
                    (line.intendedNs() - subject.warmUpNs()) / INTERVAL_NS, key -> new Sample())
                .add(line);
          }
        });
    if (subject.layout().consumers() > 0) {
      OperationLines.read(receipts, line -> addReceipt(line, all, samples, subject));
    }
    ObjectNode root = Json.object();
    root.put("workload", subject.workload());
    root.put("driver", subject.driver());
    root.put("messageSize", subject.recordBytes());
    root.put("topics", 1);
    root.put("partitions", subject.layout().partitions());
    root.put("producersPerTopic", subject.layout().producers());
    root.put("consumersPerTopic", subject.layout().consumers());
    addRates(root, samples, subject);
    Stream<Histogram> publish = samples.values().stream().map(sample -> sample.publishUs);
    Stream<Histogram> delay = samples.values().stream().map(sample -> sample.delayUs);
    addLatency(root, "publishLatency", publish, all.publishUs, true);
    addLatency(root, "publishDelayLatency", delay, all.delayUs, false);
    Stream<Histogram> received = samples.values().stream().map(sample -> sample.endToEndUs);
    addLatency(root, "endToEndLatency", received, all.endToEndUs, true);
    if (isStrict) {
      root.remove(root.propertyNames().stream().filter(name -> name.endsWith("99999pct")).toList());
    }
    return Json.text(root);
  }

  /** A record is in the backlog of every sample that ends before its receipt. */
  private static void addReceipt(
      OperationLines.Line line, Sample all, NavigableMap<Long, Sample> samples, Subject subject) {
    long own = Math.floorDiv(line.intendedNs() - subject.warmUpNs(), INTERVAL_NS);
    Sample sample = samples.get(own);
    if (sample != null && line.isCommitted()) {
      long us = Math.max(0, (line.endedNs() - line.sentNs()) / 1_000);
      all.endToEndUs.recordValue(us);
      sample.endToEndUs.recordValue(us);
      long receipt = Math.max(own, (line.endedNs() - subject.warmUpNs()) / INTERVAL_NS);
      samples.subMap(own, receipt).values().forEach(waiting -> waiting.backlog++);
    } else if (sample != null && line.outcome().equals("timed_out")) {
      samples.tailMap(own).values().forEach(waiting -> waiting.backlog++);
    }
  }

  private static void addRates(ObjectNode root, Map<Long, Sample> samples, Subject subject) {
    ArrayNode rates = root.putArray("publishRate");
    ArrayNode errors = root.putArray("publishErrorRate");
    ArrayNode consumed = root.putArray("consumeRate");
    ArrayNode backlog = root.putArray("backlog");
    samples.forEach(
        (number, sample) -> {
          rates.add(subject.group() * sample.publishUs.getTotalCount() / subject.seconds(number));
          errors.add(subject.group() * sample.errors / subject.seconds(number));
          consumed.add(sample.endToEndUs.getTotalCount() / subject.seconds(number));
          backlog.add(sample.backlog);
        });
  }

  /** Adds one kind of latency: a list with an entry per sample, and an aggregate over all. */
  private static void addLatency(
      ObjectNode root, String name, Stream<Histogram> samples, Histogram all, boolean isMs) {
    samples.forEach(
        sample ->
            statistics(sample, isMs)
                .properties()
                .forEach(one -> root.withArrayProperty(name + one.getKey()).add(one.getValue())));
    String aggregated = "aggregated" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
    for (Map.Entry<String, JsonNode> one : statistics(all, isMs).properties()) {
      root.withArrayProperty(name + one.getKey()); // Present even without samples.
      root.set(aggregated + one.getKey(), one.getValue());
    }
    ObjectNode quantiles = root.putObject(aggregated + "Quantiles");
    for (HistogramIterationValue value : all.percentiles(100)) {
      String level = Double.toString(value.getPercentileLevelIteratedTo());
      put(quantiles, level, value.getValueIteratedTo(), isMs);
    }
  }

  private static ObjectNode statistics(Histogram us, boolean isMs) {
    ObjectNode node = Json.object().put("Avg", us.getMean() / (isMs ? US_PER_MS : 1));
    for (String percentile : List.of("50", "75", "95", "99", "99.9", "99.99", "99.999")) {
      // An empty histogram would search all of its buckets.
      long value =
          us.getTotalCount() == 0 ? 0 : us.getValueAtPercentile(Double.parseDouble(percentile));
      put(node, percentile.replace(".", "") + "pct", value, isMs);
    }
    put(node, "Max", us.getMaxValue(), isMs);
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
