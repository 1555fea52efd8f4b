package io.rvi.bench.compare;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A condition in which two bundles differ.
 *
 * @param a its value in the first bundle; null if that bundle does not have the condition
 * @param isChosen whether either run set it, as opposed to inheriting or deriving it
 */
public record Difference(String name, @Nullable String a, @Nullable String b, boolean isChosen) {
  private static final Map<String, String> WORDS =
      Map.of("plan/rules", "version of rvi's method", "source/commit", "rvi's commit");

  /** Whether both bundles have a value. */
  public boolean isShared() {
    return a != null && b != null;
  }

  /** Whether the values really differ. Absent, empty and {@code none} all mean the same. */
  boolean isReal() {
    return !orNone(a).equals(orNone(b));
  }

  /** Describes the difference in one line. */
  public String text() {
    return WORDS.getOrDefault(name, name) + ": " + orNone(a) + " against " + orNone(b);
  }

  private static String orNone(@Nullable String value) {
    return value == null || value.isEmpty() ? "none" : value;
  }
}
