package io.rvi.bench.bundle;

import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Qualifiers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes each figure's {@link Basis} and the run's problems and qualifiers, and reads them back as
 * they are stored. Older bundles lack some of it, so only code that checks or upgrades a bundle
 * reads through this class.
 */
public final class MeaningFiles {

  /** The version of {@link RunFiles#BASIS} that this release writes. */
  public static final int BASIS_VERSION = 4;

  private static final int PROBLEMS_VERSION = 1;

  /** The contents of {@link RunFiles#BASIS}. */
  record StoredBases(int version, List<Group> groups) {}

  /**
   * A group of figures that share one basis. Grouping saves space, because a timeline has hundreds
   * of such figures.
   */
  record Group(StoredBasis basis, List<String> figures) {}

  /** The contents of {@link RunFiles#PROBLEMS}. */
  record StoredProblems(int version, List<Problem> problems) {}

  private MeaningFiles() {}

  /** Writes {@link RunFiles#BASIS}. */
  public static void writeBases(BundleWriter writer, Map<FigureId, Basis> bases)
      throws BundleException {
    Map<Basis, List<String>> ids = new LinkedHashMap<>();
    bases.forEach(
        (id, basis) -> ids.computeIfAbsent(basis, absent -> new ArrayList<>()).add(id.toString()));
    List<Group> groups =
        ids.entrySet().stream()
            .map(one -> new Group(StoredBasis.of(one.getKey()), one.getValue()))
            .toList();
    writer.add(
        BundleDirectory.DERIVED,
        "basis.json",
        RunFiles.writeCompact(new StoredBases(BASIS_VERSION, groups)));
  }

  /** Writes {@link RunFiles#PROBLEMS}. */
  public static void writeProblems(BundleWriter writer, List<Problem> problems)
      throws BundleException {
    writer.add(
        BundleDirectory.DERIVED,
        "problems.json",
        RunFiles.write(new StoredProblems(PROBLEMS_VERSION, problems)));
  }

  /** Writes {@link RunFiles#QUALIFIERS}. */
  public static void writeQualifiers(BundleWriter writer, Qualifiers qualifiers)
      throws BundleException {
    writer.add(BundleDirectory.DERIVED, "qualifiers.json", RunFiles.write(qualifiers));
  }

  /** Reads {@link RunFiles#BASIS}, or returns an empty map for an older bundle that has none. */
  public static Map<FigureId, StoredBasis> bases(Bundle bundle) throws BundleException {
    Map<FigureId, StoredBasis> bases = new HashMap<>();
    if (bundle.has(RunFiles.BASIS)) {
      for (Group group : RunFiles.read(bundle, RunFiles.BASIS, StoredBases.class).groups()) {
        group.figures().forEach(id -> bases.put(FigureId.parse(id), group.basis()));
      }
    }
    return bases;
  }

  /** Reads {@link RunFiles#PROBLEMS}, which the bundle must have. */
  public static List<Problem> problems(Bundle bundle) throws BundleException {
    return RunFiles.read(bundle, RunFiles.PROBLEMS, StoredProblems.class).problems();
  }

  /** Reads {@link RunFiles#QUALIFIERS}, which the bundle must have. */
  public static Qualifiers qualifiers(Bundle bundle) throws BundleException {
    return RunFiles.read(bundle, RunFiles.QUALIFIERS, Qualifiers.class);
  }
}
