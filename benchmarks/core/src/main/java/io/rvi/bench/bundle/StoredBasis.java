package io.rvi.bench.bundle;

import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.FigureContext;
import io.rvi.bench.figure.Sample;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Basis} as any version of {@code basis.json} has it.
 *
 * @param unit null in version 1
 * @param context null before version 3
 */
public record StoredBasis(
    String meaning,
    @Nullable String unit,
    @Nullable Sample sample,
    String cell,
    String load,
    List<String> conditions,
    List<String> caveats,
    Basis.Subject subject,
    @Nullable FigureContext context) {

  /** Returns what the current version stores of a basis. */
  static StoredBasis of(Basis basis) {
    return new StoredBasis(
        basis.meaning(),
        basis.unit(),
        basis.sample(),
        basis.cell(),
        basis.load(),
        basis.conditions(),
        basis.caveats(),
        basis.subject(),
        basis.context());
  }

  /** Returns the basis, unless an earlier version left a part of it out. */
  public Optional<Basis> complete() {
    return unit == null || context == null
        ? Optional.empty()
        : Optional.of(
            new Basis(meaning, unit, sample, cell, load, conditions, caveats, subject, context));
  }

  /**
   * Whether every stored fact equals the derived one. Descriptions are not compared, because a
   * later release may reword them. The unit is a fact, because citations print it.
   */
  public boolean agreesWith(Basis derived) {
    return Objects.equals(sample, derived.sample())
        && subject.equals(derived.subject())
        && (unit == null || unit.equals(derived.unit()))
        && (context == null || context.withoutWords().equals(derived.context().withoutWords()));
  }
}
