package io.rvi.bench.docs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An {@code rvi} command shown on a page. Running the jar directly counts as {@code rvi jmh}. */
public record DocumentedCommand(
    Page page, Map<String, String> environment, List<String> arguments) {
  private static final String WORD = "(?:'[^']*'|\"[^\"]*\"|[^\\s'\"#|&;<>()]|(?<=\\S)#)+";
  private static final String WORKLOAD = "workload=";
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?:^|[ (])((?:RVI_\\w+=\\S+ )*)(\\./rvi|^rvi|-jar \\S*benchmarks\\.jar)((?: +"
              + WORD
              + ")+)");

  /** Returns the commands shown on all documentation pages. */
  public static List<DocumentedCommand> all() throws IOException {
    return Page.all().stream().flatMap(page -> on(page).stream()).toList();
  }

  /** Returns the commands shown on the given page. */
  public static List<DocumentedCommand> on(Page page) {
    return page.code()
        .map(COMMAND::matcher)
        .flatMap(Matcher::results)
        .map(match -> of(page, match))
        .toList();
  }

  private static DocumentedCommand of(Page page, MatchResult match) {
    Map<String, String> environment = new HashMap<>();
    for (String assignment : words(match.group(1))) {
      String[] parts = assignment.split("=", 2);
      environment.put(parts[0], parts[1]);
    }
    List<String> arguments = new ArrayList<>(words(match.group(3)));
    if (match.group(2).endsWith(".jar")) {
      arguments.add(0, "jmh");
    }
    return new DocumentedCommand(page, environment, arguments);
  }

  private static List<String> words(String text) {
    return Pattern.compile(WORD)
        .matcher(text)
        .results()
        .map(word -> word.group().replaceAll("(['\"])(.*?)\\1", "$2"))
        .toList();
  }

  /** The subcommand, such as {@code run}. */
  public String name() {
    return arguments.get(0);
  }

  /**
   * Returns the arguments after the subcommand. If a configuration file is in the repository, its
   * path is made absolute. If the reader is meant to write the file, as in {@code -c my.yaml}, the
   * option is left out.
   */
  public List<String> options() {
    List<String> options = new ArrayList<>(arguments.subList(1, arguments.size()));
    options.replaceAll(
        word ->
            word.startsWith(WORKLOAD) && word.contains("/")
                ? WORKLOAD + Page.ROOT.resolve(word.substring(WORKLOAD.length()))
                : word);
    int flag = options.indexOf("-c");
    if (flag >= 0) {
      String file = options.get(flag + 1);
      if (file.contains("/")) {
        options.set(flag + 1, Page.ROOT.resolve(file).toString());
      } else {
        options.subList(flag, flag + 2).clear();
      }
    }
    return options;
  }
}
