package io.rvi.bench.review;

import io.rvi.bench.figure.Digits;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.stats.Mark;
import java.util.Optional;

/**
 * The first step of a rate sweep with which some clusters of a design could not keep up.
 *
 * @param count the number of such clusters
 * @param completed the highest earlier rate at which they kept every replica, or 0 if there was
 *     none
 */
record SweepLimit(MeasuredNetwork step, MeasuredFigure count, int completed) {
  /** Returns empty if the clusters kept up with this step, or had missed an earlier one. */
  static Optional<SweepLimit> of(MeasuredNetwork step, MeasuredFigure count) {
    int completed = 0;
    for (int rate : step.source().sweptRates()) {
      if (count.sibling(rate + ".missed").filter(one -> one.count() == 0).isEmpty()) {
        return rate == step.rate()
            ? Optional.of(new SweepLimit(step, count, completed))
            : Optional.empty();
      }
      if (count.sibling(rate + ".p50").filter(SweepLimit::droppedReplica).isEmpty()) {
        completed = rate;
      }
    }
    return Optional.empty();
  }

  private static boolean droppedReplica(MeasuredFigure median) {
    return median.figure().marks().contains(Mark.REPLICA_DROPPED);
  }

  Sentence sentence(Sizing sizing) {
    String of = count.sibling(step.prefix() + "trials").map(one -> " of " + one.count()).orElse("");
    return count
        .cite(count.count() + of + " clusters")
        .between(
            Words.design(count)
                + (completed == 0 ? "" : " completed " + completed + " appends/s, but")
                + (" could not keep up with " + Digits.plain(step.rate()))
                + (completed == 0 ? " appends/s in " : " in "),
            " (")
        .say(
            ConditionsText.join(
                Words.size(count.cell(), sizing),
                count.cell().recordBytes() + " B records",
                Words.inFlight(count),
                count.source().machines()))
        .say(").");
  }
}
