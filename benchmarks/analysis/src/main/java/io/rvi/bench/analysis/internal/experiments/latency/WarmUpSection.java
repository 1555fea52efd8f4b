package io.rvi.bench.analysis.internal.experiments.latency;

import io.rvi.bench.analysis.internal.documents.Columns;
import io.rvi.bench.analysis.internal.documents.render.Section;
import io.rvi.bench.analysis.internal.figures.LoadNotes;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.RateFinding;
import io.rvi.bench.load.warmup.WarmUpCurve;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The length and outcome of every recorded warm-up, by cell and load. */
final class WarmUpSection {
  private final Map<List<String>, List<WarmUpCurve>> curves = new LinkedHashMap<>();

  private WarmUpSection() {}

  /** The table; none if no warm-up was recorded. */
  static List<Section> of(Findings findings) {
    WarmUpSection report = new WarmUpSection();
    for (CellFinding finding : findings.cells()) {
      if (finding.load() != null) {
        report.add(finding.cell(), "latency", finding.load().warmUp());
        report.add(finding.cell(), "bursts", finding.load().throughputWarmUp());
      }
      LoadFinding high = finding.highRateLoad();
      if (high != null) {
        report.add(finding.cell(), Math.round(high.targetPerSecond()) + "/s", high.warmUp());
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

  private Section table() {
    Columns<Map.Entry<List<String>, List<WarmUpCurve>>> c = new Columns<>();
    c.show("cell", row -> row.getKey().get(0));
    c.show("load", row -> row.getKey().get(1));
    c.show("length", row -> LoadNotes.length(row.getValue()));
    c.show("steady repetitions", row -> steady(row.getValue()) + " of " + row.getValue().size());
    boolean isSteady = curves.values().stream().allMatch(all -> steady(all) == all.size());
    String finding = (isSteady ? "Every" : "Not every") + " warm-up reached a steady state";
    String note =
        "Cells on one cluster share a warm-up. The curves are in raw/findings.json, or in the raw warm-up files of the widest cell.";
    return c.section("Warm-up", finding, List.copyOf(curves.entrySet()), List.of(note));
  }

  private static long steady(List<WarmUpCurve> all) {
    return all.stream().filter(WarmUpCurve::steady).count();
  }
}
