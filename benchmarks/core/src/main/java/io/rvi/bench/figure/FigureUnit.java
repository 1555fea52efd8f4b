package io.rvi.bench.figure;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The unit of a figure.
 *
 * @param name as stored, such as {@code ms}, {@code records/s} or {@code disk losses}
 */
public record FigureUnit(String name) {
  /** The words for the units in which JMH scores count the failures that a log survived. */
  private static final Map<String, String> WORDS =
      Map.of("kills", "crashes", "losses", "disk losses");

  private static final Map<String, String> SINGULARS =
      Map.of(
          "changes", "change",
          "crashes", "crash",
          "losses", "loss",
          "records", "record",
          "replicas", "replica",
          "trials", "trial");

  /** Whether the unit is that of a count, as opposed to a time, a rate or a ratio. */
  boolean counts() {
    return !name.matches("[num]?s|x|.+/.+");
  }

  /** The words that follow a value, such as {@code disk losses}. */
  public String words() {
    return WORDS.getOrDefault(name, name);
  }

  /** The words that follow exactly this count, such as {@code disk loss} for 1. */
  public String forCount(double count) {
    return Stream.of(words().split(" ", -1))
        .map(word -> count == 1 ? SINGULARS.getOrDefault(word, word) : word)
        .collect(Collectors.joining(" "));
  }
}
