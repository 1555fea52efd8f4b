package io.rvi.bench.report;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.analysis.Layouts;
import io.rvi.bench.internal.engine.RunReport;
import io.rvi.bench.internal.raw.OperationLines;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/** A bundle in the formats of other tools. */
public final class Export {
  /** A format. */
  public enum Format {
    /** The OpenMessaging Benchmark's result JSON, a file for each repetition of a cell. */
    OMB,
    /** HdrHistogram's percentile distribution in milliseconds, likewise. */
    HGRM,
    /** Every figure as CSV, one file. */
    CSV,
    /** {@link #OMB} without the {@code *99999pct} fields, which that tool's Java reader rejects. */
    OMB_STRICT
  }

  private static final String OPERATIONS = ".csv.gz";

  /**
   * Histogram values are nanoseconds; the distribution's are milliseconds, as its readers expect.
   */
  private static final double NS_PER_MS = 1e6;

  private static final int TICKS_PER_HALF = 5;

  private Export() {}

  /**
   * Exports.
   *
   * @param bundle a complete one
   * @param format which
   * @return the files' texts by name; empty where the bundle recorded nothing of the kind
   * @throws BundleException when a raw file cannot be read
   */
  public static Map<String, String> of(Bundle bundle, Format format) throws BundleException {
    return switch (format) {
      case CSV -> {
        List<CitedFigure> figures = bundle.figures();
        yield figures.isEmpty() ? Map.of() : Map.of("figures.csv", FigureFiles.csv(figures));
      }
      case OMB, OMB_STRICT, HGRM -> repetitions(bundle, format);
    };
  }

  private static Map<String, String> repetitions(Bundle bundle, Format format)
      throws BundleException {
    Map<String, String> texts = new LinkedHashMap<>();
    Plan plan = RunReport.parse(bundle, RunJson.PLAN_PATH, RunJson::plan);
    Map<String, String> loads =
        RunReport.reports().stream()
            .flatMap(report -> report.exportedLoads().stream())
            .collect(Collectors.toMap(load -> load + OPERATIONS, load -> load));
    for (String path : bundle.files("raw/")) {
      String[] parts = path.split("/", -1);
      if (parts.length == 4 && loads.containsKey(parts[3])) {
        Path raw = bundle.directory().resolve(path);
        try {
          String name = parts[1] + "-" + parts[2];
          if (format == Format.HGRM) {
            texts.put(name + ".hgrm", distribution(raw, plan.shape().warmUp().toNanos()));
          } else {
            texts.put(
                name + ".json",
                OmbExport.json(
                    raw,
                    raw.resolveSibling(loads.get(parts[3]) + Layouts.END_TO_END_FILE),
                    subject(plan, parts),
                    format == Format.OMB_STRICT));
          }
        } catch (IOException e) {
          throw BundleException.damaged(
              "bundle " + bundle.id() + ": " + path + ": " + e.getMessage(), e);
        }
      }
    }
    return texts;
  }

  private static OmbExport.Subject subject(Plan plan, String[] parts) throws IOException {
    Cell cell =
        plan.cells().stream()
            .filter(candidate -> candidate.name().equals(parts[1]))
            .findFirst()
            .orElseThrow(() -> new IOException("its cell is not in " + RunJson.PLAN_PATH));
    // The chart script draws all drivers of one workload together, so its name omits the backend.
    return new OmbExport.Subject(
        parts[1].substring(cell.backend().length() + 1) + "-" + parts[2],
        cell.backend(),
        cell.recordBytes(),
        Layouts.of(plan.shape()),
        plan.shape().warmUp().toNanos(),
        plan.shape().measured().toNanos());
  }

  /**
   * Response times after the warm-up. The interval log cannot supply them, because its intervals do
   * not end where the warm-up does.
   */
  private static String distribution(Path operations, long warmUpNs) throws IOException {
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
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    sum.outputPercentileDistribution(out, TICKS_PER_HALF, NS_PER_MS, false);
    if (failed[0] > 0) {
      out.println("#[Failed operations, not included = " + failed[0] + "]");
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
