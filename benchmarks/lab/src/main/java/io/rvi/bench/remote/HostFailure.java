package io.rvi.bench.remote;

import java.util.List;

/**
 * The reason why a host cannot be used.
 *
 * @param said the relevant lines of the host's output
 */
record HostFailure(SetupStage stage, String cause, List<String> said, String remedy) {
  static final int QUOTED_LINES_MAX = 3;
  private static final int QUOTED_CHARACTERS_MAX = 400;

  /** The cause and the remedy on one line. */
  String text() {
    String quote = String.join(" / ", said.stream().limit(QUOTED_LINES_MAX).toList());
    if (quote.length() > QUOTED_CHARACTERS_MAX) {
      quote = quote.substring(0, QUOTED_CHARACTERS_MAX) + "...";
    }
    return cause + (quote.isEmpty() ? "" : " (" + quote + ")") + "; " + remedy;
  }
}
