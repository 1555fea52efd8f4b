package io.rvi.bench.export;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.ExportedLoad;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.IntervalTimes;
import io.rvi.bench.bundle.OperationLines;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.experiment.latency.LatencyAnalysis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.report.StoredReport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Exports a bundle in the formats of other tools. */
public final class Export {
  /** An export format. */
  public enum Format {
    /**
     * The result JSON of the OpenMessaging Benchmark. Each load of each repetition gets one file.
     */
    OMB,
    /**
     * HdrHistogram's percentile distribution, in milliseconds. Each load of each repetition gets
     * one file.
     */
    HGRM,
    /** All figures in a single CSV file. */
    CSV,
    /**
     * {@link #OMB} without the {@code *99999pct} fields, which the OpenMessaging Benchmark's Java
     * reader rejects.
     */
    OMB_STRICT
  }

  private static final String OPERATIONS = ".csv.gz";

  /** The histogram holds nanoseconds, but tools that read the distribution expect milliseconds. */
  private static final double NS_PER_MS = 1e6;

  private static final int TICKS_PER_HALF = 5;

  private Export() {}

  /**
   * Exports a bundle.
   *
   * @param bundle the bundle to export. If it is incomplete or invalid, every file says so in a
   *     suffix to the bundle's name.
   * @return the text of each file, keyed by file name; empty if the bundle has no data for this
   *     format
   * @throws BundleException if a raw file cannot be read
   */
  public static Map<String, String> of(Bundle bundle, Format format) throws BundleException {
    return switch (format) {
      case CSV -> {
        List<CitedFigure> figures = StoredReport.figuresOrStored(bundle);
        yield figures.isEmpty()
            ? Map.of()
            : Map.of("figures.csv", FigureFiles.csv(figures, label(bundle)));
      }
      case OMB, OMB_STRICT, HGRM -> repetitions(bundle, format);
    };
  }

  /**
   * Returns the name by which exported files refer to their bundle. This is {@code rvi-} plus the
   * first digits of the bundle's digest, as in a result id, or the bundle's id if it has no digest.
   * The name has no colon, because OMB's chart script uses it in file names.
   */
  public static String source(Bundle bundle) {
    return bundle
        .digest()
        .map(digest -> "rvi-" + digest.substring(0, ResultId.HEX_DIGITS))
        .orElse(bundle.id());
  }

  /**
   * Returns the source name, with a suffix if the bundle is invalid or incomplete. An exported file
   * needs its own warning, because the file outlives the terminal output. The warning goes in the
   * source name, which is the only text that all formats share.
   */
  private static String label(Bundle bundle) {
    if (bundle.validity() != Validity.INVALID) {
      return source(bundle);
    }
    return source(bundle) + (bundle.isComplete() ? "-INVALID" : "-INCOMPLETE");
  }

  private static Map<String, String> repetitions(Bundle bundle, Format format)
      throws BundleException {
    Map<String, String> texts = new LinkedHashMap<>();
    Plan plan = RunFiles.plan(bundle);
    if (CellFilter.cells(plan).findAny().isEmpty()) {
      // These formats describe the load on each cell. A run against an existing cluster has no
      // cells.
      return texts;
    }
    addLongLoads(bundle, plan, format, texts);
    for (String path : bundle.files("raw/")) {
      String[] parts = path.split("/", -1);
      if (parts.length != 4
          || !path.endsWith(OPERATIONS)
          || path.endsWith(Layouts.END_TO_END_FILE)) {
        continue;
      }
      String file = parts[3].substring(0, parts[3].length() - OPERATIONS.length());
      ExportedLoad load = load(plan, file);
      String suffix = suffix(parts[2], file, load);
      String receipts = "raw/" + parts[1] + "/" + parts[2] + "/" + file + Layouts.END_TO_END_FILE;
      bundle.checkBeforeReading(path);
      if (format != Format.HGRM) {
        bundle.checkBeforeReading(receipts);
      }
      Path raw = bundle.directory().resolve(path);
      try {
        if (format == Format.HGRM) {
          texts.put(
              parts[1] + suffix + ".hgrm", distribution(raw, load.warmUp().toNanos(), bundle));
        } else {
          texts.put(
              parts[1] + suffix + ".json",
              OmbExport.json(
                  raw,
                  bundle.directory().resolve(receipts),
                  subject(
                      cell(plan, parts[1]),
                      suffix + "-" + label(bundle),
                      load,
                      load.measured().isZero()
                          ? lengthNs(raw, load.warmUp().toNanos())
                          : load.measured().toNanos()),
                  format == Format.OMB_STRICT));
        }
      } catch (IOException e) {
        throw damaged(bundle, path, e);
      }
    }
    return texts;
  }

