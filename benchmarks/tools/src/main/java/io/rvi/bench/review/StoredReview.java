package io.rvi.bench.review;

import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.bundle.Integrity;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.report.Derived;
import io.rvi.bench.report.FigureBasis;
import io.rvi.bench.report.ReportData;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.report.StoredReport;
import io.rvi.bench.upgrade.Upgrade;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads complete bundles for a review. The review gets the same figures that {@code rvi cite}
 * prints.
 */
public final class StoredReview {
  /** A newer published run wins even if it is DEGRADED, because it measured newer backends. */
  private static final Comparator<Catalog.Entry> PUBLISHED_BY_AGE =
      Comparator.comparing(Catalog.Entry::isPublished)
          .thenComparing(
              entry -> entry.isPublished() ? entry.bundle().started().orElse("") : "",
              Comparator.reverseOrder());

  private StoredReview() {}

  /**
   * Returns a review of the given bundles. Among equally good bundles, the earlier one is
   * preferred, except that published ones are taken newest first.
   *
   * @throws BundleException if any file listed in a bundle's manifest has changed. Every file
   *     matters, because a citation vouches for the whole bundle.
   */
  public static Review of(List<Catalog.Entry> entries) throws BundleException {
    List<Source> sources = new ArrayList<>();
    for (Catalog.Entry entry : entries.stream().sorted(PUBLISHED_BY_AGE).toList()) {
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
    Conditions conditions = StoredReport.conditions(bundle);
    // A review reads no p99 of pauses or consumers, whose stored marks may be too few.
    List<CitedFigure> figures = bundle.figures();
    ReportData data =
        ReportData.of(
            new Derived(table, figures, List.of(), Map.of()),
            Upgrade.meanings(bundle),
            Upgrade.qualifiers(bundle),
            conditions,
            bundle.read(RunFiles.PLAN),
            List.of());
    return new Source(
        entry.title(),
        data,
        Analyses.bySubject(),
        entry.isPublished(),
        new StoredDetails(bundle, data.rules()));
  }

  /** Reads each part of a bundle when it is first needed. */
  private static final class StoredDetails implements Source.Details {
    private final Bundle bundle;
    private final boolean storesIntervalKinds;
    private @Nullable FigureIndex derived;
    private @Nullable FigureBasis basis;

    StoredDetails(Bundle bundle, Rules rules) {
      this.bundle = bundle;
      storesIntervalKinds = rules.limitsClaimsToSamples();
    }

    @Override
    public CitedFigure shown(CitedFigure stored) {
      if (storesIntervalKinds || !Figures.hasInterval(stored)) {
        return stored;
      }
      try {
        if (derived == null) {
          derived = new FigureIndex(StoredReport.figures(bundle));
        }
        return derived.find(stored.id()).orElse(stored);
      } catch (BundleException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public String citation(CitedFigure shown) {
      try {
        if (basis == null) {
          basis = new FigureBasis(bundle);
        }
        return basis.citation(shown).strip();
      } catch (BundleException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
