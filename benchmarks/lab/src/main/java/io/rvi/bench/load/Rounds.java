package io.rvi.bench.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One open-loop measurement that was taken in several rounds of equal length.
 *
 * @param results in order; at least one
 */
public record Rounds(List<LoadResult> results) {
  public Rounds {
    results = List.copyOf(results);
  }

  /**
   * Joins the operations of all rounds on one time axis. The unmeasured warm-up parts (lead-ins) of
   * all rounds come first, followed by the measured parts. Each operation keeps its lateness,
   * response time and outcome. A single round is returned unchanged, unless the load ended before
   * its other rounds.
   *
   * @param whole the plan that was divided into these rounds
   */
  public LoadResult joined(OpenLoopPlan whole) {
    if (results.size() == 1 && results.get(0).plan().measured().equals(whole.measured())) {
      return results.get(0);
    }
    List<Shifted> lines = new ArrayList<>();
    List<Shifted> counted = new ArrayList<>();
    for (int round = 0; round < results.size(); round++) {
      OperationLog log = results.get(round).operations();
      OpenLoopPlan plan = results.get(round).plan();
      long leadInNs = plan.warmUp().toNanos();
      Duration countedFrom = whole.warmUp().plus(plan.measured().multipliedBy(round));
      for (int i = 0; i < log.size(); i++) {
        if (log.intendedNs(i) < leadInNs) {
          lines.add(new Shifted(log, i, round * leadInNs));
        } else {
          counted.add(new Shifted(log, i, countedFrom.toNanos() - leadInNs));
        }
      }
    }
    lines.addAll(counted);
    OperationLog joined = new OperationLog(lines.stream().mapToLong(Shifted::intendedNs).toArray());
    lines.forEach(line -> line.appendTo(joined));
    return new LoadResult(
        whole, joined, SenderCosts.sum(results.stream().map(LoadResult::sender).toList()));
  }

  /**
   * Returns the mean throughput of the rounds. Computing it from the joined operations would
   * overstate it, because one round's backlog would appear to complete during the next round.
   */
  public double achievedPerSecond() {
    return results.stream().mapToDouble(LoadResult::achievedPerSecond).average().orElseThrow();
  }

  /**
   * Whether any operation was skipped because too many were in flight, or the rounds together
   * missed the target rate by more than their short length can explain.
   */
  public boolean saturated() {
    OpenLoopPlan plan = results.get(0).plan();
    double intended = results.stream().mapToLong(LoadResult::intended).average().orElseThrow();
    double due =
        Math.min(intended * 1e9 / plan.measured().toNanos(), plan.arrivals().ratePerSecond());
    if (results.size() > 1) {
      due *= 1 - results.stream().mapToDouble(Rounds::fillingShare).min().orElseThrow();
    }
    double achieved =
        ShortRounds.meanRate(
            results.stream().mapToDouble(LoadResult::achievedPerSecond).toArray(), plan.measured());
    return achieved < LoadResult.SATURATED_BELOW * due * (1 - jitterShare())
        || results.stream().anyMatch(round -> round.counts().of(Outcome.OVERFLOWED) > 0);
  }

  /**
   * Returns the fraction of the rate that may be missed through jitter. Over slow links, the number
   * of operations in flight differs by chance between the start and the end of a round, which can
   * look like a missed rate. The allowance is the fastest response time divided by the measured
   * length of a round. The fastest time is used because it includes no queueing.
   */
  private double jitterShare() {
    if (!keptUp()) {
      return 0;
    }
    long fastestNs =
        results.stream()
            .mapToLong(round -> round.response(Outcome.COMMITTED).getMinValue())
            .min()
            .orElseThrow();
    return Math.min(1, (double) fastestNs / results.get(0).plan().measured().toNanos());
  }

  /**
   * Whether no queue built up. With a growing queue, every round would have higher response times
   * at its end than at its start.
   */
  private boolean keptUp() {
    return results.size() > 1
        && results.stream()
            .allMatch(round -> round.counts().of(Outcome.COMMITTED) == round.intended())
        && 2 * results.stream().filter(Rounds::endedWithoutBacklog).count() > results.size();
  }

  /**
   * Whether the round's last operation was no slower than the slowest committed operation of the
   * round's warm-up.
   */
  private static boolean endedWithoutBacklog(LoadResult round) {
    OperationLog log = round.operations();
    return IntStream.range(0, log.size() - (int) round.intended())
        .filter(i -> log.outcome(i) == Outcome.COMMITTED)
        .anyMatch(i -> log.responseNs(i) >= log.responseNs(log.size() - 1));
  }

  /**
   * Returns the fraction of a round's measured part that is spent filling the pipeline. A round
   * starts with nothing in flight. If its warm-up is shorter than one response time, nothing
   * completes at the start of the measured part, even though no queue is growing.
   */
  private static double fillingShare(LoadResult round) {
    OperationLog log = round.operations();
    if (log.size() == 0 || log.outcome(0) != Outcome.COMMITTED) {
      return 0;
    }
    double fillingNs = (double) Math.max(0, log.responseNs(0) - round.plan().warmUp().toNanos());
    return fillingNs / round.plan().measured().toNanos();
  }

  private record Shifted(OperationLog log, int index, long byNs) {
    long intendedNs() {
      return log.intendedNs(index) + byNs;
    }

    void appendTo(OperationLog joined) {
      int next = joined.size();
      joined.sent(next, log.sentNs(index) + byNs);
      Outcome outcome = log.outcome(index);
      if (outcome != Outcome.TIMED_OUT) {
        joined.ended(next, log.endedNs(index) + byNs, outcome);
      }
    }
  }
}
