package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The marks that the forks of a JMH entry put on one figure.
 *
 * @param forks each fork's marks, which are those of any of its iterations
 */
record ForkMarks(List<List<Mark>> forks) {
  /** How far marked forks may move a mean, as a share of the other forks' mean. */
  private static final double SHIFT_MAX = 0.1;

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

  /**
   * Returns the marks that the figure over all forks carries.
   *
   * @param values the iteration values of each fork; empty unless the figure is their mean
   */
  List<Mark> carried(MainFigure.Kind kind, List<List<Double>> values) {
    List<Mark> ofHalf = Mark.ofMedian(forks);
    // One disturbed fork can decide a tail. It can also move a mean, unlike a median.
    return kind == MainFigure.Kind.TAIL || isMoved(values, ofHalf) ? any().toList() : ofHalf;
  }

  /**
   * Whether the forks with further marks take the mean materially away from that of the other
   * forks. Without other forks, this cannot be ruled out.
   */
  private boolean isMoved(List<List<Double>> values, List<Mark> ofHalf) {
    DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    DoubleSummaryStatistics others = new DoubleSummaryStatistics();
    for (int fork = 0; fork < Math.min(forks.size(), values.size()); fork++) {
      OptionalDouble own = values.get(fork).stream().mapToDouble(one -> one).average();
      own.ifPresent(ofHalf.containsAll(forks.get(fork)) ? all.andThen(others) : all);
    }
    if (others.getCount() == 0) {
      return all.getCount() > 0;
    }
    return Math.abs(all.getAverage() - others.getAverage()) > SHIFT_MAX * others.getAverage();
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
