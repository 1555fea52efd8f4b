package io.rvi.bench.upgrade;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Meanings;
import io.rvi.bench.figure.Qualifiers;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Gives made-up results the meanings and qualifiers that a reader infers for an early bundle. */
public final class Inferred {
  private Inferred() {}

  /** The meanings of a bundle that has only this plan, these figures and these reasons. */
  public static Meanings meanings(String plan, List<CitedFigure> figures, List<String> reasons) {
    JsonNode tree = Json.parse(plan);
    LegacyBases bases =
        new LegacyBases(path -> path.equals(RunFiles.PLAN) ? tree : Json.object(), figures);
    return new Meanings(Upgrade.completing(bases::of, tree), LegacyProblems.of(reasons));
  }

  public static Qualifiers qualifiers(
      DecisionTable table, List<CitedFigure> figures, boolean coldJvms) {
    return LegacyQualifiers.of(table, figures, coldJvms);
  }
}
