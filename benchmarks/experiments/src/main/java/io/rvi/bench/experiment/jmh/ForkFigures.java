package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The main figures of one fork, which a command prints as soon as that fork has ended. */
public final class ForkFigures {
  private static final Map<MainFigure, String> NAMES =
      Map.of(
          MainFigure.CRASHES, "crashes survived",
          MainFigure.DISK_LOSSES, "disk losses survived",
          MainFigure.P50, "median",
          MainFigure.P99, "p99",
          MainFigure.MEAN, "mean",
          MainFigure.THROUGHPUT, "throughput");

  private ForkFigures() {}

  /** Returns one line for each cell of the fork. */
  public static List<String> lines(JmhResults fork) {
    List<Score> shown =
        fork.scores().stream()
            .filter(score -> NAMES.containsKey(score.main()) && score.figure().value() != null)
            .toList();
    return Groups.by(shown, Score::cell).stream()
        .map(
            own ->
                own.stream()
                    .map(score -> NAMES.get(score.main()) + " " + value(score))
                    .collect(Collectors.joining(", ", own.get(0).cell().name() + ": ", "")))
        .toList();
  }

  private static String value(Score score) {
    boolean isCount = score.main().kind() == MainFigure.Kind.TOLERANCE;
    return (isCount
            ? score.figure().valueText(count -> Long.toString(Math.round(count)), "")
            : score.figure().valueText(Digits::three, " " + score.figure().unit()))
        + Mark.suffix(score.figure().marks());
  }
}
