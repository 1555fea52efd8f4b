package io.rvi.bench.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleIndex;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.history.AppendOutcome;
import io.rvi.bench.history.HistoryEvent;
import io.rvi.bench.history.HistoryWriter;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.stats.SampleSize;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates a complete bundle from a seed, with data for every chart and, given enough forks, for
 * intervals. Nothing in the bundle was measured, but its derived data is consistent with its raw
 * files.
 */
public final class SampleRun {
  private static final int WARM_UP_S = 1;
  private static final int MEASURED_S = 4;
  private static final int RATE = 500;
  static final long OUTAGE_MS = 600;
  private static final int OFFERED_S = 3;
  private static final int CLIMBS_MAX = 2;

  private static final String CELL_LOAD = "latency";

  /** The capacity of each backend in the rate sweep, in appends per second. */
  private static final int BORNE = 3_000;

  private static final List<Option> OPTIONS =
      List.of(
          new Option("isr", 2, 1),
          new Option("isr", 3, 1),
          new Option("isr", 3, 2),
          new Option("isr", 5, 1),
          new Option("raft", 2, 1),
          new Option("raft", 3, 1),
          new Option("raft", 5, 1));

  /** A cell of the plan. */
  private record Option(String backend, int replicas, int minInSync) {
    boolean isInSync() {
      return backend.equals("isr");
    }

    int tolerated() {
      return isInSync() ? replicas - minInSync : (replicas - 1) / 2;
    }

    String cell() {
      return backend + "-n" + replicas + (minInSync > 1 ? "-m" + minInSync : "") + "-none-1024";
    }
  }

  private final Path parent;
  private final int repetitions;
  private final String prefix;
  private final double slowdown;
  private final Random random = new Random(20261129L);
  private int rules = 1;

  private SampleRun(Path parent, int repetitions, String prefix, double slowdown) {
    this.parent = parent;
    this.repetitions = repetitions;
    this.prefix = prefix;
    this.slowdown = slowdown;
  }

  /**
   * Writes a bundle and the index of its directory.
   *
   * @param parent the directory of bundles
   * @param repetitions forks of each cell
   */
  public static Bundle write(Path parent, int repetitions) throws IOException {
    return new SampleRun(parent, repetitions, "", 1).write();
  }

  /**
   * Writes a bundle in which each text that comes from the configuration starts with {@code
   * prefix}.
   */
  static Bundle write(Path parent, int repetitions, String prefix) throws IOException {
    return new SampleRun(parent, repetitions, prefix, 1).write();
  }

  /** Writes a bundle in which each response time is multiplied by {@code slowdown}. */
  static Bundle write(Path parent, int repetitions, double slowdown) throws IOException {
    return new SampleRun(parent, repetitions, "", slowdown).write();
  }

  /**
   * Writes a bundle whose warm-ups did not reach a steady state. It uses the current version of the
   * rules for deriving results, whereas the other sample bundles use version 1.
   */
  public static Bundle writeCold(Path parent) throws IOException {
    SampleRun run = new SampleRun(parent, 1, "", 1);
    run.rules = Plan.RULES;
    return run.write();
  }

  private Bundle write() throws IOException {
    Plan stored = RunFiles.plan(Json.text(planTree()));
    Plan plan = Plans.withRules(stored.withPredictions(Analyses.predictions(stored)), rules);
    BundleWriter writer =
        BundleWriter.create(
            parent, Instant.parse("2026-01-02T03:04:05Z"), RunFiles.write(plan).getBytes(UTF_8));
    writer.add(BundleDirectory.CONFIG, "resolved.json", config());
    writer.add(
        BundleDirectory.CONFIG,
        "parity.json",
        "{\"linger\":{\"isr\":\"" + prefix + "0ms\",\"raft\":\"0ms\",\"equal\":true}}\n");
    writer.add(
        BundleDirectory.ENV,
        "environment.json",
        "{\"machine\":{\"processors\":2},\"system\":{\"name\":\""
            + prefix
            + "made up\"},"
            + "\"jvm\":{},\"disk\":{\"fileSystem\":\"none\"},\"source\":{},\"libraries\":{}}\n");
    String found = Json.text(findings(writer));
    writer.add(BundleDirectory.RAW, "findings.json", found);
    writer.seal();
    Findings findings = RunFiles.read(found, Findings.class);
    Derived derived = new RunReport(new RunData(plan, findings, writer.directory())).derive();
    derived.write(writer);
    List<String> reasons = List.of(prefix + "made up for a test");
    writer.close(Validity.DEGRADED, reasons);

    // The bundle stores no meanings, like the oldest ones, so only a reader can render its report.
    Bundle bare = Bundle.open(writer.directory());
    Map<String, String> report = ReportFiles.of(bare);
    BundleWriter again = BundleWriter.reopen(bare);
    derived.write(again);
    for (Map.Entry<String, String> entry : report.entrySet()) {
      again.add(BundleDirectory.REPORT, entry.getKey(), entry.getValue());
    }
    again.close(Validity.DEGRADED, reasons);
    new BundleIndex(parent).update();
    return Bundle.open(writer.directory());
  }

