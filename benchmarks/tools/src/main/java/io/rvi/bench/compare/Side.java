package io.rvi.bench.compare;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.ForkValues;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.attach.AttachAnalysis;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.experiment.jmh.ForkTimes;
import io.rvi.bench.experiment.latency.ForkLatencies;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Meanings;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.report.StoredReport;
import io.rvi.bench.upgrade.Upgrade;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The data that a comparison reads from one of its two bundles. */
final class Side {
  private final Bundle bundle;
  private final FigureIndex figures;
  private final Meanings meanings;
  private final Map<FigureId, ForkValues> forks = new HashMap<>();

  Side(Bundle bundle) throws BundleException {
    this.bundle = bundle;
    // Every bundle stores the protocols' theoretical costs. Leave them out for existing clusters,
    // to which they do not apply.
    boolean isAttached = bundle.has(RunFiles.ATTACH);
    this.figures =
        new FigureIndex(
            StoredReport.figuresOrStored(bundle).stream()
                .filter(one -> !isAttached || one.id().experiment().equals(AttachAnalysis.NAME))
                .toList());
    this.meanings = Upgrade.meanings(bundle);
    if (bundle.has(RunFiles.FINDINGS)) {
      Plan plan = RunFiles.plan(bundle);
      Findings findings = RunFiles.read(bundle, RunFiles.FINDINGS, Findings.class);
      try {
        forks.putAll(ForkLatencies.withThroughputs(findings));
        forks.putAll(ForkTimes.of(RunData.of(plan, findings, bundle)));
      } catch (UncheckedIOException e) {
        throw RunData.refusal(e);
      } catch (IllegalArgumentException e) {
        throw BundleException.damaged("bundle " + bundle.directory() + ": " + e.getMessage(), e);
      }
    }
  }

  Bundle bundle() {
    return bundle;
  }

  FigureIndex figures() {
    return figures;
  }

  /** Returns a figure's value in each fork, or null if it is neither a latency nor a throughput. */
  @Nullable ForkValues forks(FigureId id) {
    return forks.get(id);
  }

  /**
   * Whether a figure is a measurement of a backend, as opposed to a theoretical value, a setting, a
   * baseline or a single trial.
   */
  boolean isMeasured(CitedFigure figure) {
    if (figure.value() == null || figure.id().isSingleTrial()) {
      return false;
    }
    Basis basis = meanings.basis(figure);
    return basis.has(Basis.Trait.MEASURED) && !basis.subject().cells().isEmpty();
  }

  /** The planned cells by name. */
  Map<String, Cell> cells() throws BundleException {
    Map<String, Cell> cells = new TreeMap<>();
    CellFilter.cells(RunFiles.plan(bundle)).forEach(cell -> cells.putIfAbsent(cell.name(), cell));
    return cells;
  }
}
