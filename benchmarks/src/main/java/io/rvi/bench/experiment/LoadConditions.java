package io.rvi.bench.experiment;

import io.rvi.bench.internal.analysis.Warning;
import io.rvi.bench.load.SenderCost;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What went on besides the log's own work while a load was measured: whether its figures are those
 * of the log. Plain data.
 *
 * @param measuredNs how long it was watched: the part of the load that counts, until its last
 *     operation had ended
 * @param senderRealTime whether the sender's thread went before ordinary ones
 * @param senderCores cores that the sender's thread kept busy on the mean; null where its JVM does
 *     not tell
 * @param harnessCores likewise the whole process that sends: the client's threads too, and in
 *     topology {@code EMBEDDED} the nodes; null where its JVM does not tell
 * @param leaderMoves how much the partition's epoch grew from before the load to after it; null
 *     when the cluster did not say
 * @param jvms pauses of the harness and of each node that is a process
 * @param processors what the same processes took of the processors; null where the kernel did not
 *     count it for all of them, and in bundles of earlier versions
 * @param cores the CPUs available to those processes; null if not recorded
 */
public record LoadConditions(
    long measuredNs,
    boolean senderRealTime,
    @Nullable Double senderCores,
    @Nullable Double harnessCores,
    @Nullable Long leaderMoves,
    List<JvmPauses> jvms,
    @Nullable List<ProcessorUse> processors,
    @Nullable Integer cores) {
  private static final double NS_PER_MS = 1e6;
  private static final double PERCENT = 100;

  /** Above this CPU utilization, queueing for a CPU dominates latency. */
  private static final double UTILIZATION_MAX = 0.75;

  /** Mean runnable threads waiting per CPU; this also catches CPUs taken by other programs. */
  private static final double WAITING_MAX = 1;

  /** Pauses below this share of the time affect only the tail. */
  private static final double MEDIAN_PAUSES_MAX = 0.10;

  /** Copies the lists. */
  public LoadConditions {
    jvms = List.copyOf(jvms);
    processors = processors == null ? null : List.copyOf(processors);
  }

  /** Conditions without a CPU count. */
  public LoadConditions(
      long measuredNs,
      boolean senderRealTime,
      @Nullable Double senderCores,
      @Nullable Double harnessCores,
      @Nullable Long leaderMoves,
      List<JvmPauses> jvms,
      @Nullable List<ProcessorUse> processors) {
    this(
        measuredNs, senderRealTime, senderCores, harnessCores, leaderMoves, jvms, processors, null);
  }

  /** The conditions that exceeded their limits. */
  public List<Warning> warnings() {
    List<Warning> warnings = new ArrayList<>();
    starvation().ifPresent(warnings::add);
    if (senderCores != null && senderCores > SenderCost.CORES_MAX) {
      String detail =
          String.format(
              Locale.ROOT,
              "its thread took %.1f %% of a core; %.0f %% are allowed",
              PERCENT * senderCores,
              PERCENT * SenderCost.CORES_MAX);
      warnings.add(new Warning(Mark.SENDER_BUSY, detail));
    }
    if (leaderMoves == null) {
      warnings.add(
          new Warning(
              Mark.LEADER_NOT_SEEN, "the cluster did not say who led before and after the load"));
    } else if (leaderMoves != 0) {
      warnings.add(
          new Warning(Mark.LEADER_MOVED, "the epoch grew by " + leaderMoves + " during the load"));
    }
    jvms.stream()
        .filter(this::stoodStill)
        .forEach(jvm -> warnings.add(new Warning(Mark.JVM_PAUSES, pauses(jvm))));
    return warnings;
  }

  /** The marks of those conditions that affect the latency at a quantile. */
  List<Mark> marks(double quantile) {
    boolean pausesShow =
        quantile > 0.5
            || jvms.stream().anyMatch(jvm -> jvm.stoppedNs() > MEDIAN_PAUSES_MAX * measuredNs);
    return warnings().stream()
        .map(Warning::mark)
        .filter(mark -> mark != Mark.JVM_PAUSES || pausesShow)
        .toList();
  }

  private Optional<Warning> starvation() {
    if (processors == null || cores == null) {
      return Optional.empty();
    }
    double running = processors.stream().mapToDouble(ProcessorUse::ranNs).sum() / measuredNs;
    double waiting = processors.stream().mapToDouble(ProcessorUse::waitedNs).sum() / measuredNs;
    String detail =
        String.format(
            Locale.ROOT,
            "%.2f of %d CPUs busy and %.1f threads waiting on average",
            running,
            cores,
            waiting);
    return running > UTILIZATION_MAX * cores || waiting > WAITING_MAX * cores
        ? Optional.of(new Warning(Mark.CPU_STARVED, detail))
        : Optional.empty();
  }

  private boolean stoodStill(JvmPauses jvm) {
    return jvm.stoppedNs() > JvmPauses.SHARE_MAX * measuredNs;
  }

  private String pauses(JvmPauses jvm) {
    return String.format(
        Locale.ROOT,
        "%s stood still for %.1f %% of the time, %.1f ms of it for its collector",
        jvm.process(),
        PERCENT * jvm.stoppedNs() / measuredNs,
        jvm.collectorNs() / NS_PER_MS);
  }
}
