package io.rvi.bench.export;

import io.rvi.bench.bundle.IntervalTimes;
import io.rvi.bench.bundle.IntervalTimes.Interval;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.OperationLines;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.plan.Workload.Layout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Exports one repetition's latency results in the format of the OpenMessaging Benchmark (OMB), for
 * the tools that read it.
 *
 * <p>As in OMB, {@code publishLatency*} is the time from the actual send in milliseconds, {@code
 * publishDelayLatency*} is the delay from the intended to the actual send in microseconds, and
 * lists have one entry per {@value #INTERVAL_S} s. Without consumers, the consumer fields are 0,
 * because OMB's chart script fails on empty lists. The warm-up is left out. Records that were not
 * committed appear only in {@code publishErrorRate}. The bundle's own percentiles include those
 * records, but OMB's percentiles cannot.
 */
public final class OmbExport {
  /** The length of a sampling interval in seconds, which is the same as in OMB. */
  static final int INTERVAL_S = 10;

  private static final long INTERVAL_NS = INTERVAL_S * 1_000_000_000L;

  private OmbExport() {}

  /**
   * Describes the load that is exported.
   *
   * @param driver the backend
   * @param recordBytes payload bytes of a record
   * @param warmUpNs operations scheduled before this time are left out
   * @param measuredNs the length of the phase after the warm-up
   * @param group the number of appends in each operation
   */
  public record Subject(
      String workload,
      String driver,
      int recordBytes,
      Layout layout,
      long warmUpNs,
      long measuredNs,
      int group) {
    /** The length of a sample in seconds. The last one may be short. */
    double seconds(long sample) {
      return Math.min(INTERVAL_NS, Math.max(1, measuredNs - sample * INTERVAL_NS)) / 1e9;
    }
  }

  /** The records per second of one sample, and its backlog in records. */
  private record Rates(double published, double errors, double consumed, long backlog) {}

  /** Counts and times of one interval. */
  private static final class Sample {
    private final LongStream.Builder publishUs = LongStream.builder();
    private final LongStream.Builder delayUs = LongStream.builder();
    private final LongStream.Builder endToEndUs = LongStream.builder();
    private long published;
    private long received;
    private long errors;
    private long backlog;

    void add(OperationLines.Line line) {
      delayUs.add(Math.max(0, (line.sentNs() - line.intendedNs()) / 1_000));
      if (line.isCommitted()) {
        published++;
        publishUs.add(Math.max(0, (line.endedNs() - line.sentNs()) / 1_000));
      } else {
        errors++;
      }
    }
  }

  /**
   * Returns the export as JSON text.
   *
   * @param file gzipped CSV of operations
   * @param receipts the same operations, timed until a consumer received each record; ignored if
   *     there are no consumers
   * @throws IOException if a file cannot be read or a line is malformed
   */
  public static String json(Path file, Path receipts, Subject subject, boolean isStrict)
      throws IOException {

    NavigableMap<Long, Sample> samples = new TreeMap<>();
    OperationLines.read(
        file,
        line -> {
          if (line.intendedNs() >= subject.warmUpNs()) {
            samples
                .computeIfAbsent(
                    (line.intendedNs() - subject.warmUpNs()) / INTERVAL_NS, key -> new Sample())
                .add(line);
          }
        });
    if (subject.layout().consumers() > 0) {
      OperationLines.read(receipts, line -> addReceipt(line, samples, subject));
    }
    List<Rates> rates = new ArrayList<>();
    samples.forEach(
        (number, sample) -> {
          double seconds = subject.seconds(number);
          rates.add(
              new Rates(
                  subject.group() * sample.published / seconds,
                  subject.group() * sample.errors / seconds,
                  sample.received / seconds,
                  sample.backlog));
        });
    return text(
        subject,
        rates,
        OmbLatency.ofTimes(samples.values().stream().map(one -> one.publishUs)),
        OmbLatency.ofTimes(samples.values().stream().map(one -> one.delayUs)),
        OmbLatency.ofTimes(samples.values().stream().map(one -> one.endToEndUs)),
        isStrict);
  }

  /**
   * Returns the export of a long load as JSON text. Its log cannot be divided more finely, so a
   * sample is the whole number of intervals that comes closest to {@value #INTERVAL_S} s. The log
   * does not pair a receipt with its send, so end-to-end latency counts from the intended send, and
   * the backlog has only the records that were never received.
   *
   * @throws IOException if the interval log cannot be read
   */
  public static String jsonOfIntervals(Path log, Subject subject, boolean isStrict)
      throws IOException {
    IntervalTimes appends = IntervalTimes.appends(log);
    double intervalMs = (double) appends.whole().lengthMs() / appends.parts(1).size();
    int size = (int) Math.max(1, Math.round(INTERVAL_S * 1e3 / Math.max(1, intervalMs)));
    List<Interval> written = appends.parts(size).stream().map(IntervalTimes::whole).toList();
    List<Interval> read =
        IntervalTimes.receipts(log).parts(size).stream().map(IntervalTimes::whole).toList();
    List<Rates> rates = new ArrayList<>();
    long backlog = 0;
    for (int i = 0; i < written.size(); i++) {
      Interval sample = written.get(i);
      double seconds = Math.max(1, sample.lengthMs()) / 1e3;
      backlog += read.get(i).failed().getOrDefault(Outcome.TIMED_OUT, 0L);
      rates.add(
          new Rates(
              sample.response().getTotalCount() / seconds,
              sample.failed().values().stream().mapToLong(Long::longValue).sum() / seconds,
              read.get(i).response().getTotalCount() / seconds,
              backlog));
    }
    return text(
        subject,
        rates,
        OmbLatency.ofHistograms(written.stream().map(Interval::service).toList()),
        OmbLatency.ofHistograms(written.stream().map(Interval::lateness).toList()),
        OmbLatency.ofHistograms(read.stream().map(Interval::response).toList()),
        isStrict);
  }

  private static String text(
      Subject subject,
      List<Rates> rates,
      OmbLatency publish,
      OmbLatency delay,
      OmbLatency endToEnd,
      boolean isStrict) {
    ObjectNode root = Json.object();
    root.put("workload", subject.workload());
    root.put("driver", subject.driver());
    root.put("messageSize", subject.recordBytes());
    root.put("topics", 1);
    root.put("partitions", subject.layout().partitions());
    root.put("producersPerTopic", subject.layout().producers());
    root.put("consumersPerTopic", subject.layout().consumers());
    addRates(root, rates);
    publish.addTo(root, "publishLatency", true);
    delay.addTo(root, "publishDelayLatency", false);
    endToEnd.addTo(root, "endToEndLatency", true);
    if (isStrict) {
      root.remove(root.propertyNames().stream().filter(name -> name.endsWith("99999pct")).toList());
    }
    return Json.text(root);
  }

  /**
   * Adds a record's end-to-end latency to its sample. The record also counts towards the backlog of
   * every sample that ends between its send and its receipt.
   */
  private static void addReceipt(
      OperationLines.Line line, NavigableMap<Long, Sample> samples, Subject subject) {
    long own = Math.floorDiv(line.intendedNs() - subject.warmUpNs(), INTERVAL_NS);
    Sample sample = samples.get(own);
    if (sample != null && line.isCommitted()) {
      long us = Math.max(0, (line.endedNs() - line.sentNs()) / 1_000);
      sample.received++;
      sample.endToEndUs.add(us);
      long receipt = Math.max(own, (line.endedNs() - subject.warmUpNs()) / INTERVAL_NS);
      samples.subMap(own, receipt).values().forEach(waiting -> waiting.backlog++);
    } else if (sample != null && line.outcome().equals("timed_out")) {
      samples.tailMap(own).values().forEach(waiting -> waiting.backlog++);
    }
  }

  private static void addRates(ObjectNode root, List<Rates> samples) {
    ArrayNode rates = root.putArray("publishRate");
    ArrayNode errors = root.putArray("publishErrorRate");
    ArrayNode consumed = root.putArray("consumeRate");
    ArrayNode backlog = root.putArray("backlog");
    for (Rates sample : samples) {
      rates.add(sample.published());
      errors.add(sample.errors());
      consumed.add(sample.consumed());
      backlog.add(sample.backlog());
    }
  }
}
