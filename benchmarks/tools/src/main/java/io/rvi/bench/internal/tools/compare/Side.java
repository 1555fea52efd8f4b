package io.rvi.bench.internal.tools.compare;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.analysis.StoredReport;
import io.rvi.bench.internal.experiments.jmh.ForkTimes;
import io.rvi.bench.internal.experiments.latency.ForkLatencies;
import io.rvi.bench.internal.figures.CellFilter;
import io.rvi.bench.internal.figures.ForkValues;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.figures.description.FigureIndex;
import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.internal.stored.legacy.Upgrade;
import io.rvi.bench.internal.stored.meaning.Basis;
import io.rvi.bench.internal.stored.meaning.Meanings;
import io.rvi.bench.internal.tools.attach.report.AttachAnalysis;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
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
