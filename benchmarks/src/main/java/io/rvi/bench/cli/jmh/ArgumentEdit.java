package io.rvi.bench.cli.jmh;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change to a JMH command line.
 *
 * @param removed a pattern for the options to remove, from after their dashes into their value
 */
record ArgumentEdit(String removed, List<String> added) {
  /**
   * The character that marks the start of each argument when the arguments are joined into one
   * string for editing. No argument can contain this character.
   */
  private static final String START = "\0";

  /** Replaces the numeric options with these names, which are separated by {@code |}. */
  static ArgumentEdit ofOptions(String names, String... added) {
    return new ArgumentEdit("(" + names + ")[\0=]?\\d", List.of(added));
  }

  static ArgumentEdit ofParameter(String name, String value) {
    return new ArgumentEdit("p[\0=]?" + name + "=", List.of("-p", name + "=" + value));
  }

  List<String> apply(List<String> arguments) {
    String text = arguments.stream().map(START::concat).collect(Collectors.joining());
    String[] kept = text.replaceAll(START + "--?" + removed + "[^\0]*", "").split(START, -1);
    return Stream.concat(Stream.of(kept).skip(1), added.stream()).toList();
  }
}
