package io.rvi.bench.report;

import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleWriter;
import io.rvi.bench.result.Section;
import io.rvi.bench.result.Validity;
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
    Plan plan = RunJson.plan(bundle.read(RunJson.PLAN_PATH));
    Findings findings = RunJson.findings(bundle.read(RunJson.FINDINGS_PATH));
    Derived derived = Derived.of(bundle.directory(), plan, findings);
    List<String> reasons = bundle.reasons();
    Validity validity = bundle.validity();
    Conditions.Standing standing =
        new Conditions.Standing(bundle.id(), bundle.digest().orElseThrow(), validity, reasons);
    Map<String, String> report =
        ReportFiles.of(
            derived,
            Conditions.of(
                standing, bundle.read(Conditions.CONFIG_PATH), bundle.read(Conditions.ENV_PATH)),
            bundle.read(RunJson.PLAN_PATH),
            bundle.read(Conditions.PARITY_PATH),
            ReportFiles.sideTables(bundle));
    BundleWriter writer = BundleWriter.reopen(bundle);
    derived.write(writer);
    for (Map.Entry<String, String> file : report.entrySet()) {
      writer.add(Section.REPORT, file.getKey(), file.getValue());
    }
    writer.close(validity, reasons);
  }
}
