package io.rvi.bench.report;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.MeaningFiles;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.bundle.StoredBasis;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Claims;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.verify.StoredValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Recomputes a bundle's results and compares them with the stored ones. Percentiles are recomputed
 * from the recorded operations. The decision table and the figures are recomputed from the plan and
 * the findings. It is not a failure if this version derives a figure or column that the bundle
 * lacks. The report is not compared, because another version of rvi may have worded it differently.
 * Use {@link ReportFiles} to regenerate the report.
 */
public final class Rederivation {

  /** The path of the HTML report in a bundle. */
  public static final String HTML_PATH = "report/report.html";

  private static final String DOES_NOT_FOLLOW = ": does not follow from plan and raw files";

  private final Bundle bundle;

  /**
   * Creates a check of one bundle.
   *
   * @param bundle a complete and unmodified bundle
   */
  public Rederivation(Bundle bundle) {
    this.bundle = bundle;
  }

  /**
   * Returns one message per difference. Each message names the file that differs. The list is empty
   * if the bundle has no findings.
   *
   * @throws BundleException if a file cannot be read
   */
  public List<String> verify() throws BundleException {
    List<String> complaints = new ArrayList<>();
    if (!bundle.has(RunFiles.FINDINGS)) {
      return complaints;
    }
    try {
      RunReport report = RunReport.of(bundle);
      complaints.addAll(report.check());
      if (bundle.validity() != Validity.INVALID) {
        Analyses.collect(analysis -> analysis.omissions(report.run()))
            .forEach(what -> complaints.add(what + ", although the bundle is not INVALID"));
      }
      if (complaints.isEmpty()) {
        complaints.addAll(compare(report.derive()));
        compareMeanings(report, complaints);
      }
    } catch (BundleException e) {
      throw e;
    } catch (IOException | IllegalArgumentException e) {
      complaints.add("plan and raw files cannot be read: " + e.getMessage());
    }
    return List.copyOf(complaints);
  }

  /** Compares the measured and derived values, ignoring their wording. */
  private List<String> compare(Derived derived) throws BundleException {
    List<String> complaints = new ArrayList<>();
    if (!StoredValues.match(
        RunFiles.TABLE,
        RunFiles.write(RunFiles.read(bundle.read(RunFiles.TABLE), DecisionTable.class)),
        RunFiles.write(derived.table()))) {
      complaints.add(RunFiles.TABLE + DOES_NOT_FOLLOW);
    }
    compare(FigureFiles.JSON_PATH, FigureFiles.CSV_PATH, derived.figures(), complaints);
    // An older bundle may lack some of these files, which is not a failure.
    for (Map.Entry<String, String> file : derived.tables().entrySet()) {
      String path = "derived/" + file.getKey();
      if (bundle.has(path) && !isSame(file.getKey(), bundle.read(path), file.getValue())) {
        complaints.add(path + DOES_NOT_FOLLOW);
      }
    }
    if (bundle.has(FigureFiles.CURVES_JSON_PATH)) {
      compare(
          FigureFiles.CURVES_JSON_PATH, FigureFiles.CURVES_CSV_PATH, derived.curves(), complaints);
    }
    return complaints;
  }

  private void compareMeanings(RunReport report, List<String> complaints) throws IOException {
    Set<FigureId> stored = new HashSet<>();
    for (String path : FigureFiles.JSON_PATHS) {
      if (bundle.has(path)) {
        bundle.figures(path).forEach(figure -> stored.add(figure.id()));
      }
    }
    if (bundle.has(RunFiles.QUALIFIERS)
        && !MeaningFiles.qualifiers(bundle).equals(report.qualifiers(stored::contains))) {
      complaints.add(RunFiles.QUALIFIERS + DOES_NOT_FOLLOW);
    }
    if (!bundle.has(RunFiles.BASIS) && !bundle.has(RunFiles.PROBLEMS)) {
      return;
    }
    Map<FigureId, Basis> bases = report.bases();
    bases.keySet().retainAll(stored);
    if (!agree(MeaningFiles.bases(bundle), bases)) {
      complaints.add(RunFiles.BASIS + DOES_NOT_FOLLOW);
    }
    if (!bundle.has(RunFiles.PROBLEMS)
        || !Problem.reasons(MeaningFiles.problems(bundle)).equals(bundle.reasons())) {
      complaints.add(RunFiles.PROBLEMS + ": does not give the reasons in the manifest");
    }
  }

  private static boolean agree(Map<FigureId, StoredBasis> held, Map<FigureId, Basis> derived) {
    return held.keySet().equals(derived.keySet())
        && held.entrySet().stream()
            .allMatch(
                one ->
                    one.getValue().agreesWith(Objects.requireNonNull(derived.get(one.getKey()))));
  }

  private static boolean isSame(String name, String held, String derived) {
    return name.equals(DerivedTables.CLAIMS)
        ? areClaimsUpheld(held, derived)
        : StoredValues.match(name, held, derived);
  }

  /**
   * Whether recomputing the claims reproduces every stored verdict. Claims that are stored as not
   * run are skipped, because the version that wrote the bundle may have had fewer experiments, or
   * may have worded the reason differently.
   *
   * @param held the bundle's claims, as JSON
   * @param derived the recomputed claims, as JSON
   */
  static boolean areClaimsUpheld(String held, String derived) {
    Map<String, JsonNode> now =
        Json.parse(derived)
            .path("claims")
            .valueStream()
            .collect(Collectors.toMap(Rederivation::id, c -> c));
    return Json.parse(held)
        .path("claims")
        .valueStream()
        .filter(claim -> !claim.path("status").asString().equals(Claims.Status.NOT_RUN.name()))
        .allMatch(claim -> StoredValues.match(claim, now.getOrDefault(id(claim), Json.object())));
  }

  private static String id(JsonNode claim) {
    return claim.path("id").asString();
  }

  private void compare(String json, String csv, List<CitedFigure> derived, List<String> complaints)
      throws BundleException {
    // Match the figures by id, because their order differs between versions and later versions
    // derive more figures.
    Map<FigureId, CitedFigure> byId =
        derived.stream().collect(Collectors.toMap(CitedFigure::id, figure -> figure));
    List<CitedFigure> figures =
        bundle.figures(json).stream()
            .map(stored -> byId.get(stored.id()))
            .filter(Objects::nonNull)
            .toList();
    if (!StoredValues.match(
        json, FigureFiles.json(bundle.figures(json)), FigureFiles.json(figures))) {
      complaints.add(json + DOES_NOT_FOLLOW);
    }
    if (!StoredValues.match(csv, bundle.read(csv), FigureFiles.csv(figures))) {
      complaints.add(csv + DOES_NOT_FOLLOW);
    }
  }
}
