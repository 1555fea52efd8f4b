package io.rvi.bench.internal.experiments.jmh;

import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The marks that the forks of a JMH entry put on one figure.
 *
 * @param forks each fork's marks, which are those of any of its iterations
 */
record ForkMarks(List<List<Mark>> forks) {
  static ForkMarks of(JmhEntry entry, String figure) {
    List<List<Mark>> forks = new ArrayList<>();
    for (int fork = 0; fork < entry.forks(); fork++) {
      List<Mark> own = new ArrayList<>();
      for (Mark mark : Mark.values()) {
        if (entry.isSet(Labels.mark(mark), fork) || entry.isSet(Labels.mark(figure, mark), fork)) {
          own.add(mark);
        }
      }
      forks.add(own);
    }
    return new ForkMarks(forks);
  }

  /** Returns the marks that the figure over all forks carries. */
  List<Mark> carried(MainFigure.Kind kind) {
    // One disturbed fork can decide a tail. A fork that missed its rate reports no latency, so the
    // other forks alone would flatter the figure.
    List<Mark> ofHalf = Mark.ofMedian(forks);
    return any()
        .filter(
            mark -> kind == MainFigure.Kind.TAIL || mark == Mark.SATURATED || ofHalf.contains(mark))
        .toList();
  }

  /** Counts the forks of each mark, carried or not, as in {@code CPU STARVED in 2 of 5 forks}. */
  String remark() {
    return any().map(mark -> mark.label() + " " + share(mark)).collect(Collectors.joining(", "));
  }

  /** Counts the forks that have a mark, as in {@code in 2 of 5 forks}. */
  String share(Mark mark) {
    long marked = forks.stream().filter(fork -> fork.contains(mark)).count();
    return "in " + marked + " of " + Figures.count(forks.size(), "fork", "forks");
  }

  private Stream<Mark> any() {
    return forks.stream().flatMap(List::stream).distinct().sorted();
  }
}
