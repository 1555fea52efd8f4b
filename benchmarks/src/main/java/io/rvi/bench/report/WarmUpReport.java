package io.rvi.bench.report;

import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.RateFinding;
import io.rvi.bench.internal.analysis.LoadNotes;
import io.rvi.bench.load.warmup.WarmUpCurve;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The length and outcome of every recorded warm-up, by cell and load. */
final class WarmUpReport {
  private final Map<List<String>, List<WarmUpCurve>> curves = new LinkedHashMap<>();

  private WarmUpReport() {}

  /** The table; none if no warm-up was recorded. */
  static List<SideTable> of(Findings findings) {
    WarmUpReport report = new WarmUpReport();
    for (CellFinding finding : findings.cells()) {
      if (finding.load() != null) {
        report.add(finding.cell(), "latency", finding.load().warmUp());
        report.add(finding.cell(), "throughput", finding.load().throughputWarmUp());
      }
    }
    findings.slow().forEach(one -> report.add(one.cell(), "slow follower", one.warmUp()));
    for (RateFinding finding : findings.rate()) {
      finding
          .rungs()
          .forEach(rung -> report.add(finding.cell(), rung.rate() + "/s", rung.load().warmUp()));
    }
    return report.curves.isEmpty() ? List.of() : List.of(report.table());
  }

  private void add(String cell, String load, @Nullable WarmUpCurve curve) {
    if (curve != null) {
      curves.computeIfAbsent(List.of(cell, load), key -> new ArrayList<>()).add(curve);
    }
  }

  private SideTable table() {
    List<List<String>> rows = new ArrayList<>();
    curves.forEach(
        (key, all) -> {
          long steady = all.stream().filter(WarmUpCurve::steady).count();
          rows.add(
              List.of(key.get(0), key.get(1), LoadNotes.length(all), steady + " of " + all.size()));
        });
    boolean isSteady = curves.values().stream().flatMap(List::stream).allMatch(WarmUpCurve::steady);
    return new SideTable(
        "Warm-up",
        (isSteady ? "Every" : "Not every") + " warm-up reached a steady state",
        List.of("cell", "load", "length", "steady repetitions"),
        rows,
        List.of(0, 1, 2, 3),
        List.of(
            "Cells on one cluster share a warm-up. The curves are in "
                + RunJson.FINDINGS_PATH
                + "."));
  }
}
