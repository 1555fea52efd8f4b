package io.rvi.bench.upgrade;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.MeaningFiles;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.bundle.StoredBasis;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Meanings;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Qualifiers;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Rules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * Reads a bundle of any age as if this release had written it. Whatever the bundle does not store
 * is inferred, and the bundle itself is never changed.
 */
public final class Upgrade {
  /** Gives a figure that its run does not list a basis without conditions. */
  private static final Function<CitedFigure, Basis> UNLISTED =
      completing(new LegacyBases(path -> Json.object(), List.of())::of, Json.object());

  private Upgrade() {}

  /** Reads the basis of each of a bundle's figures, and its problems. */
  public static Meanings meanings(Bundle bundle) throws BundleException {
    if (!bundle.has(RunFiles.BASIS)) {
      return new Meanings(
          completing(inferred(bundle)::of, json(bundle, RunFiles.PLAN)), problems(bundle));
    }
    Map<FigureId, StoredBasis> stored = MeaningFiles.bases(bundle);
    for (CitedFigure figure : bundle.figures()) {
      if (!stored.containsKey(figure.id())) {
        throw BundleException.damaged(
            "bundle " + bundle.id() + ": " + RunFiles.BASIS + " lacks " + figure.id(), null);
      }
    }
    LegacyRoles roles = new LegacyRoles(json(bundle, RunFiles.PLAN));
    return new Meanings(
        figure ->
            Optional.ofNullable(stored.get(figure.id()))
                .map(basis -> basis.complete().orElseGet(() -> complete(figure, basis, roles)))
                .orElseGet(() -> UNLISTED.apply(figure)),
        problems(bundle));
  }

  /** Returns the meanings of a run whose bases this release derived. */
  public static Meanings meanings(Map<FigureId, Basis> bases, List<Problem> problems) {
    return new Meanings(
        figure ->
            Objects.requireNonNullElseGet(bases.get(figure.id()), () -> UNLISTED.apply(figure)),
        problems);
  }

  static Function<CitedFigure, Basis> completing(
      Function<CitedFigure, StoredBasis> stored, JsonNode plan) {
    LegacyRoles roles = new LegacyRoles(plan);
    return figure -> complete(figure, stored.apply(figure), roles);
  }

  private static Basis complete(CitedFigure figure, StoredBasis stored, LegacyRoles roles) {
    FigureId id = figure.id();
    return new Basis(
        LegacyWording.meaning(id, stored.meaning()),
        Objects.requireNonNullElseGet(stored.unit(), () -> LegacyBases.unit(figure)),
        stored.sample(),
        LegacyWording.reword(stored.cell()),
        LegacyWording.reword(stored.load()),
        LegacyWording.conditions(stored.conditions(), roles.variants(id.cell())),
        stored.caveats(),
        stored.subject(),
        roles.context(id, stored.subject()));
  }

  private static LegacyBases inferred(Bundle bundle) throws BundleException {
    Map<String, JsonNode> files = new HashMap<>();
    for (String path : LegacyBases.FILES) {
      files.put(path, json(bundle, path));
    }
    return new LegacyBases(path -> files.getOrDefault(path, Json.object()), bundle.figures());
  }

  private static JsonNode json(Bundle bundle, String path) throws BundleException {
    return bundle.has(path) ? Json.parse(bundle.read(path)) : Json.object();
  }

  /** Reads a bundle's problems. An incomplete bundle reports only that it is incomplete. */
  public static List<Problem> problems(Bundle bundle) throws BundleException {
    return storesProblems(bundle)
        ? MeaningFiles.problems(bundle).stream().map(LegacyProblems::narrowed).toList()
        : LegacyProblems.of(bundle.reasons());
  }

  private static boolean storesProblems(Bundle bundle) {
    return bundle.isComplete() && bundle.has(RunFiles.PROBLEMS);
  }

  /**
   * Returns the label for a bundle's validity. If the bundle stores no problems, it keeps the label
   * that it was published with.
   */
  public static String standing(Bundle bundle) throws BundleException {
    return storesProblems(bundle) && Problem.onlyPreview(problems(bundle))
        ? DecisionTable.PREVIEW
        : bundle.validity().toString();
  }

  /** Reads a bundle's qualifiers, or infers them from the text of its table and figures. */
  public static Qualifiers qualifiers(Bundle bundle) throws BundleException {
    if (bundle.has(RunFiles.QUALIFIERS)) {
      return MeaningFiles.qualifiers(bundle);
    }
    DecisionTable table =
        bundle.has(RunFiles.TABLE)
            ? RunFiles.read(bundle, RunFiles.TABLE, DecisionTable.class)
            : new DecisionTable("", List.of(), List.of());
    return LegacyQualifiers.of(table, bundle.figures(), bundle.hasColdJvms());
  }

  /** Returns the rule that says which of a bundle's figures may be cited. */
  public static CitingRule citingRule(Bundle bundle) throws BundleException {
    return new CitingRule(
        meanings(bundle),
        new Rules(json(bundle, RunFiles.PLAN).path("rules").asInt(1)),
        qualifiers(bundle),
        bundle.validity() == Validity.INVALID);
  }

  /**
   * Returns the correction of a figure that an earlier release derived wrongly. The findings are
   * read only if the figure may need one.
   */
  public static Optional<String> correction(Bundle bundle, Rules rules, CitedFigure figure)
      throws BundleException {
    if (!FalseStops.mayAffect(figure, rules) || !bundle.has(RunFiles.FINDINGS)) {
      return Optional.empty();
    }
    return FalseStops.correction(
        figure, RunFiles.read(bundle, RunFiles.FINDINGS, Findings.class).outages());
  }
}
