package io.rvi.bench.internal.stored;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.internal.stored.legacy.LegacyBases;
import io.rvi.bench.internal.stored.legacy.LegacyProblems;
import io.rvi.bench.internal.stored.legacy.LegacyQualifiers;
import io.rvi.bench.internal.stored.legacy.LegacyWording;
import io.rvi.bench.internal.stored.meaning.Basis;
import io.rvi.bench.internal.stored.meaning.CitingRule;
import io.rvi.bench.internal.stored.meaning.Meanings;
import io.rvi.bench.internal.stored.meaning.Problem;
import io.rvi.bench.internal.stored.meaning.Qualifiers;
import io.rvi.bench.internal.stored.plan.Rules;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleWriter;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Json;
import io.rvi.bench.result.Section;
import io.rvi.bench.result.Validity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Stores each figure's {@link Basis} and the run's problems, and reads them back. For bundles
 * without these files, both are inferred.
 */
public final class MeaningFiles {
  /** The path in a bundle of the file that stores each figure's basis. */
  public static final String BASIS = "derived/basis.json";

  /** The path in a bundle of the file that stores the run's problems. */
  public static final String PROBLEMS = "derived/problems.json";

  /**
   * The path in a bundle of the file that stores the qualifiers. These are facts that limit the
   * figures, such as whether the run was a preview, in structured form.
   */
  public static final String QUALIFIERS = "derived/qualifiers.json";

  private static final int BASIS_VERSION = 2;
  private static final int PROBLEMS_VERSION = 1;

  /** The contents of {@link #BASIS}. */
  record StoredBases(int version, List<Group> groups) {}

  /**
   * A group of figures that share one basis. Grouping saves space, because a timeline has hundreds
   * of such figures.
   */
  record Group(Basis basis, List<String> figures) {}

  /** The contents of {@link #PROBLEMS}. */
  record StoredProblems(int version, List<Problem> problems) {}

  private MeaningFiles() {}

  /** Writes {@link #BASIS}. */
  public static void writeBases(BundleWriter writer, Map<FigureId, Basis> bases)
      throws BundleException {
    Map<Basis, List<String>> ids = new LinkedHashMap<>();
    bases.forEach(
        (id, basis) -> ids.computeIfAbsent(basis, absent -> new ArrayList<>()).add(id.toString()));
    List<Group> groups =
        ids.entrySet().stream().map(one -> new Group(one.getKey(), one.getValue())).toList();
    writer.add(
        Section.DERIVED,
        "basis.json",
        RunFiles.writeCompact(new StoredBases(BASIS_VERSION, groups)));
  }

  /** Writes {@link #PROBLEMS}. */
  public static void writeProblems(BundleWriter writer, List<Problem> problems)
      throws BundleException {
    writer.add(
        Section.DERIVED,
        "problems.json",
        RunFiles.write(new StoredProblems(PROBLEMS_VERSION, problems)));
  }

  /** Writes {@link #QUALIFIERS}. */
  public static void writeQualifiers(BundleWriter writer, Qualifiers qualifiers)
      throws BundleException {
    writer.add(Section.DERIVED, "qualifiers.json", RunFiles.write(qualifiers));
  }

  /** Returns the qualifiers that a bundle stores, or empty for an older bundle that has none. */
  public static Optional<Qualifiers> qualifiers(Bundle bundle) throws BundleException {
    return bundle.has(QUALIFIERS)
        ? Optional.of(RunFiles.read(bundle, QUALIFIERS, Qualifiers.class))
        : Optional.empty();
  }

  /** Returns the bases that a bundle stores, or an empty map for an older bundle that has none. */
  public static Map<FigureId, Basis> bases(Bundle bundle) throws BundleException {
    Map<FigureId, Basis> bases = new HashMap<>();
    if (bundle.has(BASIS)) {
      for (Group group : RunFiles.read(bundle, BASIS, StoredBases.class).groups()) {
        group.figures().forEach(id -> bases.put(FigureId.parse(id), group.basis()));
      }
    }
    return bases;
  }

  /** A bundle's problems. An incomplete bundle reports only that it is incomplete. */
  public static List<Problem> problems(Bundle bundle) throws BundleException {
    return bundle.isComplete() && bundle.has(PROBLEMS)
        ? RunFiles.read(bundle, PROBLEMS, StoredProblems.class).problems().stream()
            .map(LegacyProblems::narrowed)
            .toList()
        : LegacyProblems.of(bundle.reasons());
  }

  /**
   * Returns the label for a bundle's validity. If the bundle stores no problems file, it keeps the
   * label that it was published with.
   */
  public static String standing(Bundle bundle) throws BundleException {
    return bundle.isComplete() && bundle.has(PROBLEMS) && Problem.onlyPreview(problems(bundle))
        ? DecisionTable.PREVIEW
        : bundle.validity().toString();
  }

  /** Reads the meanings of a bundle's figures. */
  public static Meanings of(Bundle bundle) throws BundleException {
    if (!bundle.has(BASIS)) {
      LegacyBases inferred = inferred(bundle);
      return new Meanings(
          figure -> LegacyWording.of(figure.id(), inferred.of(figure)), problems(bundle));
    }
    Map<FigureId, Basis> bases = bases(bundle);
    for (CitedFigure figure : bundle.figures()) {
      if (!bases.containsKey(figure.id())) {
        throw BundleException.damaged(
            "bundle " + bundle.id() + ": " + BASIS + " lacks " + figure.id(), null);
      }
    }
    return of(bases, problems(bundle));
  }

  /**
   * Builds the meanings from the given bases and problems. A figure that is not in {@code bases}
   * gets an inferred basis without conditions.
   */
  public static Meanings of(Map<FigureId, Basis> bases, List<Problem> problems) {
    LegacyBases foreign = new LegacyBases(path -> Json.object(), List.of());
    return new Meanings(
        figure ->
            LegacyWording.of(
                figure.id(),
                Objects.requireNonNullElseGet(bases.get(figure.id()), () -> foreign.of(figure))),
        problems);
  }

  private static LegacyBases inferred(Bundle bundle) throws BundleException {
    Map<String, JsonNode> files = new HashMap<>();
    for (String path : LegacyBases.FILES) {
      if (bundle.has(path)) {
        files.put(path, Json.parse(bundle.read(path)));
      }
    }
    return new LegacyBases(path -> files.getOrDefault(path, Json.object()), bundle.figures());
  }

  /** Returns the rule that says which of a bundle's figures may be cited. */
  public static CitingRule citingRule(Bundle bundle) throws BundleException {
    int rules =
        bundle.has(RunFiles.PLAN)
            ? Json.parse(bundle.read(RunFiles.PLAN)).path("rules").asInt(1)
            : 1;
    Qualifiers qualifiers =
        qualifiers(bundle)
            .orElse(
                new Qualifiers(
                    Qualifiers.VERSION, false, bundle.hasColdJvms(), 0, Map.of(), Map.of()));
    return new CitingRule(
        of(bundle),
        new Rules(rules),
        qualifiers,
        bundle.validity() == Validity.INVALID,
        LegacyQualifiers.superseded(new Rules(rules)));
  }
}
