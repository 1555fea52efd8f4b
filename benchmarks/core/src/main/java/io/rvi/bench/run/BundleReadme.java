package io.rvi.bench.run;

import io.rvi.bench.figure.ResultId;
import io.rvi.bench.report.Citation;
import io.rvi.bench.verify.RunVerdict;
import java.util.List;

/** Generates the top-level files of a bundle, which people read first. */
final class BundleReadme {
  private BundleReadme() {}

  static String text(String id, String digest) {
    String key = "rvi:" + digest.substring(0, ResultId.HEX_DIGITS);
    return String.join(
        "\n",
        "# Result bundle " + id,
        "",
        "- `report/report.md`: the decision table, its conditions and its charts",
        "- `report/reference.md`: the method, the limits, and all tables and settings",
        "- `derived/`: every figure as JSON and CSV, computed from `plan.json` and `raw/`",
        "- `raw/`: histogram logs (`.hlog`, HdrHistogram log format 1.3, nanoseconds),"
            + " append and read histories (`.history`), and one line per operation"
            + " (`.csv.gz`: intended start relative to the previous line, send delay, and"
            + " response time from the intended start, in nanoseconds)",
        "- `config/`, `plan.json`, `env/`: the settings, the planned steps and the machine",
        "- `manifest.json`: length and SHA-256 of every file, validity, bundle digest",
        "",
        "A figure is cited as `" + key + "#experiment/cell/metric`.",
        "`rvi verify " + id + "` checks every byte; `rvi cite " + key + "` prints a citation.",
        "");
  }

  static String citation(
      String started,
      String digest,
      RunVerdict verdict,
      List<String> circumstances,
      boolean isAttached) {
    return Citation.cff(
        started,
        "rvi:" + digest.substring(0, ResultId.HEX_DIGITS),
        verdict.sentence() + "; " + String.join("; ", circumstances),
        isAttached);
  }
}