  private String config() {
    ObjectNode root = Json.object();
    Map.of("ratePerSecond", "500", "recordBytes", "1KiB", "failureDetection", "600ms")
        .forEach(
            (key, value) ->
                root.putObject(key)
                    .put("value", value)
                    .put("origin", "default")
                    .put("meaning", ""));
    root.putObject("work").put("value", prefix + "w").put("origin", "command line");
    return Json.text(root);
  }

  private ObjectNode planTree() {
    ObjectNode root = Json.object().put("name", "sample").put("seed", 7);
    root.put("repetitions", repetitions);
    root.putObject("shape")
        .put("ratePerSecond", (double) RATE)
        .put("warmUp", "PT" + WARM_UP_S + "S")
        .put("measured", "PT" + MEASURED_S + "S")
        .put("saturation", "PT4S")
        .put("resumeMax", "PT10S");
    ArrayNode cells = root.putArray("cells");
    for (Option option : OPTIONS) {
      ObjectNode cell = cell(cells.addObject(), option.backend(), option.replicas());
      cell.put("crashes", true);
      if (option.minInSync() > 1) {
        cell.putObject("settings").put("min.insync.replicas", "" + option.minInSync());
      }
    }
    SampleTrials.plan(root);
    ObjectNode rate = root.putObject("rate");
    ArrayNode offered = rate.putArray("cells");
    List.of("isr", "raft")
        .forEach(backend -> cell(offered.addObject(), backend, 3).put("crashes", false));
    rate.putArray("ladder").add(500).add(2_000).add(4_000).add(8_000);
    rate.put("length", "PT" + OFFERED_S + "S").put("warmUp", "PT1S").put("latencyMax", "PT0.05S");
    rate.put("steps", 1).put("clusters", Math.min(repetitions, CLIMBS_MAX));
    return root;
  }

  static ObjectNode cell(ObjectNode cell, String backend, int replicas) {
    cell.put("backend", backend).put("replicas", replicas);
    cell.put("flush", "NONE").put("recordBytes", 1_024).put("topology", "PROCESSES");
    cell.putObject("settings");
    return cell;
  }

  private ObjectNode findings(BundleWriter writer) throws IOException {
    SampleTrials trials = new SampleTrials(prefix, random);
    ObjectNode root = Json.object();
    ArrayNode cells = root.putArray("cells");
    for (Option option : OPTIONS) {
      for (int fork = 0; fork < repetitions; fork++) {
        ObjectNode node = cells.addObject().put("cell", option.cell()).put("fork", fork);
        String directory = String.format(Locale.ROOT, "%s/f%02d/", option.cell(), fork);
        double medianMs = option.replicas() * (option.isInSync() ? 0.1 : 0.3);
        node.set("load", load(writer, directory, new Load(CELL_LOAD, RATE, MEASURED_S, medianMs)));
        node.set("crash", crash(writer, directory, option.replicas(), option.tolerated()));
        node.putNull("failure");
      }
    }
    ArrayNode baselines = root.putArray("floors");
    for (int replicas : new int[] {2, 3, 5}) {
      for (int acks : List.of(replicas - 1, replicas / 2)) {
        ObjectNode baseline = baselines.addObject();
        baseline.put("floor", "floor-n" + replicas + "-a" + acks + "-none-1024").put("fork", 0);
        baseline.put("closedP50Ns", 50_000).put("closedP99Ns", 90_000);
        baseline.put("pacedP50Ns", 40_000 + 10_000L * acks).put("operations", 1_000);
        baseline.putNull("failure");
      }
    }
    root.set("outages", trials.outages());
    root.set("durability", trials.durability(writer));
    root.set("slow", trials.slow());
    root.set("rate", climbs(writer));
    root.put("complete", true);
    return root;
  }

