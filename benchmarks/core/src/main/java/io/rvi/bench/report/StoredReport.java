package io.rvi.bench.report;

import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.render.Section;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.upgrade.SampleLimits;
import io.rvi.bench.upgrade.Upgrade;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the input of a report from a complete bundle. */
public final class StoredReport {
  private static final String CLAIMS_PATH = "derived/" + DerivedTables.CLAIMS;

  private StoredReport() {}

  /** Reads the report data of a bundle. The bundle must have a decision table. */
  public static ReportData data(Bundle bundle) throws BundleException {
    Optional<RunReport> report = report(bundle);
    return data(bundle, report, RunReport::tables)
        .withTimelines(derive(bundle, report, RunReport::timelines, List.of()));
  }

  private static ReportData data(
      Bundle bundle, Optional<RunReport> report, Derivation<List<Section>> sections)
      throws BundleException {
    DecisionTable table = RunFiles.read(bundle, RunFiles.TABLE, DecisionTable.class);
    Map<String, String> claims =
        bundle.has(CLAIMS_PATH) ? Map.of(DerivedTables.CLAIMS, bundle.read(CLAIMS_PATH)) : Map.of();
    Conditions conditions = conditions(bundle);
    List<CitedFigure> stored = bundle.figures();

    List<CitedFigure> figures = derive(bundle, report, run -> run.shown(stored), stored);
    ReportData data =
        ReportData.of(
            new Derived(table, figures, List.of(), claims),
            Upgrade.meanings(bundle),
            Upgrade.qualifiers(bundle),
            conditions,
            bundle.read(RunFiles.PLAN),
            derive(bundle, report, sections, List.of()));
    data = data.withVariants(derive(bundle, report, RunReport::variants, Map.of()));
    if (bundle.has(ReportData.BACKENDS_PATH)) {
      data = RunReport.parse(bundle, ReportData.BACKENDS_PATH, data::withBackends);
    }
    return bundle.has(Deviations.PATH)
        ? RunReport.parse(bundle, Deviations.PATH, data::withDeviations)
        : data;
  }

  /** Reads the conditions of a bundle. */
  public static Conditions conditions(Bundle bundle) throws BundleException {
    return Conditions.read(standing(bundle), bundle::has, bundle::read);
  }

  /**
   * Returns the data for the first screen, which is the summary that opens a bundle's report. The
   * experiments' sections are derived only if that screen shows them.
   */
  public static ReportData summary(Bundle bundle) throws BundleException {
    ReportData data = data(bundle, forLimits(bundle), run -> List.of());
    // The first screen shows the experiments' sections only for fault schedules, timelines, JMH
    // runs, missed rates, and experiments that have no metric in the summary table.
    return bundle.has(RunFiles.FAULT_TRIALS)
            || bundle.has(RunFiles.ATTACH)
            || bundle.has(RunFiles.JMH_PLAN)
            || data.meanings().problems().stream().anyMatch(one -> one.mark() == Mark.SATURATED)
            || Summary.of(data).table().isEmpty()
        ? data(bundle)
        : data;
  }

  /**
   * A bundle's figures for display, with the {@link SampleLimits} that older rules did not store.
   */
  public static List<CitedFigure> figures(Bundle bundle) throws BundleException {
    List<CitedFigure> stored = bundle.figures();
    return derive(bundle, forLimits(bundle), run -> run.shown(stored), stored);
  }

  /**
   * Like {@link #figures(Bundle)}, for commands that must work without the raw files. If a file is
   * damaged, returns the figures as stored.
   */
  public static List<CitedFigure> figuresOrStored(Bundle bundle) throws BundleException {
    List<CitedFigure> stored = bundle.figures();
    try {
      return figures(bundle);
    } catch (BundleException e) {
      if (!e.isDamaged()) {
        throw e;
      }
      return stored;
    }
  }

  /** Like {@link #figures(Bundle)}, but returns only the given figure and is therefore faster. */
  public static CitedFigure figure(Bundle bundle, CitedFigure stored) throws BundleException {
    return derive(bundle, forLimits(bundle), run -> run.shown(stored), stored);
  }

  /**
   * Like {@link #figures(Bundle)}, but returns only the given figures. Use it when only a few are
   * needed.
   */
  public static List<CitedFigure> figures(Bundle bundle, List<CitedFigure> stored)
      throws BundleException {
    Derivation<List<CitedFigure>> each =
        run -> {
          List<CitedFigure> shown = new ArrayList<>();
          for (CitedFigure figure : stored) {
            shown.add(run.shown(figure));
          }
          return shown;
        };
    return derive(bundle, forLimits(bundle), each, stored);
  }

  /** Something that is derived from a run's files. */
  private interface Derivation<T> {
    T of(RunReport report) throws IOException;
  }

  private static <T> T derive(
      Bundle bundle, Optional<RunReport> report, Derivation<T> derivation, T withoutFindings)
      throws BundleException {
    try {
      return report.isEmpty() ? withoutFindings : derivation.of(report.get());
    } catch (UncheckedIOException e) {
      throw RunData.refusal(e);
    } catch (IOException e) {
      throw new BundleException("bundle " + bundle.id() + ": " + e.getMessage(), e);
    }
  }

  private static Optional<RunReport> report(Bundle bundle) throws BundleException {
    return bundle.has(RunFiles.FINDINGS) ? Optional.of(RunReport.of(bundle)) : Optional.empty();
  }

  /**
   * Returns the report from which the {@link SampleLimits} are derived. If the stored figures
   * already include those limits, returns empty to avoid reading the findings.
   */
  private static Optional<RunReport> forLimits(Bundle bundle) throws BundleException {
    return bundle.has(RunFiles.FINDINGS) && !RunReport.storesAllLimits(RunFiles.plan(bundle))
        ? report(bundle)
        : Optional.empty();
  }

  /** The bundle's identity and validity. */
  public static Conditions.Standing standing(Bundle bundle) throws BundleException {
    return new Conditions.Standing(
        bundle.id(), bundle.digest().orElse(""), bundle.validity(), bundle.reasons());
  }

  /**
   * Returns one sentence that says what a figure means, or an empty string if that is unknown. If
   * the bundle does not store the sentence, it is derived again from the bundle's findings.
   */
  public static String meaning(Bundle bundle, CitedFigure figure) throws BundleException {
    String stored = new FigureBasis(bundle).meaning(figure);
    if (!stored.isEmpty()) {
      return stored;
    }
    return derive(
        bundle,
        report(bundle),
        run -> run.find(figure.id()).map(DescribedFigure::meaning).orElse(""),
        "");
  }
}
