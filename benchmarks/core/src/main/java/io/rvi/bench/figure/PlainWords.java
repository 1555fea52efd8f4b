package io.rvi.bench.figure;

import io.rvi.bench.stats.Mark;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Words the labels that bundles store for a reader who does not know rvi's terms. The result is
 * only for display, and a label that is not known here is returned as it is.
 */
public final class PlainWords {
  private static final String VOID = "did not go as planned, and ";

  /** No label matches more than one of these patterns. */
  private static final Map<Pattern, String> LABELS =
      Map.of(
          Pattern.compile("^void trial$"),
          "a trial " + VOID + "is not counted",
          Pattern.compile("^.* (trials|kills) are void$"),
          "some $1 " + VOID + "are not counted",
          Pattern.compile("^\\S+ void$"),
          "a trial " + VOID + "is not counted",
          Pattern.compile("^consumers fell behind or missed records$"),
          "consumers did not receive every record in time",
          Pattern.compile("^NOISE$"),
          "noisy repetitions",
          Pattern.compile("^not paired$"),
          "the designs ran one after another, not in turns",
          Pattern.compile("^PREVIEW, .*"),
          "a preview, with too few repetitions to cite a time",
          Pattern.compile("^VIOLATED$"),
          of(Mark.PROMISE_BROKEN));

  private static final String ELSEWHERE = " in another cell";

  private PlainWords() {}

  /** Says what a mark means for the figure that has it. */
  public static String of(Mark mark) {
    return switch (mark) {
      case NOT_STEADY -> "the warm-up did not reach a steady state, or latency drifted";
      case SENDER_LATE -> "the load generator sent late, so part of the latency is its own";
      case CPU_STARVED -> "the CPUs were overloaded";
      case SENDER_BUSY -> "the load generator used more than 15% of a core";
      case LEADER_MOVED -> "the leader changed during the measurement";
      case LEADER_NOT_SEEN -> "a change of leader cannot be ruled out";
      case JVM_PAUSES -> "a JVM paused for over 1% of the time";
      case SATURATED -> "the offered rate was not reached, so no latency is reported";
      case LINKS_DELAYED -> "the links were delayed on request";
      case DEGRADED_PAIR -> "the backends ran with unequal settings";
      case ONE_JVM -> "all nodes shared one JVM, so do not cite the times";
      case NOT_RUN -> "a planned trial did not run";
      case FAILED -> "a trial failed";
      case PROMISE_BROKEN -> "a safety guarantee was violated";
      case PROMISE_BROKEN_BY_LOSSES -> "a safety guarantee was violated after disk losses";
      case REPLICA_DROPPED -> "a replica dropped out during the measurement";
      case NOT_READ_BACK -> "some records could not be read back, so a loss cannot be ruled out";
      case FEW_SLICES -> "one or two moments decide this percentile";
      case SHORT_STEPS ->
          "each rate was offered for less than 30 s, so a sustained rate is not a capacity";
      case QUOTA -> "the cluster throttled the client, so the figure describes a quota";
      case UNEQUAL_DURABILITY -> "an acknowledgement guarantees more on one of the clusters";
      case UNKNOWN_DURABILITY -> "acknowledgements may guarantee more on one of the clusters";
      case UNEQUAL_CLIENTS -> "the producers had different settings";
    };
  }

  /** Words the label of a mark, a problem or a caveat. */
  public static String of(String label) {
    if (label.endsWith(ELSEWHERE)) {
      return of(label.replace(ELSEWHERE, "")) + " in another design of this run";
    }
    String text = mark(label).map(PlainWords::of).orElse(label);
    for (Map.Entry<Pattern, String> known : LABELS.entrySet()) {
      text = known.getKey().matcher(text).replaceFirst(known.getValue());
    }
    return text;
  }

  /** Like {@link #of(String)}, but a mark keeps its name, under which the manual lists it. */
  public static String withName(String label) {
    return of(label) + mark(label).map(any -> " (" + label + ")").orElse("");
  }

  private static Optional<Mark> mark(String label) {
    return Stream.of(Mark.values()).filter(one -> one.label().equals(label)).findFirst();
  }
}