  /**
   * Returns rate searches that go up to the first rate that the backend cannot keep up with, and
   * then take one bisection step.
   */
  private ArrayNode climbs(BundleWriter writer) throws IOException {
    ArrayNode climbs = Json.object().putArray("rate");
    for (String backend : List.of("isr", "raft")) {
      for (int fork = 0; fork < Math.min(repetitions, CLIMBS_MAX); fork++) {
        String cell = backend + "-n3-none-1024";
        ObjectNode climb = climbs.addObject().put("cell", cell).put("fork", fork);
        ArrayNode offeredRates = climb.putArray("rungs");
        for (int rate : new int[] {500, 2_000, 4_000, 2_828}) {
          Load load =
              new Load(
                  "rung-" + rate, rate, OFFERED_S - WARM_UP_S, backend.equals("isr") ? 0.3 : 0.9);
          String directory = String.format(Locale.ROOT, "rate-%s/f%02d/", cell, fork);
          offeredRates
              .addObject()
              .put("rate", rate)
              .put("step", rate == 2_828)
              .set("load", load(writer, directory, load));
        }
        climb.putNull("failure");
      }
    }
    return climbs;
  }

  /**
   * An open-loop load that starts after {@link #WARM_UP_S} seconds of warm-up. {@code name} is used
   * in the names of its files.
   */
  private record Load(String name, int rate, int measuredS, double medianMs) {
    boolean isOfCell() {
      return name.equals(CELL_LOAD);
    }

    /**
     * Whether there are enough samples for a quantile. A cell's latency load, unlike a load of the
     * rate sweep, is treated as having more samples than it does, so that the report has tail
     * percentiles to show.
     */
    boolean carries(double quantile, long samples) {
      return isOfCell() ? quantile < 0.999 : SampleSize.carries(quantile, samples);
    }
  }

  private ObjectNode load(BundleWriter writer, String directory, Load load) throws IOException {
    List<String> lines = new ArrayList<>();
    Histogram response = new Histogram(3);
    for (int i = 0; i < (WARM_UP_S + load.measuredS()) * load.rate(); i++) {
      long intended = i * 1_000_000_000L / load.rate();
      long sent = intended + 2_000 + random.nextInt(1_000);
      double responseNs = 50_000 + 1e6 * load.medianMs() * Math.exp(random.nextGaussian());
      long queuedNs = load.rate() > BORNE ? i * 1_000_000_000L / BORNE - intended : 0;
      long ended = intended + queuedNs + (long) (slowdown * responseNs);
      lines.add(intended + "," + sent + "," + ended + ",committed");
      response.recordValue(ended - intended);
    }
    Path file = writer.raw(directory + load.name() + ".csv.gz");
    gzip(file, lines);
    log(writer.raw(directory + load.name() + ".hlog"), response);
    long fromNs = WARM_UP_S * 1_000_000_000L;
    OperationTimes times =
        OperationTimes.read(file, fromNs, fromNs + load.measuredS() * 1_000_000_000L);
    double achieved = times.ackedWithin() / (double) load.measuredS();
    ObjectNode node = Json.object();
    node.put("targetPerSecond", (double) load.rate()).put("achievedPerSecond", achieved);
    for (Map.Entry<String, Double> entry :
        new TreeMap<>(Map.of("p50", 0.5, "p99", 0.99, "p999", 0.999)).entrySet()) {
      ObjectNode percentile = node.putObject(entry.getKey()).put("quantile", entry.getValue());
      percentile.put("valueNs", times.valueNs(entry.getValue())).put("atLeast", false);
      percentile.put("carried", load.carries(entry.getValue(), times.intended()));
      percentile.put("samples", times.intended());
      percentile.put("serviceNs", rules == 1 ? null : times.serviceNs(entry.getValue()));
    }
    if (rules > 1) {
      node.put("unsteady", !times.isSteady());
      node.putObject("warmUp").put("steady", false).putArray("windows");
    }
    node.put("serviceP50Ns", 1).put("latenessP99Ns", times.latenessNs(0.99));
    node.set("counts", counts(times.intended()));
    node.put("saturated", load.rate() > BORNE).put("senderLate", false);
    node.put("throughputPerSecond", 10_000 / load.medianMs());
    node.set("throughputCounts", counts(1_000));
    String prefix = load.isOfCell() ? "" : load.name() + ".";
    node.set("conditions", conditions(writer, directory + prefix));
    return node;
  }

