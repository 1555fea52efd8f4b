package io.rvi.bench.analysis.internal.engine;

import io.rvi.bench.analysis.internal.Rules;
import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.analysis.internal.model.LatencyModel;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.report.Derived;
import io.rvi.bench.report.internal.DescribedFigure;
import io.rvi.bench.report.internal.FigureIndex;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.review.Review;
import io.rvi.bench.report.internal.review.Source;
import io.rvi.bench.report.internal.review.Subject;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureBasis;
import io.rvi.bench.result.internal.stored.Catalog;
import io.rvi.bench.result.internal.stored.Integrity;
import io.rvi.bench.result.internal.stored.MeaningFiles;
import io.rvi.bench.result.internal.stored.RunFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads complete bundles for a review. Their figures are those that {@code cite} gives. */
public final class StoredReview {
  /** The subjects whose times a review shows, beyond the headline figures. */
  private static final Set<Subject> TIMED =
      Set.of(Subject.STALLS, Subject.ROUND_TRIPS, Subject.ZONES);

  private StoredReview() {}

  /**
   * The review of some bundles, of which it prefers the earlier.
   *
   * @throws BundleException when a file that a manifest lists has changed, because the review's
   *     citations vouch for whole bundles
   */
  public static Review of(List<Catalog.Entry> entries) throws BundleException {
    List<Source> sources = new ArrayList<>();
    for (Catalog.Entry entry : entries) {
      Bundle bundle = entry.bundle();
      Integrity.check(bundle, Set.copyOf(bundle.files(""))::contains);
      if (bundle.has(RunFiles.TABLE)) {
        sources.add(source(entry, bundle.checkingReads()));
      }
    }
    return new Review(sources);
  }

  private static Source source(Catalog.Entry entry, Bundle bundle) throws BundleException {
    DecisionTable table =
        RunReport.parse(bundle, RunFiles.TABLE, text -> RunFiles.read(text, DecisionTable.class));
    Conditions conditions =
        Conditions.of(
            StoredReport.standing(bundle),
            bundle.read(Conditions.CONFIG_PATH),
            bundle.read(Conditions.ENV_PATH));
    List<CitedFigure> figures = figures(bundle);
    ReportData data =
        ReportData.of(
            new Derived(table, figures, List.of(), Map.of()),
            MeaningFiles.of(bundle),
            MeaningFiles.qualifiers(bundle)
                .orElseGet(() -> StoredReport.inferred(table, figures, conditions)),
            conditions,
            bundle.read(RunFiles.PLAN),
            bundle.read(Conditions.PARITY_PATH),
            List.of());
    FigureBasis basis = new FigureBasis(bundle);
    return new Source(
        entry.name(),
        data,
        Analyses.bySubject(),
        entry.isPublished() ? Source.Origin.PUBLISHED : Source.Origin.OWN,
        LatencyModel.fit(bundle),
        figure -> citation(basis, figure));
  }

  /** Like {@link StoredReport#figures}, which spends seconds on figures that no review shows. */
  private static List<CitedFigure> figures(Bundle bundle) throws BundleException {
    List<CitedFigure> stored = bundle.figures();
    Plan plan = RunFiles.plan(bundle.read(RunFiles.PLAN));
    if (!bundle.has(RunFiles.FINDINGS) || Rules.of(plan).limitsClaimsToSamples()) {
      return stored;
    }
    Findings findings = RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class);
    RunData run = RunData.of(plan, findings, bundle);
    List<DescribedFigure> again = new ArrayList<>();
    try {
      for (ExperimentAnalysis analysis : Analyses.all()) {
        again.addAll(analysis.report().headlineFigures(run));
        if (analysis.subject().filter(TIMED::contains).isPresent()) {
          again.addAll(analysis.report().figures(run));
        }
      }
    } catch (UncheckedIOException e) {
      throw RunData.refusal(e);
    } catch (IOException e) {
      throw new BundleException("bundle " + bundle.id() + ": " + e.getMessage(), e);
    }
    FigureIndex derived = new FigureIndex(DescribedFigure.figures(again));
    return stored.stream()
        .map(one -> derived.find(one.id()).map(same -> SampleLimits.add(one, same)).orElse(one))
        .toList();
  }

  private static String citation(FigureBasis basis, CitedFigure figure) {
    try {
      return basis.citation(figure).strip();
    } catch (BundleException e) {
      throw new UncheckedIOException(e);
    }
  }
}
