package io.rvi.bench.report;

import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.MeaningFiles;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Meanings;
import io.rvi.bench.upgrade.Upgrade;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Regenerates the tables, figures, verdicts and report of a finished bundle in place, so that it
 * benefits from a later version's analysis. The raw data, the digest and the result ids do not
 * change. The validity does not change either, because it was decided under the rules that the plan
 * records.
 */
public final class Renewal {
  private Renewal() {}

  /**
   * Regenerates a bundle's derived files and report.
   *
   * @param bundle a complete and unmodified bundle
   * @throws BundleException if it is incomplete, modified or has no findings; it is left unchanged
   * @throws IOException if a raw file cannot be read; the bundle is left unchanged
   */
  public static void of(Bundle bundle) throws IOException {
    List<String> complaints = bundle.verify();
    if (!complaints.isEmpty() || !bundle.has(RunFiles.FINDINGS)) {
      throw BundleException.damaged(
          "bundle "
              + bundle.id()
              + " cannot be derived anew: "
              + (complaints.isEmpty()
                  ? "it has no " + RunFiles.FINDINGS
                  : String.join("; ", complaints)),
          null);
    }
    RunReport run = RunReport.of(bundle);
    Derived derived = run.derive();
    Conditions.Standing standing = StoredReport.standing(bundle);
    // basis.json stores each figure's meaning, sample and conditions. If a bundle has no such file,
    // keep inferring them, because the inference accounts for the known defects of the version that
    // wrote the bundle.
    boolean hasBases = bundle.has(RunFiles.BASIS);
    Meanings meanings =
        hasBases
            ? Upgrade.meanings(run.bases(), Upgrade.problems(bundle))
            : Upgrade.meanings(bundle);
    // Render once as a dry run, so that the bundle stays untouched if the report cannot be
    // rendered.
    run.render(derived, standing, meanings);
    BundleWriter writer = BundleWriter.reopen(bundle);
    derived.write(writer);
    if (hasBases) {
      MeaningFiles.writeBases(writer, run.bases());
    }
    if (bundle.has(RunFiles.QUALIFIERS)) {
      MeaningFiles.writeQualifiers(writer, run.qualifiers(figure -> true));
    }
    // The report reads some tables from derived/, so the final report must be rendered after those
    // files are written.
    for (Map.Entry<String, String> file : run.render(derived, standing, meanings).entrySet()) {
      writer.add(BundleDirectory.REPORT, file.getKey(), file.getValue());
    }
    writer.close(bundle.validity(), bundle.reasons());
  }
}