  private static ObjectNode conditions(BundleWriter writer, String directory) throws IOException {
    ObjectNode node = Json.object().put("measuredNs", MEASURED_S * 1_000_000_000L);
    node.put("senderRealTime", true).put("senderCores", 0.02).put("harnessCores", 0.2);
    node.put("leaderMoves", 0);
    ArrayNode jvms = node.putArray("jvms");
    jvms.addObject()
        .put("process", "harness")
        .put("collectorNs", 2_000_000)
        .put("stoppedNs", 2_000_000)
        .put("longestNs", 0);
    Files.writeString(
        writer.raw(directory + "n1.gc.log"),
        "[3.100s][safepoint] Safepoint \"Cleanup\", Time since last: 9 ns, Total: 70000 ns\n");
    jvms.addObject()
        .put("process", "n1")
        .put("collectorNs", 0)
        .put("stoppedNs", 70_000)
        .put("longestNs", 70_000);
    ArrayNode processors = node.putArray("processors");
    processors
        .addObject()
        .put("process", "harness")
        .put("ranNs", 900_000_000)
        .put("waitedNs", 50_000_000);
    processors
        .addObject()
        .put("process", "n1")
        .put("ranNs", 700_000_000)
        .put("waitedNs", 70_000_000);
    return node;
  }

  private ObjectNode crash(BundleWriter writer, String directory, int replicas, int tolerated)
      throws IOException {
    List<String> lines = new ArrayList<>();
    ObjectNode node = Json.object();
    ArrayNode kills = node.putArray("kills");
    long atMs = 500;
    long acked = 0;
    for (int down = 1; down <= replicas; down++) {
      long outageMs = OUTAGE_MS + random.nextInt(200);
      for (long ms = atMs - 500; ms < atMs; ms += 5) {
        if (down <= tolerated + 1) {
          lines.add(
              ms * 1_000_000 + "," + ms * 1_000_000 + "," + (ms + 1) * 1_000_000 + ",committed");
          acked++;
        }
      }
      ObjectNode kill = kills.addObject();
      kill.putObject("node").put("value", down);
      kill.put("leader", down == 1).put("downAfter", down).put("atMs", atMs);
      if (down <= tolerated) {
        kill.put("resumed", true).put("outageNs", outageMs * 1_000_000);
      } else {
        kill.put("resumed", down == tolerated + 1 ? Boolean.FALSE : null);
        kill.putNull("outageNs");
      }
      atMs += outageMs + 600;
    }
    gzip(writer.raw(directory + "crash.csv.gz"), lines);
    history(writer.raw(directory + "crash.history"), acked);
    ObjectNode audit = node.putObject("audit").put("acked", acked).put("lost", 0);
    audit.put("unavailable", 0).put("duplicated", 0).put("unknownFound", 0);
    audit.putObject("violations");
    audit.putArray("lines");
    node.set("counts", counts(acked));
    node.put("restartedAfterMs", 900);
    return node;
  }

  /** Writes a history of sequential appends, each of which is read back at its offset. */
  static void history(Path file, long acked) throws IOException {
    HistoryEvent.Begun begun = new HistoryEvent.Begun("crash-0", List.of("node-1"));
    try (HistoryWriter history = new HistoryWriter(file, begun)) {
      List<HistoryEvent.Observed> records = new ArrayList<>();
      for (int i = 0; i < acked; i++) {
        long at = i * 1_000L;
        history.record(
            new HistoryEvent.Append(0, i, i, at, at, at + 1, AppendOutcome.COMMITTED, i));
        records.add(new HistoryEvent.Observed(i, 0, i, i));
      }
      long end = acked * 1_000L;
      history.record(
          new HistoryEvent.ScanBegun(0, HistoryEvent.ScanKind.LIVE, "reader", acked, end));
      history.record(new HistoryEvent.Scanned(0, records));
      history.record(new HistoryEvent.ScanEnded(0, ""));
    }
  }

  private static ObjectNode counts(long committed) {
    ObjectNode node = Json.object();
    node.putObject("byOutcome").put("COMMITTED", committed);
    return node;
  }

  private static void gzip(Path file, List<String> lines) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(
          ("intended_ns,sent_ns,ended_ns,outcome\n" + String.join("\n", lines) + "\n")
              .getBytes(UTF_8));
    }
  }

  private static void log(Path file, Histogram response) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      HistogramLogWriter writer = new HistogramLogWriter(out);
      writer.outputComment("[Values: nanoseconds; made up]");
      writer.outputLogFormatVersion();
      writer.outputStartTime(0);
      writer.outputLegend();
      response.setTag("write.response");
      response.setStartTimeStamp(0);
      response.setEndTimeStamp(1_000);
      writer.outputIntervalHistogram(response);
    }
  }
}
