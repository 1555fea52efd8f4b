package io.rvi.bench.bundle;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The contents of {@code config/deviations.json}. The file lists where a run differs from what the
 * user asked for, or from what the names of its cells imply. A run without such differences has no
 * such file.
 *
 * @param warnings the plan's warnings about work that it left out, and about settings in which the
 *     backends differ; none in version 1
 */
public record Deviations(
    int version,
    List<Unhonoured> settings,
    List<ChangedGuarantee> durability,
    List<String> warnings) {
  /** The file's name in {@code config/}. */
  public static final String NAME = "deviations.json";

  /** The file's path in a bundle. */
  public static final String PATH = "config/" + NAME;

  /** The value for a bundle that has no deviations file. */
  public static final Deviations NONE = new Deviations(List.of(), List.of(), List.of());

  /** Why a setting did not take effect as written. */
  public enum Kind {
    /** A source with higher precedence, or a later option, set the same key. */
    OVERRIDDEN,
    /** The value was lowered to a limit. */
    REDUCED,
    /** rvi cannot do what the setting asks for. */
    UNSUPPORTED,
    /** Nothing in this run reads the setting. */
    UNUSED,
    /** rvi has no such setting, so the name is probably misspelt. */
    UNKNOWN,
    /** The setting was meant for all compared backends, but reached only some of them. */
    UNEQUAL
  }

  /**
   * A key, variable or workload field that did not take effect as written.
   *
   * @param origin where it was set, in the form that {@code resolved.json} uses
   * @param line its line number in the file, starting at 1; 0 if there is none
   */
  public record Unhonoured(String key, String origin, int line, Kind kind, String reason) {}

  /**
   * A backend-specific key that changes what an acknowledgement guarantees in one cell.
   *
   * @param label a description of the change, such as {@code isr with unclean leader election}
   */
  public record ChangedGuarantee(String cell, String key, String label) {}

  /** Replaces the warnings, which version 1 lacks, by an empty list. */
  public Deviations {
    warnings = List.copyOf(Objects.requireNonNullElse(warnings, List.of()));
  }

  /** Creates deviations in the current format version. */
  public Deviations(
      List<Unhonoured> settings, List<ChangedGuarantee> durability, List<String> warnings) {
    this(2, settings, durability, warnings);
  }

  /**
   * Returns what a reader of the main table must know, because the table compares less or unlike
   * things.
   */
  public List<String> ofTable() {
    return Stream.concat(
            warnings.stream(),
            settings.stream().filter(one -> one.kind() == Kind.UNEQUAL).map(Unhonoured::reason))
        .distinct()
        .toList();
  }

  /**
   * Returns the distinct labels of the changed guarantees in the cells that match {@code isWanted}.
   */
  public List<String> labels(Predicate<String> isWanted) {
    return durability.stream()
        .filter(change -> isWanted.test(change.cell()))
        .map(ChangedGuarantee::label)
        .distinct()
        .toList();
  }

  /**
   * Returns one line for each changed guarantee, and one line for each reason why settings were not
   * honoured.
   */
  public List<String> lines() {
    Stream<String> changed =
        durability.stream()
            .map(change -> "durability changed by " + change.key() + ": " + change.label());
    Map<List<String>, List<String>> keys = new LinkedHashMap<>();
    for (Unhonoured one : settings) {
      // The origin of an environment variable only repeats the variable's name, so shorten it.
      String origin = one.origin().endsWith(" " + one.key()) ? "environment" : one.origin();
      keys.computeIfAbsent(List.of(origin, one.reason()), any -> new ArrayList<>()).add(one.key());
    }
    Stream<String> unhonoured =
        keys.entrySet().stream()
            .map(
                group ->
                    String.join(", ", group.getValue())
                        + (" (" + group.getKey().get(0) + "): " + group.getKey().get(1)));
    return Stream.concat(changed.distinct(), unhonoured).toList();
  }
}
