package io.rvi.bench.docs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An {@code rvi} command shown on a page. */
public record DocumentedCommand(
    Page page, Map<String, String> environment, List<String> arguments) {
  private static final String WORKLOAD = "workload=";

  /** Returns the commands shown on all documentation pages. */
  public static List<DocumentedCommand> all() throws IOException {
    return Page.all().stream().flatMap(page -> on(page).stream()).toList();
  }

  /** Returns the commands shown on the given page. */
  public static List<DocumentedCommand> on(Page page) {
    return page.code()
        .flatMap(ShellLine::in)
        .map(line -> new DocumentedCommand(page, line.environment(), line.arguments()))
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