  private static ExportedLoad load(Plan plan, String file) {
    return Analyses.all().stream()
        .flatMap(report -> report.exportedLoad(plan, file).stream())
        .findFirst()
        .orElse(ExportedLoad.WHOLE);
  }

  private static String suffix(String repetition, String file, ExportedLoad load) {
    return "-" + repetition + (load.isMain() ? "" : "-" + file);
  }

  /** Adds the loads that have an interval log instead of single times. */
  private static void addLongLoads(
      Bundle bundle, Plan plan, Format format, Map<String, String> texts) throws BundleException {
    for (LoadLevel level : LoadLevel.of(plan).stream().filter(one -> one.isLong(plan)).toList()) {
      String file = LatencyAnalysis.file(level);
      ExportedLoad load = load(plan, file);
      for (String path : bundle.files("raw/")) {
        String[] parts = path.split("/", -1);
        if (parts.length != 4 || !parts[3].equals(file + IntervalTimes.EXTENSION)) {
          continue;
        }
        String suffix = suffix(parts[2], file, load);
        bundle.checkBeforeReading(path);
        Path log = bundle.directory().resolve(path);
        try {
          if (format == Format.HGRM) {
            IntervalTimes times = IntervalTimes.appends(log);
            texts.put(
                parts[1] + suffix + ".hgrm",
                distribution(times.whole().response(), times.counts().failures(), bundle));
          } else {
            OmbExport.Subject subject =
                subject(
                    cell(plan, parts[1]),
                    suffix + "-" + label(bundle),
                    load,
                    load.measured().toNanos());
            texts.put(
                parts[1] + suffix + ".json",
                OmbExport.jsonOfIntervals(log, subject, format == Format.OMB_STRICT));
          }
        } catch (IOException e) {
          throw damaged(bundle, path, e);
        }
      }
    }
  }

  private static BundleException damaged(Bundle bundle, String path, IOException e) {
    return BundleException.damaged(
        "bundle " + bundle.id() + ": " + path + ": " + e.getMessage(), e);
  }

  /**
   * Returns the cell that a directory in {@code raw/} belongs to. The directory's name is the
   * cell's name, optionally prefixed with the experiment's name.
   */
  private static Cell cell(Plan plan, String directory) throws IOException {
    return CellFilter.cells(plan)
        .filter(cell -> ("-" + directory).endsWith("-" + cell.name()))
        .max(Comparator.comparingInt(cell -> cell.name().length()))
        .orElseThrow(() -> new IOException("its cell is not in " + RunFiles.PLAN));
  }

  private static OmbExport.Subject subject(
      Cell cell, String suffix, ExportedLoad load, long measuredNs) {
    // The workload's name omits the backend, because OMB's chart script draws all drivers of one
    // workload together.
    return new OmbExport.Subject(
        cell.name().substring(cell.backend().length() + 1) + suffix,
        cell.backend(),
        cell.recordBytes(),
        load.layout(),
        load.warmUp().toNanos(),
        measuredNs,
        load.group());
  }

  /**
   * Returns the length of the measured phase: from the end of the warm-up until the last operation
   * was due, plus one mean gap between operations.
   */
  private static long lengthNs(Path operations, long warmUpNs) throws IOException {
    LongSummaryStatistics due = new LongSummaryStatistics();
    OperationLines.read(
        operations,
        line -> {
          if (line.intendedNs() >= warmUpNs) {
            due.accept(line.intendedNs() - warmUpNs);
          }
        });
    // With fewer than two operations there is no gap between them, so no rate can be computed.
    return due.getCount() < 2
        ? Long.MAX_VALUE
        : due.getMax() + (due.getMax() - due.getMin()) / (due.getCount() - 1);
  }

  /**
   * Returns the percentile distribution of the response times after the warm-up. It cannot be built
   * from the interval log, because the end of the warm-up does not fall on an interval boundary.
   */
  private static String distribution(Path operations, long warmUpNs, Bundle bundle)
      throws IOException {
    Histogram sum = new Histogram(3);
    long[] failed = {0};
    OperationLines.read(
        operations,
        line -> {
          if (line.intendedNs() < warmUpNs) {
            return;
          }
          if (line.isCommitted()) {
            sum.recordValue(line.endedNs() - line.intendedNs());
          } else {
            failed[0]++;
          }
        });
    return distribution(sum, failed[0], bundle);
  }

  private static String distribution(Histogram sum, long failed, Bundle bundle) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    sum.outputPercentileDistribution(out, TICKS_PER_HALF, NS_PER_MS, false);
    if (failed > 0) {
      out.println("#[Failed operations, not included = " + failed + "]");
    }
    return bytes.toString(StandardCharsets.UTF_8) + "#[Bundle = " + label(bundle) + "]\n";
  }
}
