package io.rvi.bench.report;

import io.rvi.bench.analysis.internal.engine.RunReport;
import io.rvi.bench.analysis.internal.engine.StoredReport;
import io.rvi.bench.analysis.internal.stored.MeaningFiles;
import io.rvi.bench.analysis.internal.stored.meaning.Meanings;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleWriter;
import io.rvi.bench.result.Section;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Derives the tables, figures, verdicts and report of a finished bundle anew, in place, when a
 * later version judges the same data better. What was measured stays as it is, and so do its
 * digest, the ids that cite it, and its validity, which was decided under the rules that its plan
 * records.
 */
public final class Renewal {
  private Renewal() {}

  /**
   * Renews a bundle.
   *
   * @param bundle complete, and every byte as it was written
   * @throws BundleException when it is not, or has no findings; it is left as it was
   * @throws IOException when a raw file cannot be read; likewise
   */
  public static void of(Bundle bundle) throws IOException {
    List<String> complaints = bundle.verify();
    if (!complaints.isEmpty() || !bundle.has(RunJson.FINDINGS_PATH)) {
      throw BundleException.damaged(
          "bundle "
              + bundle.id()
              + " cannot be derived anew: "
              + (complaints.isEmpty()
                  ? "it has no " + RunJson.FINDINGS_PATH
                  : String.join("; ", complaints)),
          null);
    }
    RunReport run = RunReport.of(bundle);
    Derived derived = run.derive();
    Conditions.Standing standing = StoredReport.standing(bundle);
    // A bundle from before stored bases keeps the inferred ones, which know its version's defects.
    boolean hasBases = bundle.has(MeaningFiles.BASIS);
    Meanings meanings =
        hasBases
            ? MeaningFiles.of(run.bases(), MeaningFiles.problems(bundle))
            : MeaningFiles.of(bundle);
    // A dry run, so that a report that cannot be rendered leaves the bundle untouched.
    run.render(derived, standing, meanings);
    BundleWriter writer = BundleWriter.reopen(bundle);
    derived.write(writer);
    if (hasBases) {
      MeaningFiles.writeBases(writer, run.bases());
    }
    if (bundle.has(MeaningFiles.QUALIFIERS)) {
      MeaningFiles.writeQualifiers(writer, run.qualifiers(figure -> true));
    }
    // Some tables are read from derived/, so the report that is kept must be rendered after it.
    for (Map.Entry<String, String> file : run.render(derived, standing, meanings).entrySet()) {
      writer.add(Section.REPORT, file.getKey(), file.getValue());
    }
    writer.close(bundle.validity(), bundle.reasons());
  }
}
