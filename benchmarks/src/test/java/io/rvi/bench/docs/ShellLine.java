package io.rvi.bench.docs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An {@code rvi} command as a shell reads it. Running the jar directly counts as {@code rvi jmh}.
 */
record ShellLine(Map<String, String> environment, List<String> arguments) {
  private static final String WORD = "(?:'[^']*'|\"[^\"]*\"|[^\\s'\"#|&;<>()]|(?<=\\S)#)+";
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?:^|[ (])((?:RVI_\\w+=\\S+ )*)(\\./rvi|^rvi|-jar \\S*benchmarks\\.jar)((?: +"
              + WORD
              + ")+)");

  /** Returns the commands in one line of code. */
  static Stream<ShellLine> in(String code) {
    return COMMAND.matcher(code).results().map(ShellLine::of);
  }

  private static ShellLine of(MatchResult match) {
    Map<String, String> environment = new HashMap<>();
    for (String assignment : words(match.group(1))) {
      String[] parts = assignment.split("=", 2);
      environment.put(parts[0], parts[1]);
    }
    List<String> arguments = new ArrayList<>(words(match.group(3)));
    if (match.group(2).endsWith(".jar")) {
      arguments.add(0, "jmh");
    }
    return new ShellLine(environment, arguments);
  }

  private static List<String> words(String text) {
    return Pattern.compile(WORD)
        .matcher(text)
        .results()
        .map(word -> word.group().replaceAll("(['\"])(.*?)\\1", "$2"))
        .toList();
  }
}
